import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Json, JsonObject } from '../model/json';
import { objectOf, valueAt } from '../model/json';
import { kindsOf } from '../model/kinds';
import type { Activity, Workflow } from '../model/workflow';
import { activitiesOf, activityOf, connectionsOf, notesOf, positionOf } from '../model/workflow';
import { parseDuration } from './durations';
import { convertFile, withoutIdle } from './fromElsa';
import { toPlainText } from './stepMapping';

const kinds = kindsOf(
  JSON.parse(
    readFileSync(join(import.meta.dirname, '../../../tests/Examples/descriptors.json'), 'utf8'),
  ) as JsonObject[],
);
const literal = (value: Json): JsonObject => ({ typeName: null, expression: { type: 'Literal', value } });
const script = (value: string): JsonObject => ({ typeName: null, expression: { type: 'JavaScript', value } });
const step = (type: string, id: string, own: JsonObject = {}, x?: number, y = 0): JsonObject => ({
  ...own,
  id,
  type: `Elsa.${type}`,
  name: `${type}1`,
  version: 1,
  metadata: { displayText: id, ...(x === undefined ? {} : { designer: { position: { x, y } } }) },
});
const line = (from: string, to: string, port = 'Done'): JsonObject => ({
  source: { activity: from, port },
  target: { activity: to, port: 'In' },
});
const drawn = (
  activities: readonly JsonObject[],
  connections: readonly JsonObject[] = [],
  root: JsonObject = {},
): Workflow =>
  ({
    definitionId: 'd',
    name: 'Mua sắm',
    version: 1,
    root: { id: 'r', type: 'Elsa.Flowchart', activities, connections, ...root },
  }) as unknown as Workflow;
const take = (file: Workflow) => convertFile(file, kinds, '2026-01-05T08:00:00Z');
const lines = (workflow: Workflow) =>
  connectionsOf(workflow)
    .map((connection) => `${connection.source.activity}:${connection.source.port ?? ''}>${connection.target.activity}`)
    .sort();
const the = (workflow: Workflow, id: string): Activity => activityOf(workflow, id) as Activity;

describe('a procedure drawn with Elsa', () => {
  it('maps each step to the closest kind, with a note, the open decisions and the original content', () => {
    const mail = step('SendEmail', 'bao-tin', {
      to: literal('["an@example.test"]'),
      subject: literal('Có đơn mới'),
      body: { expression: { type: 'Liquid', value: '<p>Đơn của {{ Variables.Ten }}</p><p>Xin xem</p>' } },
    });
    const { workflow, convertedSteps } = take(
      drawn(
        [
          step('Start', 'mo'),
          mail,
          step('Delay', 'cho', { timeSpan: literal('3.00:00:00') }),
          step('RunTask', 'duyet', { taskName: literal('Duyệt') }),
          step('WriteLine', 'ghi', { text: literal('Xong rồi') }),
          step('SetVariable', 'bien', { value: literal(1) }),
        ],
        [
          line('mo', 'bao-tin'),
          line('bao-tin', 'cho'),
          line('cho', 'duyet'),
          line('duyet', 'ghi'),
          line('ghi', 'bien'),
        ],
      ),
    );
    expect(convertedSteps.map((converted) => [converted.step, converted.type, converted.how])).toEqual([
      ['mo', 'Elsa.Start', 'same'],
      ['bao-tin', 'Procedures.Notice', 'open'],
      ['cho', 'Procedures.Wait', 'nearest'],
      ['duyet', 'Procedures.Task', 'open'],
      ['ghi', 'Procedures.Notice', 'open'],
      ['bien', 'Procedures.RegisterChange', 'idle'],
    ]);
    expect(the(workflow, 'bao-tin')['mail']).toEqual({
      subject: { vi: 'Có đơn mới' },
      text: { vi: 'Đơn của …\nXin xem' },
    });
    expect(notesOf(the(workflow, 'bao-tin'))[0]?.text).toBe(
      'Trong tệp: gửi thư tới địa chỉ an@example.test. Ở đây thư gửi cho chức danh. Cần chọn gửi cho ai và viết lại nội dung thư.',
    );
    expect(JSON.parse(valueAt(the(workflow, 'bao-tin'), ['metadata', 'original']) as string)).toEqual(mail);
    expect(the(workflow, 'cho')['until']).toEqual({ addDays: ['today', 3] });
    expect(lines(workflow)).toEqual([
      'bao-tin:Done>cho',
      'bien:Done>ket-thuc',
      'cho:due>duyet',
      'duyet:done>ghi',
      'ghi:Done>bien',
      'mo:Done>bao-tin',
    ]);
  });

  it('leaves scripted conditions empty, and keeps the rest of the file', () => {
    const { workflow, convertedSteps } = take(
      drawn(
        [
          step('Start', 'mo'),
          step('FlowDecision', 'lon-hon', { condition: script('variables.Amount > 1000') }),
          step('FlowSwitch', 'hang', { cases: [{ label: 'Vang', condition: { type: 'JavaScript', value: 'a' } }] }),
          step('Finish', 'het'),
        ],
        [
          line('mo', 'lon-hon'),
          line('lon-hon', 'hang', 'True'),
          line('lon-hon', 'het', 'False'),
          line('hang', 'het', 'Vang'),
          line('hang', 'het', 'Default'),
        ],
      ),
    );
    expect(the(workflow, 'lon-hon')['condition']).toBeUndefined();
    expect(the(workflow, 'hang')['cases']).toEqual([{ label: 'Vang' }]);
    expect(convertedSteps.filter((converted) => converted.how === 'open').map((converted) => converted.step)).toEqual([
      'lon-hon',
      'hang',
    ]);
    expect(notesOf(the(workflow, 'lon-hon'))[0]?.text).toContain('variables.Amount > 1000');
    expect(JSON.stringify(workflow.root)).not.toContain('"type":"JavaScript"');
    expect(lines(workflow)).toHaveLength(5);
  });

  it('converts a script that only compares an answer into a condition', () => {
    const { workflow, convertedSteps } = take({
      ...drawn(
        [
          { ...step('RunTask', 'duyet'), result: { typeName: 'Object', memoryReference: { id: 'v1' } } },
          step('FlowDecision', 'duoc-khong', { condition: script('getVariable("YKien") == "approved"') }),
          step('Finish', 'mua'),
          step('Finish', 'thoi'),
        ],
        [line('duyet', 'duoc-khong'), line('duoc-khong', 'mua', 'True'), line('duoc-khong', 'thoi', 'False')],
      ),
      variables: [{ id: 'v1', name: 'YKien' }],
    });
    expect(the(workflow, 'duyet')['outcomes']).toEqual([
      { id: 'approved', vi: 'Đồng ý', en: 'Agreed' },
      { id: 'khac', vi: 'Không đồng ý', en: 'Not agreed' },
    ]);
    expect(valueAt(the(workflow, 'duoc-khong'), ['condition', 'expression'])).toEqual({
      type: 'Condition',
      value: { field: 'duyet.outcome', op: 'is', value: 'approved' },
    });
    expect(convertedSteps.map((converted) => converted.how)).toEqual(['open', 'nearest', 'same', 'same']);
    expect(lines(workflow)).toEqual([
      'bat-dau:Done>duyet',
      'duoc-khong:False>thoi',
      'duoc-khong:True>mua',
      'duyet:approved>duoc-khong',
      'duyet:khac>duoc-khong',
    ]);
  });

  it('flattens branches, loops and sequences', () => {
    const { workflow } = take(
      drawn(
        [
          step('If', 'co-tien', {
            condition: script('x'),
            then: step('Sequence', 's', { activities: [step('RunTask', 'mua'), step('RunTask', 'nhan')] }),
            else: step('RunTask', 'xin'),
          }),
          step('ForEach', 'moi-mon', { items: script('y'), body: step('RunTask', 'kiem') }),
        ],
        [],
        { type: 'Elsa.Sequence' },
      ),
    );
    expect(lines(workflow)).toEqual([
      'bat-dau:Done>co-tien',
      'co-tien:False>xin',
      'co-tien:True>mua',
      'kiem:done>moi-mon',
      'moi-mon:False>ket-thuc',
      'moi-mon:True>kiem',
      'mua:done>nhan',
      'nhan:done>moi-mon',
      'xin:done>moi-mon',
    ]);
  });

  it('adds a fork where one port led to several steps, and a join where they meet', () => {
    const { workflow } = take(
      drawn(
        [step('Start', 'mo'), step('RunTask', 'a'), step('RunTask', 'b'), step('RunTask', 'c')],
        [line('mo', 'a'), line('mo', 'b'), line('a', 'c'), line('b', 'c')],
      ),
    );
    expect(lines(workflow)).toEqual([
      'a:done>cho-cac-nhanh',
      'b:done>cho-cac-nhanh',
      'c:done>het-viec',
      'cho-cac-nhanh:Done>c',
      'lam-song-song:a>a',
      'lam-song-song:b>b',
      'mo:Done>lam-song-song',
    ]);
  });

  it('starts at the trigger, or else before the first step', () => {
    const call = take(
      drawn(
        [
          {
            ...step('HttpEndpoint', 'nhan-don', { path: literal('/don') }),
            customProperties: { canStartWorkflow: true },
          },
          step('Finish', 'het'),
        ],
        [line('nhan-don', 'het')],
      ),
    ).workflow;
    expect(the(call, 'nhan-don').type).toBe('Elsa.Start');
    expect(activitiesOf(take(drawn([step('RunTask', 'a')])).workflow).map((step) => step.type)).toEqual([
      'Procedures.Task',
      'Elsa.Start',
      'Elsa.Finish',
    ]);
  });

  it('turns a left-to-right layout into a top-down one without overlaps', () => {
    const { workflow } = take(
      drawn(
        [
          step('Start', 'mo', {}, 0, 100),
          step('FlowDecision', 're', {}, 220, 100),
          step('RunTask', 'tren', {}, 440, 40),
          step('RunTask', 'duoi', {}, 440, 160),
        ],
        [line('mo', 're'), line('re', 'tren', 'True'), line('re', 'duoi', 'False')],
      ),
    );
    const at = (id: string) => positionOf(the(workflow, id));
    expect(
      at('mo').y < at('re').y &&
        at('re').y < at('tren').y &&
        at('tren').y === at('duoi').y &&
        at('tren').x < at('duoi').x,
    ).toBe(true);
    const spots = activitiesOf(workflow).map(positionOf);
    expect(
      spots.every((spot, index) =>
        spots.slice(index + 1).every((other) => Math.abs(spot.x - other.x) >= 260 || Math.abs(spot.y - other.y) >= 120),
      ),
    ).toBe(true);
  });

  it('replaces generated ids with names, and reads the old flat connection format', () => {
    const { workflow } = take(
      drawn(
        [
          { ...step('Start', '5587a73ad5b668fd'), metadata: {} },
          { ...step('RunTask', 'Ab3-xY'), metadata: { displayText: 'Duyệt đơn' } },
        ],
        [{ source: '5587a73ad5b668fd', target: 'Ab3-xY', sourcePort: 'Done' }],
      ),
    );
    expect(lines(workflow)).toEqual(['bat-dau:Done>duyet-don', 'duyet-don:done>ket-thuc']);
  });

  it('removes technical steps on request, and reconnects their neighbours', () => {
    const { workflow, convertedSteps } = take(
      drawn(
        [step('Start', 'mo'), step('SetVariable', 'b'), step('SetOutput', 'c'), step('Finish', 'het')],
        [line('mo', 'b'), line('b', 'c'), line('c', 'het')],
      ),
    );
    expect(lines(withoutIdle(workflow, convertedSteps))).toEqual(['mo:Done>het']);
  });
});

it('converts only the unsupported steps of one of our own workflows', () => {
  const admission = JSON.parse(
    readFileSync(join(import.meta.dirname, '../../../workflows/admission/workflow.json'), 'utf8'),
  ) as Workflow;
  expect(take(admission)).toEqual({ workflow: admission, convertedSteps: [], remarks: [] });
  const added = {
    ...admission,
    root: {
      ...admission.root,
      activities: [
        ...activitiesOf(admission),
        step('WriteLine', 'them', { text: literal('Chào') }) as unknown as Activity,
      ],
    },
  };
  expect(take(added).convertedSteps.map((converted) => converted.step)).toEqual(['them']);
  expect(objectOf(the(take(added).workflow, 'them')['mail'])['text']).toEqual({ vi: 'Chào' });
});

it.each([
  ['7.00:00:00', '7 ngày'],
  ['01:30:00', '1 giờ 30 phút'],
  ['00:00:05', '5 giây'],
  ['P1W', '7 ngày'],
  ['PT5M', '5 phút'],
])('%s is %s', (written, words) => {
  expect(parseDuration(written)?.words.vi).toBe(words);
});
it('rejects text that is not a duration', () => {
  expect([parseDuration('tomorrow'), parseDuration('P'), parseDuration('')]).toEqual([undefined, undefined, undefined]);
});
it('extracts plain text from HTML', () => {
  expect(toPlainText('<style>p{}</style><h1>Chào</h1> <b>anh</b>&nbsp;&amp; chị<br>{% if x %}mai{% endif %}')).toBe(
    'Chào\nanh & chị\nmai',
  );
});

it.each([
  ['a step that races', step('RunTask', 'meet', { customProperties: { mergeMode: 'Race' } }), 'WaitAny'],
  ['a join without a mode', step('FlowJoin', 'meet'), 'WaitAny'],
  ['a join with a mode', step('FlowJoin', 'meet', { mode: literal('WaitAll') }), 'WaitAll'],
  ['an ordinary step', step('RunTask', 'meet'), 'WaitAllActive'],
])('joins two branches at %s as Elsa does', (_, meet, mode) => {
  const file = drawn(
    [step('Start', 'start'), step('RunTask', 'left'), step('RunTask', 'right'), meet],
    [line('start', 'left'), line('start', 'right'), line('left', 'meet'), line('right', 'meet')],
  );
  const joins = activitiesOf(take(file).workflow).filter((activity) => activity.type === 'Elsa.FlowJoin');
  expect(joins.map((join) => join['mode'])).toEqual([literal(mode)]);
});
