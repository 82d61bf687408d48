import type { Rule } from '../api/vocabulary';

/**
 * The properties that take each kind of rule. A property has the step type as a prefix where step types need different
 * kinds.
 */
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

/** These rules set how the system itself works. They are offered only where they are the usual ones. */
const SystemRule = /^(account|circle|correction|digest|figures|opening)\./;
const VoteCountingRule = /^(vote|poll|quorum)\./;

/** The id prefix of the rules that are usual for a property. */
function usualPrefixOf(path: string, type: string): string | undefined {
  if (/(quorum|represented)$/.test(path)) return 'quorum.';
  if (/(threshold|fallback)$/.test(path)) return type === 'Procedures.Poll' ? 'poll.' : 'vote.';
  if (path === 'circle.afterClose') return 'circle.after-close';
  return path.startsWith('deadline') ? 'sla.usual.' : undefined;
}

/** The rules that a property can take, the usual ones first. */
export function fittingRules(rules: readonly Rule[], path: string, type: string): readonly Rule[] {
  // the author names a calculated value freely, so its name says nothing about the kind of rule
  const propertyPath = path.replace(/^terms\.[^.]+/, 'terms');
  const isHere = (property: string): boolean => `${type}.${propertyPath}`.endsWith(`.${property}`);
  const [kind] = Object.entries(propertiesOf).find(([, properties]) => properties.some(isHere)) ?? [];
  const prefix = usualPrefixOf(path, type);
  const isUsual = (rule: Rule): boolean => prefix !== undefined && rule.id.startsWith(prefix);
  const ofKind = rules.filter((rule) => kind === undefined || rule.kind === kind);
  const others = ofKind.filter((rule) => !isUsual(rule) && !SystemRule.test(rule.id));
  if (prefix === undefined) return others;
  return [...ofKind.filter(isUsual), ...others.filter((rule) => !VoteCountingRule.test(rule.id))];
}
