import type { JsonObject } from '../model/json';
import { stringOf } from '../model/json';
import { isReferenced } from '../model/references';
import { kebab, uniqueId } from '../model/text';
import type { Workflow } from '../model/workflow';
import type { Edits } from './context';

interface IdRule {
  readonly workflow: Workflow;
  /** The id of a new item that has no name yet. */
  readonly placeholder: string;
  readonly taken: ReadonlySet<string>;
  readonly toId?: (name: string) => string;
  /** What precedes the number that makes an id unique. */
  readonly separator?: string;
}

/** Derives the id of an item from its name, until the author types another id or something refers to it. */
export function withDerivedId(edits: Edits<JsonObject>, rule: IdRule): Edits<JsonObject> {
  const { workflow, placeholder, taken, toId = kebab, separator } = rule;
  const id = stringOf(edits.value?.['id']);
  const name = stringOf(edits.value?.['vi']);
  const isDerived = id.replace(/-?\d+$/, '') === placeholder || id === uniqueId(toId(name), taken, separator);
  if (!isDerived || isReferenced(workflow, id)) return edits;
  return {
    ...edits,
    change: (next, undoGroup) => {
      const wanted = toId(stringOf(next?.['vi']));
      const isRenamed = wanted !== '' && next?.['vi'] !== name;
      edits.change(isRenamed ? { ...next, id: uniqueId(wanted, taken, separator) } : next, undoGroup);
    },
  };
}
