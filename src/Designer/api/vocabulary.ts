import type { JsonObject } from '../model/json';
import type { Kinds, Option } from '../model/kinds';
import type { Text } from '../model/text';
import { get, post } from './http';

/** The lists that administrators choose from: posts, places, rule values with their sources, changes of the register. */
export interface Vocabulary {
  readonly roles: readonly Option[];
  readonly places: readonly Option[];
  readonly bodies: readonly Option[];
  readonly classes: readonly Option[];
  /** The matters for which the competence table names who decides. */
  readonly matters: readonly Option[];
  readonly feeds: readonly Option[];
  readonly topics: readonly Option[];
  /** The types of organisations. */
  readonly types: readonly Option[];
  /** Procedures of which a step may open cases. */
  readonly published?: readonly Option[];
  /** The other systems to which a step may send. */
  readonly connections?: readonly Option[];
  readonly rules: readonly Rule[];
  readonly effects: readonly EffectKind[];
  /** The kinds of records that the register can hold about a person or an organisation. */
  readonly records?: readonly RecordKind[];
  readonly paths: readonly SystemPath[];
  readonly fieldTypes: readonly Option[];
  readonly operators: readonly Option[];
  /** The templates for printing papers. */
  readonly templates?: readonly Option[];
  readonly builtIn?: BuiltInNames;
  readonly today: string;
}

/** The step kinds and the vocabulary. Neither changes during editing. */
export interface Catalogue {
  readonly kinds: Kinds;
  readonly vocabulary: Vocabulary;
}

/** Names for the ids that a workflow uses and does not define itself. */
interface BuiltInNames {
  /** By type of step. */
  readonly paths: Readonly<
    Record<string, readonly { readonly path: string; readonly label: Text; readonly options: readonly Option[] }[]>
  >;
  /** By the name of a property. */
  readonly values: Readonly<Record<string, readonly Option[]>>;
}

interface RuleValue {
  readonly words: Text;
  readonly short?: Text | null;
  /** Only a length of time has it. */
  readonly length?: { readonly amount: number; readonly unit: string } | null;
  /** Only a reminder preset has them. */
  readonly rungs?: readonly JsonObject[] | null;
  readonly from: string;
  readonly to: string | null;
  readonly state: 'confirmed' | 'reported' | 'assumed';
  readonly basis: string | null;
}
export interface Rule extends Option {
  readonly kind: string;
  readonly values: readonly RuleValue[];
  /** Only a rule that lists grades has them. */
  readonly grades?: readonly Option[];
}
interface EffectKind {
  readonly kind: string;
  readonly label: Text;
  readonly values: readonly {
    readonly name: string;
    readonly type: string;
    readonly label: Text;
    /** For a choice: the id of the rule that lists its options. */
    readonly options?: string | null;
  }[];
}
interface RecordKind extends Option {
  readonly values: EffectKind['values'];
}
interface SystemPath {
  readonly path: string;
  readonly type: string;
  readonly label: Text;
}

export const vocabulary = (): Promise<Vocabulary> => get<Vocabulary>('/api/designer/vocabulary');

/** The value of a rule that is in force on a day. If none is, the latest value. */
export const inForce = (rule: Rule, today: string): RuleValue | undefined =>
  rule.values.find((value) => value.from <= today && (value.to === null || today <= value.to)) ?? rule.values.at(-1);

/** Creates a post as an override of the office, and returns its id. */
export async function addPost(name: string, reason: string, { types, today }: Vocabulary): Promise<string> {
  const typed = { vi: name, at: types.map((type) => type.id) };
  return (await post<{ readonly item: { readonly key: string } }>('/api/rules/post', { from: today, typed, reason }))
    .item.key;
}
