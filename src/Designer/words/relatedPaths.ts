import type { Surroundings } from '../api/vocabulary';
import type { JsonObject } from '../model/json';
import { stringOf } from '../model/json';
import type { Workflow } from '../model/workflow';
import { activitiesOf, labelOf } from '../model/workflow';
import { pathsFor } from './drawingPaths';
import type { KnownPath } from './paths';
import { pathWords, unlisted } from './paths';
import { t, words } from './say';
import { relatedName } from './unlistedPaths';

/** What a drawing may ask about the steps of related cases. The names come from their own drawing. */
export function relatedPaths(
  related: JsonObject,
  drawings: readonly Workflow[],
  { vocabulary, kinds }: Surroundings,
): readonly KnownPath[] {
  const drawing = drawings.find(({ definitionId }) => definitionId === related['procedure']);
  if (drawing === undefined) return [];
  const prefix = `related.${stringOf(related['id'])}`;
  const cases = relatedName(related, vocabulary);
  const theirs = pathsFor(drawing, vocabulary, kinds, undefined);
  const days = activitiesOf(drawing).map((step) => {
    const name = words(labelOf(step));
    return unlisted(
      `${prefix}.on.${step.id}`,
      t(`Ngày xong “${name}” ở hồ sơ “${cases}”`, `Day “${name}” was done in “${cases}”`),
    );
  });
  const values = [...theirs.values()].map(({ path, options }) => {
    const name = pathWords(path, theirs);
    return unlisted(`${prefix}.said.${path}`, t(`${name} ở hồ sơ “${cases}”`, `${name} in “${cases}”`), '', options);
  });
  return [...days, ...values];
}
