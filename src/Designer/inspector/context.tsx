import { createContext, useContext } from 'react';
import type { Problem } from '../api/designer';
import type { Vocabulary } from '../api/vocabulary';
import type { Json, JsonObject } from '../model/json';
import { objectOf, objectsOf } from '../model/json';
import type { Kinds, Option } from '../model/kinds';
import type { Activity, Workflow } from '../model/workflow';
import type { Paths } from '../words/paths';

/** The context of every editor in the inspector. `step` is undefined while the procedure itself is edited. */
export interface InspectorScope {
  readonly workflow: Workflow;
  readonly step: string | undefined;
  readonly kinds: Kinds;
  readonly vocabulary: Vocabulary;
  readonly paths: Paths;
  /** Fields that outcomes, checks and deadlines may name: the form of this step. */
  readonly fields: readonly JsonObject[];
  /** The names of the fixed values that the current term may give. */
  readonly options?: readonly Option[];
  /** The path of the list whose rows the current editors refer to. */
  readonly list?: string;
  /** Texts are shown in both languages. */
  readonly english: boolean;
  readonly locked: boolean;
  readonly problems: readonly Problem[];
  /** Changes other parts of the step than the edited property. */
  readonly changeStep: (change: (step: Activity) => Activity, undoGroup: string) => void;
}

export const InspectorContext = createContext<InspectorScope | undefined>(undefined);

export function useInspector(): InspectorScope {
  const inspector = useContext(InspectorContext);
  if (inspector === undefined) throw new Error('no inspector');
  return inspector;
}

/** A value and the function that changes it. `undoGroup` combines the typing in one field into one undo step. */
export interface Edits<T extends Json = Json> {
  readonly value: T | undefined;
  readonly change: (value: T | undefined, undoGroup?: string) => void;
  /** The path of the value, as the checks write it: `outcomes[1].returnsTo`. */
  readonly path: string;
}

/** Narrows the edits of an object to one of its properties. */
export const at = (edits: Edits<JsonObject>, property: string): Edits => ({
  value: edits.value?.[property],
  path: edits.path === '' ? property : `${edits.path}.${property}`,
  change: (value, undoGroup) =>
    edits.change(
      withProperty(edits.value ?? {}, property, value),
      undoGroup === undefined ? undefined : `${property}.${undoGroup}`,
    ),
});

/** `undefined` removes the property. Editors pass it for an empty text, a "no" or an empty list. */
export function withProperty(owner: JsonObject, property: string, value: Json | undefined): JsonObject {
  if (value !== undefined) return { ...owner, [property]: value };
  const { [property]: _, ...rest } = owner;
  return rest;
}

/** Edits a value as an object. Removing its last property removes the object. */
export const asObject = (edits: Edits): Edits<JsonObject> => ({
  value: objectOf(edits.value),
  path: edits.path,
  change: (next, undoGroup) => edits.change(Object.keys(next ?? {}).length === 0 ? undefined : next, undoGroup),
});

/** The edits of a list of objects, as `ListEditor` takes them. */
export interface ListEdits {
  readonly value: readonly JsonObject[];
  readonly path: string;
  readonly change: (next: readonly JsonObject[], undoGroup?: string) => void;
}

/** Edits a value as a list of objects. Removing its last row removes the list. */
export const asList = (edits: Edits): ListEdits => ({
  value: objectsOf(edits.value),
  path: edits.path,
  change: (next, undoGroup) => edits.change(next.length === 0 ? undefined : next, undoGroup),
});
