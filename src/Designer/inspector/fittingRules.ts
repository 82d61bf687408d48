import type { Rule } from '../api/vocabulary';

/** The properties that take each kind of rule. Where kinds of steps differ, the type of the step is in front. */
const propertiesOf: Readonly<Record<string, readonly string[]>> = {
  fraction: ['threshold', 'quorum', 'represented', 'support', 'fallback', 'needed', 'waits', 'Consultation.minimum'],
  count: ['minimum', 'minutes', 'minutesCombined', 'seatsMin', 'seatsMax', 'rounds', 'invitations'],
  duration: ['deadline', 'notice', 'byItself', 'Consultation.extension'],
  flag: ['required', 'bound', 'tie'],
  cap: ['cap', 'prepared', 'max', 'quota.rule', 'most.rule'],
  ladder: ['ladder'],
  grades: ['grades'],
  list: ['groups'],
};

/** These rules set how the system itself works. No step takes them. */
const SystemRule = /^(account|circle|correction|digest|figures|opening)\./;
const VoteCountingRule = /^(vote|poll|quorum)\./;

/** How the ids of the usual rules of a property begin. */
function usualPrefixOf(path: string, type: string): string {
  if (/(quorum|represented)$/.test(path)) return 'quorum.';
  if (/(threshold|fallback)$/.test(path)) return type === 'Procedures.Poll' ? 'poll.' : 'vote.';
  return path.startsWith('deadline') ? 'sla.usual.' : '';
}

/** The rules that a property of a step can take, the usual ones first. */
export function fittingRules(rules: readonly Rule[], path: string, type: string): readonly Rule[] {
  const isHere = (property: string): boolean => `${type}.${path}`.endsWith(`.${property}`);
  const [kind] = Object.entries(propertiesOf).find(([, properties]) => properties.some(isHere)) ?? [];
  const prefix = usualPrefixOf(path, type);
  const ofKind = rules.filter((rule) => (kind === undefined || rule.kind === kind) && !SystemRule.test(rule.id));
  const usual = ofKind.filter((rule) => rule.id.startsWith(prefix));
  return [...usual, ...ofKind.filter((rule) => !usual.includes(rule) && !VoteCountingRule.test(rule.id))];
}
