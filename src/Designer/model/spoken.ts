import { perDrawing } from './perDrawing';
import type { Workflow } from './workflow';
import { procedureOf } from './workflow';

/** A long form asks for each of its fields. */
const written = perDrawing((workflow) =>
  JSON.stringify([
    workflow.root.activities,
    // what the cases are called by goes with the field (see follow.ts)
    { ...workflow.customProperties, procedure: { ...procedureOf(workflow), title: undefined } },
  ]),
);

/** Whether anything in the drawing speaks of an id beside the place where it is given: then it no longer follows its name. */
export function isSpokenOf(workflow: Workflow, id: string): boolean {
  const all = written(workflow);
  const inPaths = [`.${id}"`, `.${id}.`, `.${id}}`, `{${id}}`].some((part) => all.includes(part));
  return inPaths || all.split(`"${id}"`).length > 2;
}
