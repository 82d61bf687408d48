import { objectsOf, stringOf } from '../model/json';
import type { Activity } from '../model/workflow';
import { t } from '../words/locale';

/** Who acts at a step, in a word and a colour. The inspector names the exact posts. */
export const actors = {
  cell: { name: t('Chi bộ', 'Cell'), colour: '#2f6fa8' },
  committee: { name: t('Đảng ủy', 'Committee'), colour: '#2b7d55' },
  board: { name: t('Tham mưu', 'Board'), colour: '#a86400' },
  decider: { name: t('Cấp quyết định', 'Deciding level'), colour: '#9147a3' },
  person: { name: t('Cá nhân', 'Individual'), colour: '#c2527a' },
  automatic: { name: t('Tự động', 'Automatic'), colour: '#8d857c' },
  nobody: { name: t('Chưa chọn ai', 'Unassigned'), colour: '#c93b3f' },
} as const;

export type Actor = keyof typeof actors;

const CommitteePost = /^(committee-|standing-|clerk$)/;
const BoardPost = /-(officer|head)$/;

/** The step's first assignee determines the actor. */
export function actorOf(step: Activity): Actor {
  if (step['who'] === undefined) return 'automatic';
  const [who] = objectsOf(step['who']);
  if (who === undefined) return 'nobody';
  const role = stringOf(who['role']);
  if (role === '') return 'person';
  if (BoardPost.test(role) && who['of'] !== 'grassroots') return 'board';
  if (who['of'] === 'decider') return 'decider';
  // the place "cell" is the case's own organisation, which may be a committee
  const isAtCell = who['of'] === 'cell' && !CommitteePost.test(role);
  return isAtCell || role.startsWith('cell-') ? 'cell' : 'committee';
}
