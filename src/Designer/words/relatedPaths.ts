import type { Catalogue } from '../api/vocabulary';
import type { JsonObject } from '../model/json';
import { stringOf } from '../model/json';
import type { Workflow } from '../model/workflow';
import { activitiesOf, labelOf } from '../model/workflow';
import { pathsFor } from './workflowPaths';
import type { KnownPath } from './paths';
import { describePath, unlisted } from './paths';
import { t, localise } from './locale';
import { relatedName } from './unlistedPaths';

/** The paths that a workflow may read from the steps of related cases. The names come from their own workflow. */
export function relatedPaths(
  related: JsonObject,
  workflows: readonly Workflow[],
  { vocabulary, kinds }: Catalogue,
): readonly KnownPath[] {
  const workflow = workflows.find(({ definitionId }) => definitionId === related['procedure']);
  if (workflow === undefined) return [];
  const prefix = `related.${stringOf(related['id'])}`;
  const cases = relatedName(related, vocabulary);
  const theirs = pathsFor(workflow, vocabulary, kinds, undefined);
  const days = activitiesOf(workflow).map((step) => {
    const name = localise(labelOf(step));
    return unlisted(
      `${prefix}.on.${step.id}`,
      t(`Ngày xong “${name}” ở hồ sơ “${cases}”`, `Completion date of “${name}” in “${cases}”`),
    );
  });
  const values = [...theirs.values()].map(({ path, options }) => {
    const name = describePath(path, theirs);
    return unlisted(`${prefix}.said.${path}`, t(`${name} ở hồ sơ “${cases}”`, `${name} in “${cases}”`), '', options);
  });
  return [...days, ...values];
}
