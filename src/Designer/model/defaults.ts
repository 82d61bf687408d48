import type { Json, JsonObject } from './json';
import { objectOf, deepEqual, stringOf } from './json';
import type { Activity } from './workflow';

/** The level of organisation in which a post usually is. Undefined for an unknown post, such as one the office added. */
export function placeOf(role: string): string | undefined {
  if (role.startsWith('provincial-')) return 'province';
  if (role === '' || role.startsWith('cell-')) return 'cell';
  return /^(committee|standing|organisation|inspection|propaganda|clerk)/.test(role) ? 'grassroots' : undefined;
}

/** Who usually records the vote of a body, and by which rules it is counted. */
function usualFor(body: Json | undefined): JsonObject {
  const { kind, of = body } = objectOf(body);
  const who = [{ role: stringOf(kind).startsWith('cell-') ? 'cell-secretary' : 'organisation-officer', of }];
  if (kind === 'cell-meeting') return { who, threshold: 'vote.cell.ordinary', quorum: 'quorum.meeting' };
  const ofCommittee = stringOf(kind).startsWith('standing') ? 'vote.standing' : 'vote.full-committee';
  return { who, threshold: typeof body === 'string' ? 'competence' : ofCommittee, quorum: 'quorum.committee' };
}

/** Changes the body that votes. Settings that still have the old body's defaults get the new body's defaults. */
export function withBody(vote: Activity, body: Json): Activity {
  const before = usualFor(vote['body']);
  const following = Object.entries(usualFor(body)).filter(([property]) => deepEqual(vote[property], before[property]));
  return { ...vote, ...Object.fromEntries(following), body };
}
