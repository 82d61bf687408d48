import { memoizeByWorkflow } from './memoizeByWorkflow';
import type { Workflow } from './workflow';
import { procedureOf } from './workflow';

/** Cached, because a long form asks once for each of its fields. */
const searchableJson = memoizeByWorkflow((workflow) =>
  JSON.stringify([
    workflow.root.activities,
    // the title follows its field (see follow.ts), so it does not count as a reference
    { ...workflow.customProperties, procedure: { ...procedureOf(workflow), title: undefined } },
  ]),
);

/** Whether anything in the workflow refers to an id. Such an id no longer follows its name. */
export function isReferenced(workflow: Workflow, id: string): boolean {
  const all = searchableJson(workflow);
  const inPaths = [`.${id}"`, `.${id}.`, `.${id}}`, `{${id}}`].some((part) => all.includes(part));
  return inPaths || all.split(`"${id}"`).length > 2;
}
