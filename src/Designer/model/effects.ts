import type { Json, JsonObject } from './json';

interface EffectKind {
  readonly kind: string;
  readonly values: readonly { readonly name: string }[];
}

/** Drops the values that only the former kind had. No field would show them, and the checks would warn of them. */
export function withEffectKind(effect: JsonObject, kind: string, kinds: readonly EffectKind[]): JsonObject {
  const namesOf = (id: Json | undefined): readonly string[] =>
    kinds.find((effectKind) => effectKind.kind === id)?.values.map((value) => value.name) ?? [];
  const dropped = namesOf(effect['kind']).filter((name) => name !== 'of' && !namesOf(kind).includes(name));
  return { ...Object.fromEntries(Object.entries(effect).filter(([name]) => !dropped.includes(name))), kind };
}
