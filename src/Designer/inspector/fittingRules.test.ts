import { expect, it } from 'vitest';
import type { Json, Path } from '../model/json';
import { formatPath, isList, objectOf } from '../model/json';
import { text } from '../model/text';
import { activitiesOf, procedureOf, unwrapped } from '../model/workflow';
import { shipped, shippedIds, shippedRules } from '../test/shipped';
import { fittingRules } from './fittingRules';

const rules = shippedRules();
const ruleIds = new Set(rules.map((rule) => rule.id));

function rulesNamedIn(wrapped: Json | undefined, path: Path = []): { id: string; path: string }[] {
  const value = unwrapped(wrapped);
  if (typeof value === 'string') return ruleIds.has(value) ? [{ id: value, path: formatPath(path) }] : [];
  const children = isList(value) ? [...value.entries()] : Object.entries(objectOf(value));
  return children.flatMap(([key, child]) => rulesNamedIn(child, [...path, key]));
}

it('a threshold offers shares, those of votes first', () => {
  const kindOf = { probation: 'duration', own: 'fraction', 'quorum.cell': 'fraction', 'vote.motion': 'fraction' };
  const rules = Object.entries(kindOf).map(([id, kind]) => ({ id, kind, label: text(id), values: [] }));
  expect(fittingRules(rules, 'threshold', 'Procedures.Vote').map(({ id }) => id)).toEqual(['vote.motion', 'own']);
});

it('every rule that a shipped procedure uses is offered in its place', () => {
  const uses = shippedIds.map(shipped).flatMap((workflow) => {
    const owners = [{ ...procedureOf(workflow), type: '' }, ...activitiesOf(workflow)];
    return owners.flatMap((owner) => rulesNamedIn(owner).map((use) => ({ ...use, type: owner.type })));
  });
  const missing = uses.filter(({ id, path, type }) => !fittingRules(rules, path, type).some((rule) => rule.id === id));
  expect(uses).not.toHaveLength(0);
  expect(missing.map(({ id, path, type }) => `${type} ${path}: ${id}`)).toEqual([]);
});
