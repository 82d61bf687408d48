import type { Edit } from './edits';
import { fieldType } from './fieldTypes';
import type { JsonObject } from './json';
import { deepEqual, objectOf, objectsOf, stringOf, withValueAt } from './json';
import type { Activity, Workflow } from './workflow';
import { activitiesOf, activityOf, connectionsOf, procedureOf, withProcedure } from './workflow';

/** In a draft that was never published, some settings still follow the workflow automatically. */
const isFirstDraft = (workflow: Workflow): boolean => workflow.version === 1 && workflow.isPublished !== true;

/** The first step that somebody handles, found by following the first line out of each step. */
export function firstStepOf(
  workflow: Workflow,
  isHandled = (step: Activity) => step['who'] !== undefined,
): Activity | undefined {
  const visited = new Set<string>();
  for (
    let id = activitiesOf(workflow).find((step) => step.type === 'Elsa.Start')?.id;
    id !== undefined && !visited.has(id);
    id = connectionsOf(workflow).find((line) => line.source.activity === id)?.target.activity
  ) {
    visited.add(id);
    const step = activityOf(workflow, id);
    if (step !== undefined && isHandled(step)) return step;
  }
  return undefined;
}

/** The assignee of the first step may also open a case, until the author sets another starter. */
const starterFollows = (before: Workflow, after: Workflow): Workflow => {
  const posts = (workflow: Workflow) =>
    objectsOf(firstStepOf(workflow)?.['who']).filter((who) => who['role'] !== undefined);
  const start = objectOf(procedureOf(after)['start']);
  const [was, now] = [posts(before), posts(after)];
  return deepEqual(was, now) || !deepEqual(objectsOf(start['who']), was)
    ? after
    : withProcedure(after, { ...procedureOf(after), start: { ...start, who: now } });
};

/** Whether the value of this field may name a case. */
export const canBeCaseTitle = (field: JsonObject): boolean =>
  fieldType(field['type']).mayNameCase && field['private'] !== true && field['identity'] !== true;

/**
 * Without a title, all cases about one organisation would have the same name. So the first suitable field becomes the
 * title, until the author chooses another. If that field gets a new id, the title is updated.
 */
const titleFollows = (before: Workflow, after: Workflow): Workflow => {
  const procedure = procedureOf(after);
  const withTitle = (step: string, field: JsonObject | undefined): Workflow =>
    withProcedure(
      after,
      withValueAt(procedure, ['title'], field === undefined ? undefined : `${step}.${stringOf(field['id'])}`),
    );
  const [step = '', field = ''] = stringOf(procedure['title']).split('.');
  if (field !== '') {
    const [was, now] = [
      objectsOf(activityOf(before, step)?.['fields']),
      objectsOf(activityOf(after, step)?.['fields']),
    ];
    const index = was.findIndex((candidate) => candidate['id'] === field);
    const oldField = was[index];
    if (oldField === undefined || was === now) return after;
    const sameField =
      now.find((candidate) => candidate['id'] === field) ?? (was.length === now.length ? now[index] : undefined);
    if (sameField !== undefined && (canBeCaseTitle(sameField) || !canBeCaseTitle(oldField)))
      return sameField['id'] === field ? after : withTitle(step, sameField);
    return isFirstDraft(after) ? withTitle(step, now.find(canBeCaseTitle)) : after;
  }
  if (
    !isFirstDraft(after) ||
    procedure['subject'] !== 'organisation' ||
    objectsOf(firstStepOf(before)?.['fields']).some(canBeCaseTitle)
  )
    return after;
  const first = firstStepOf(after);
  const titleField = objectsOf(first?.['fields']).find(canBeCaseTitle);
  return first === undefined || titleField === undefined ? after : withTitle(first.id, titleField);
};

/** After an edit, updates the settings of the procedure that follow the workflow. */
export const procedureFollows =
  (edit: Edit): Edit =>
  (workflow) => {
    const after = edit(workflow);
    if (after === workflow) return after;
    return titleFollows(workflow, isFirstDraft(after) ? starterFollows(workflow, after) : after);
  };

/** Sets whom the cases are about. An organisation may have several open cases at once; a person has one. */
export const withSubject =
  (subject: string): Edit =>
  (workflow) => {
    const procedure = procedureOf(workflow);
    // `start.for` lists kinds of the old subject, so it is removed
    const hasKinds = objectOf(procedure['start'])['for'] !== undefined;
    const next = { ...(hasKinds ? withValueAt(procedure, ['start', 'for'], undefined) : procedure), subject };
    return withProcedure(
      workflow,
      isFirstDraft(workflow)
        ? withValueAt(next, ['start', 'single'], subject === 'organisation' ? false : undefined)
        : next,
    );
  };
