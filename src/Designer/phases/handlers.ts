import type { Vocabulary } from '../api/vocabulary';
import { objectsOf, stringOf } from '../model/json';
import { labelFor } from '../words/describe';
import { t } from '../words/say';
import type { NumberedStep } from './order';

/** The steps of each post, in the order of the work. A step that several posts may do stands under each. */
export function stepsByPost(
  steps: readonly NumberedStep[],
  vocabulary: Vocabulary,
): ReadonlyMap<string, readonly NumberedStep[]> {
  const byPost = new Map<string, readonly NumberedStep[]>();
  for (const step of steps) {
    const roles = new Set(objectsOf(step.activity['who']).map((who) => stringOf(who['role'])));
    for (const role of roles) {
      const post =
        role === '' ? t('Người được nêu trong hồ sơ', 'A person named in the case') : labelFor(vocabulary.roles, role);
      byPost.set(post, [...(byPost.get(post) ?? []), step]);
    }
  }
  return byPost;
}
