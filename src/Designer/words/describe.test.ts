import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { JsonObject } from '../model/json';
import { kindsOf, proceduresOf } from '../model/kinds';
import type { Workflow } from '../model/workflow';
import { activitiesOf, activityOf } from '../model/workflow';
import { catalogue } from '../test/catalogue';
import { helpOf } from './describe';
import { pathsFor } from './workflowPaths';
import { rowFieldsOf } from './paths';

const read = (...path: readonly string[]): unknown =>
  JSON.parse(readFileSync(join(import.meta.dirname, '../../../tests/Examples', ...path), 'utf8'));
const kinds = kindsOf(read('descriptors.json') as readonly JsonObject[]);
const everyKind = read('drawings', 'every-kind.json') as Workflow;
const paths = pathsFor(everyKind, catalogue.vocabulary, kinds, 'decide');

describe('the paths that a condition can read', () => {
  it('include the result of each motion of a meeting, by name', () => {
    expect(paths.get('congress.motions.agenda.adopted')).toMatchObject({
      label: 'Chương trình đại hội: được thông qua',
      type: 'yesNo',
    });
    expect(paths.has('congress.motions.resolution.needed')).toBe(true);
    expect([...paths.keys()].filter((path) => path.includes('{'))).toEqual([]);
  });

  it('include each column of the rows that an election produces', () => {
    expect(paths.get('elect.elected')?.type).toBe('rows');
    expect(rowFieldsOf(paths, 'elect.elected').map((field) => field['id'])).toContain('votes');
  });
});

describe('the list of merge fields', () => {
  const shipped = join(import.meta.dirname, '../../../workflows');
  const procedures = readdirSync(shipped, { withFileTypes: true })
    .filter((folder) => folder.isDirectory() && readdirSync(join(shipped, folder.name)).includes('workflow.json'))
    .map((folder) => folder.name);
  // the host provides these for every workflow
  const ofHost = /^(subject|case|organisation|period|place|competence|roll|register|move|records)\.|^today$/;

  it('has the numbers and days of the papers that the procedure issues, by their names', () => {
    const admission = JSON.parse(readFileSync(join(shipped, 'admission', 'workflow.json'), 'utf8')) as Workflow;
    const offered = pathsFor(admission, catalogue.vocabulary, kinds, undefined);
    expect(offered.get('document.6-KNĐ.number')?.label).toBe('Số Nghị quyết của chi bộ đề nghị kết nạp đảng viên');
    expect(offered.get('document.6-KNĐ.date')?.type).toBe('date');
  });

  it.each(procedures)('has everything that the emails of %s merge', (procedure) => {
    const workflow = JSON.parse(readFileSync(join(shipped, procedure, 'workflow.json'), 'utf8')) as Workflow;
    const missing = activitiesOf(workflow).flatMap((step) => {
      const offered = pathsFor(workflow, catalogue.vocabulary, kinds, step.id);
      return [...JSON.stringify(step['mail'] ?? '').matchAll(/\{([A-Za-z][\w.-]*)\}/g)]
        .map((match) => match[1] ?? '')
        .filter((path) => !path.startsWith('rule.') && !ofHost.test(path) && !offered.has(path));
    });
    expect(missing).toEqual([]);
  });
});

it('finds the procedures that a step opens among its rows', () => {
  const others = activityOf(everyKind, 'others');
  expect(others === undefined ? [] : proceduresOf(others, kinds.get(others.type)?.inputs ?? [])).toEqual([
    'branch-congress',
  ]);
});

it('removes hints about ids from the help of a property', () => {
  const help = (type: string, property: string): string | undefined =>
    kinds
      .get(type)
      ?.inputs.filter((input) => input.property === property)
      .map(helpOf)[0];
  expect(help('Procedures.Meeting', 'quorum')).toBe('');
  expect(help('Procedures.Meeting', 'minimum')).toBe('Ít hơn thì không họp được');
  expect(help('Procedures.SubCases', 'waits')).toBe('');
  expect(help('Procedures.Election', 'seats')).toBe('Để trống: một người');
});
