import { replaceStepId } from './edits';
import type { Json } from './json';
import { isList, objectOf, deepEqual } from './json';
import { termNameOf } from './terms';
import type { Text } from './text';
import { text, textOf } from './text';
import type { Workflow } from './workflow';
import { activitiesOf, labelOf, procedureOf } from './workflow';

/** The names of everything that refers to these steps or their fields. Lines do not count, because they are removed with the step. */
export function dependentsOf(workflow: Workflow, ids: readonly string[]): readonly Text[] {
  // a value refers to the step if a new id of the step would change it
  const refers = (value: Json | undefined): boolean =>
    value !== undefined && ids.some((id) => !deepEqual(value, replaceStepId(value, id, `${id}-renamed`)));
  const steps = activitiesOf(workflow).filter((step) => !ids.includes(step.id) && refers(step));
  const { terms, ...others } = procedureOf(workflow);
  const parts = Object.values(others)
    .flatMap((part) => (isList(part) ? part : [part ?? null]))
    .filter(refers)
    .map(textOf);
  const named = parts.filter((part) => part.vi !== '');
  const values = Object.entries(objectOf(terms)).filter(([, term]) => refers(term));
  return [
    ...steps.map(labelOf),
    ...named,
    ...values.map(([key]) => termNameOf(others, key)),
    ...(named.length < parts.length ? [text('Phần chung của quy trình', 'Procedure properties')] : []),
  ];
}
