import { act, cleanup, fireEvent, screen, within } from '@testing-library/react';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { Session } from '../session/session';
import { sessionOf, workflowOf } from '../session/session';
import { add, emptyWorkflow, stepOf, withActivity } from '../model/edits';
import type { Json } from '../model/json';
import { objectOf, objectsOf, valueAt, withValueAt } from '../model/json';
import type { Workflow } from '../model/workflow';
import { activitiesOf, activityOf, connectionsOf, lineId, procedureOf } from '../model/workflow';
import { catalogue } from '../test/catalogue';
import { renderInspector } from '../test/renderInspector';

const read = (name: string): Workflow =>
  JSON.parse(readFileSync(join(import.meta.dirname, `../../../workflows/${name}/workflow.json`), 'utf8')) as Workflow;

function show(workflow: Workflow, chosen?: string): Session {
  const session = sessionOf(workflow, { kind: 'saved', at: undefined }, () => undefined, { undone: '', redone: '' });
  if (chosen !== undefined) session.select([chosen]);
  renderInspector(session);
  return session;
}

function openEverything(): void {
  for (const details of document.querySelectorAll('details')) details.open = true;
  for (let round = 0; round < 3; round++)
    act(() => {
      for (const button of document.querySelectorAll<HTMLElement>('.item-open[aria-expanded=false]')) button.click();
    });
}

const open = (section: string): HTMLElement => {
  const summary = screen.getByText(section, { selector: '.section-title' });
  const details = summary.closest('details');
  if (details === null) throw new Error(section);
  details.open = true;
  return details;
};

const task = (): Workflow => {
  const empty = emptyWorkflow('thu', 'Thử', 'T');
  const kind = catalogue.kinds.get('Procedures.Task');
  if (kind === undefined) throw new Error('no kind');
  return add({ ...stepOf(empty, kind, { x: 0, y: 200 }), id: 'viec' })(empty);
};
const step = (session: Session, id = 'viec'): Json | undefined => activityOf(workflowOf(session.state()), id);

beforeEach(() => {
  localStorage.clear();
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('away')));
});

describe('a situation', () => {
  it('keeps its prefilled values when it is renamed', () => {
    const session = show(read('card-report'));
    const section = within(open('Tình huống'));
    fireEvent.click(section.getByRole('button', { name: 'Mất thẻ' }));
    fireEvent.change(section.getByLabelText('Việc xảy ra'), { target: { value: 'Rơi thẻ' } });
    expect(objectsOf(procedureOf(workflowOf(session.state()))['situations'])[0]).toMatchObject({
      vi: 'Rơi thẻ',
      data: { rows: [{ member: '{member}', reason: 'lost' }] },
    });
  });
});

describe('a field that stores an id', () => {
  const fields = [
    { id: 'first', type: 'text', vi: 'Lý do' },
    { id: 'second', type: 'text', vi: 'Lý do' },
  ];
  const checks = [{ id: 'a', path: 'first', vi: 'Thiếu {first}' }];

  it.each([
    ['Lý do (2)', 'second', 'Lý do (2)'],
    ['second', 'second', 'Lý do (2)'],
    ['unknown', 'unknown', 'unknown'],
  ])('takes “%s” as %s', (typed, stored, shown) => {
    const session = show(withActivity('viec', (before) => ({ ...before, fields, checks }))(task()), 'viec');
    fireEvent.click(within(open('Checks')).getByText('Thiếu [Lý do]'));
    const input = screen.getByLabelText<HTMLInputElement>('Hiện ở trường');
    expect(input.value).toBe('Lý do');
    fireEvent.change(input, { target: { value: typed } });
    expect(input.value).toBe(typed);
    fireEvent.blur(input);
    expect([valueAt(step(session), ['checks', 0, 'path']), input.value]).toEqual([stored, shown]);
  });
});

describe('a key fact', () => {
  it('is ticked on a step, and unticking leaves no trace', () => {
    const session = show(task(), 'viec');
    open('Chung');
    const box = screen.getByLabelText('Key');
    fireEvent.click(box);
    expect(objectOf(step(session))['key']).toBe(true);
    fireEvent.click(box);
    expect('key' in objectOf(step(session))).toBe(false);
  });
});

describe('the inspector of real procedures', () => {
  it.each(['admission', 'recognition'])(
    'renders every step of %s fully expanded without changing it',
    (name) => {
      const workflow = read(name);
      for (const activity of activitiesOf(workflow)) {
        const session = show(workflow, activity.id);
        openEverything();
        expect(workflowOf(session.state()) === workflow, activity.id).toBe(true);
        cleanup();
      }
    },
    300_000,
  );

  it('renders the procedure fully expanded without changing it', () => {
    const workflow = read('admission');
    const session = show(workflow);
    openEverything();
    expect(workflowOf(session.state()) === workflow).toBe(true);
  });
});

describe('the form', () => {
  const names = (session: Session) =>
    objectsOf(valueAt(step(session), ['fields'])).map((field) => [field['id'], field['vi']]);

  it('gives two new fields ids that the checks accept', () => {
    const session = show(task(), 'viec');
    const form = open('Fields');
    fireEvent.click(within(form).getByRole('button', { name: 'Thêm trường' }));
    fireEvent.click(within(form).getByRole('button', { name: 'Thêm trường' }));
    expect(names(session).map(([id]) => id)).toEqual(['truong', 'truong2']);
  });

  it('derives the id of a new field from its name until something refers to it', () => {
    const session = show(task(), 'viec');
    const form = open('Fields');
    fireEvent.click(within(form).getByRole('button', { name: 'Thêm trường' }));
    fireEvent.change(within(form).getByLabelText('Tên trường'), { target: { value: 'Ngày họp' } });
    expect(names(session)).toEqual([['ngayHop', 'Ngày họp']]);
    act(() =>
      session.edit((workflow) => ({
        ...workflow,
        customProperties: { ...objectOf(workflow.customProperties), procedure: { terms: { x: 'viec.ngayHop' } } },
      })),
    );
    fireEvent.change(within(form).getByLabelText('Tên trường'), { target: { value: 'Ngày họp chi bộ' } });
    expect(names(session)).toEqual([['ngayHop', 'Ngày họp chi bộ']]);
  });

  it('is ordered with the keyboard', () => {
    const workflow = { ...task() };
    const session = show(
      {
        ...workflow,
        root: {
          ...workflow.root,
          activities: activitiesOf(workflow).map((activity) =>
            activity.id === 'viec'
              ? {
                  ...activity,
                  fields: [
                    { id: 'a', type: 'text', vi: 'Một' },
                    { id: 'b', type: 'text', vi: 'Hai' },
                  ],
                }
              : activity,
          ),
        },
      },
      'viec',
    );
    const form = open('Fields');
    fireEvent.keyDown(within(form).getByRole('button', { name: /Một/, expanded: false }), {
      key: 'ArrowDown',
      altKey: true,
    });
    expect(names(session).map(([id]) => id)).toEqual(['b', 'a']);
    act(() => session.undo());
    expect(names(session).map(([id]) => id)).toEqual(['a', 'b']);
  });
});

describe('what the shipped procedures need', () => {
  const drawn = (fields: Json): Workflow => {
    const workflow = task();
    return {
      ...workflow,
      root: {
        ...workflow.root,
        activities: activitiesOf(workflow).map((activity) =>
          activity.id === 'viec' ? { ...activity, fields } : activity,
        ),
      },
    };
  };
  const pick = (name: string, ...typed: readonly string[]): void => {
    for (const words of typed) {
      fireEvent.change(screen.getByRole('combobox', { name }), { target: { value: words } });
      fireEvent.keyDown(screen.getByRole('combobox', { name }), { key: 'Enter' });
    }
  };

  it('a field takes an option source, an example row count and an upper limit', () => {
    const session = show(
      drawn([
        { id: 'a', type: 'repeat', vi: 'Dòng', fields: [{ id: 'b', type: 'choice', vi: 'Nơi' }] },
        { id: 'n', type: 'number', vi: 'Số' },
      ]),
      'viec',
    );
    openEverything();
    openEverything();
    fireEvent.change(screen.getByLabelText('Lấy danh sách từ'), { target: { value: 'viec.a' } });
    fireEvent.change(screen.getByLabelText('Ví dụ (bản dùng thử): số dòng'), { target: { value: '2' } });
    fireEvent.click(screen.getByRole('button', { name: 'Không lớn hơn: thêm giới hạn' }));
    fireEvent.click(screen.getByRole('button', { name: /^Không lớn hơn \(1\): / }));
    pick('Chọn trường', 'tong');
    expect(valueAt(step(session), ['fields'])).toEqual([
      {
        id: 'a',
        type: 'repeat',
        vi: 'Dòng',
        fields: [{ id: 'b', type: 'choice', vi: 'Nơi', optionsFrom: 'viec.a' }],
        example: { rows: 2 },
      },
      { id: 'n', type: 'number', vi: 'Số', notAfter: ['tong'] },
    ]);
  });

  it('a condition can compare with "no"', () => {
    const session = show(
      { ...drawn([{ id: 'dung', type: 'yesNo', vi: 'Đúng', requiredWhen: { field: 'dung', op: 'is', value: '' } }]) },
      'viec',
    );
    openEverything();
    const value: HTMLSelectElement = screen.getByLabelText('Giá trị');
    expect(value.value).toBe('');
    fireEvent.change(value, { target: { value: 'false' } });
    expect(valueAt(step(session), ['fields', 0, 'requiredWhen', 'value'])).toBe(false);
  });

  it('an outcome can return to several steps, and its id is applied on blur', () => {
    const workflow = drawn([]);
    const kind = catalogue.kinds.get('Procedures.Approval');
    const session = show(
      kind === undefined ? workflow : add({ ...stepOf(workflow, kind, { x: 0, y: 0 }), id: 'duyet' })(workflow),
      'viec',
    );
    openEverything();
    fireEvent.click(screen.getByRole('button', { name: 'Trả về bước: chọn bước' }));
    pick('Trả về bước', 'viec', 'duyet');
    const id = screen.getByLabelText('Mã kết quả');
    fireEvent.change(id, { target: { value: 'khong-' } });
    fireEvent.change(id, { target: { value: 'khong-dat' } });
    fireEvent.blur(id);
    expect(valueAt(step(session), ['outcomes', 0])).toEqual({
      id: 'khong-dat',
      vi: 'Xong',
      returnsTo: ['viec', 'duyet'],
    });
  });

  it('a deadline over several steps can end on one particular outcome', () => {
    const workflow = drawn([]);
    const two = {
      ...workflow,
      root: {
        ...workflow.root,
        activities: activitiesOf(workflow).map((activity) =>
          activity.id === 'viec'
            ? {
                ...activity,
                outcomes: [
                  { id: 'dat', vi: 'Đạt' },
                  { id: 'khieu-nai', vi: 'Có khiếu nại' },
                ],
              }
            : activity,
        ),
      },
    };
    const session = show({
      ...two,
      customProperties: { procedure: { spans: [{ id: 'chuan-y', vi: 'Chuẩn y', until: null }] } },
    });
    openEverything();
    fireEvent.click(screen.getByRole('button', { name: 'Kết thúc khi xong bước: chọn bước' }));
    pick('Kết thúc khi xong bước', 'khieu nai');
    expect(valueAt(workflowOf(session.state()).customProperties, ['procedure', 'spans', 0, 'until'])).toBe(
      'viec.khieu-nai',
    );
  });

  it('an interrupt changes the register', () => {
    const session = show({
      ...task(),
      customProperties: { procedure: { interrupts: [{ id: 'thay', command: 'event', vi: 'Thay', who: [] }] } },
    });
    openEverything();
    fireEvent.click(screen.getByRole('button', { name: 'Thêm thay đổi' }));
    expect(valueAt(workflowOf(session.state()).customProperties, ['procedure', 'interrupts', 0, 'effects'])).toEqual([
      { kind: 'became-probationary' },
    ]);
  });
});

describe('outcomes', () => {
  it('keep their connections when renamed and lose them when removed, in one undo step', () => {
    const workflow = task();
    const session = show(
      {
        ...workflow,
        root: {
          ...workflow.root,
          activities: activitiesOf(workflow).map((activity) =>
            activity.id === 'viec'
              ? {
                  ...activity,
                  outcomes: [
                    { id: 'dat', vi: 'Đạt' },
                    { id: 'khong', vi: 'Không' },
                  ],
                }
              : activity,
          ),
          connections: [{ source: { activity: 'viec', port: 'dat' }, target: { activity: 'start', port: 'In' } }],
        },
      },
      'viec',
    );
    const lines = () => connectionsOf(workflowOf(session.state())).map(lineId);
    const outcomes = open('Outcomes');
    fireEvent.click(within(outcomes).getByRole('button', { name: /Đạt/, expanded: false }));
    fireEvent.change(within(outcomes).getByLabelText('Tên kết quả'), { target: { value: 'Đạt yêu cầu' } });
    expect(lines()).toEqual(['viec:dat-yeu-cau>start']);
    act(() => session.undo());
    expect(lines()).toEqual(['viec:dat>start']);
    fireEvent.click(within(outcomes).getByRole('button', { name: 'Bỏ “Đạt”' }));
    expect(lines()).toEqual([]);
    act(() => session.undo());
    expect(lines()).toEqual(['viec:dat>start']);
  });
});

describe('conditions', () => {
  it('are edited inside the Elsa wrapper and shown as a sentence', () => {
    const session = show(read('admission'), 'is-readmission');
    const section = open('Condition');
    expect(within(section).getByText(/Nghĩa là/).textContent).toBe(
      'Nghĩa là: Đã từng là đảng viên (Lập hồ sơ đề nghị xét kết nạp)',
    );
    fireEvent.change(within(section).getByLabelText('Giá trị'), { target: { value: 'false' } });
    expect(valueAt(step(session, 'is-readmission'), ['condition'])).toEqual({
      typeName: 'Boolean',
      expression: { type: 'Condition', value: { field: 'open-dossier.formerMember', op: 'is', value: false } },
    });
    fireEvent.change(within(section).getByLabelText('Dạng điều kiện'), { target: { value: 'any' } });
    fireEvent.click(within(section).getByRole('button', { name: 'Thêm dòng' }));
    expect(
      objectsOf(valueAt(step(session, 'is-readmission'), ['condition', 'expression', 'value', 'any'])),
    ).toHaveLength(2);
    act(() => {
      session.undo();
      session.undo();
      session.undo();
    });
    expect(step(session, 'is-readmission')).toEqual(activityOf(read('admission'), 'is-readmission'));
  });
});

describe('email texts', () => {
  it('insert a field at the caret and show its name', () => {
    const session = show(read('admission'), 'decision-notice');
    const section = open('Mail');
    const subject: HTMLTextAreaElement = within(section).getByLabelText('Tiêu đề thư');
    subject.setSelectionRange(0, 0);
    fireEvent.click(within(section).getByRole('button', { name: 'Chèn trường: Tiêu đề thư' }));
    fireEvent.change(screen.getByRole('combobox', { name: 'Chèn trường' }), { target: { value: 'ho ten' } });
    fireEvent.keyDown(screen.getByRole('combobox', { name: 'Chèn trường' }), { key: 'Enter' });
    expect(valueAt(step(session, 'decision-notice'), ['mail', 'subject', 'vi'])).toMatch(
      /^\{(subject\.name|open-dossier\.fullName)\}Đã có/,
    );
    expect(within(section).getByLabelText('Thư sẽ gửi').querySelectorAll('mark').length).toBeGreaterThan(2);
  });
});

describe('an interrupt', () => {
  const check = { id: 'som', path: 'on', that: { field: 'on', op: 'is-not-empty' }, vi: 'Cần có ngày' };
  const interrupt = { id: 'complaint', command: 'event', vi: 'Khiếu nại', who: [], checks: [check] };
  const withInterrupt = (): Workflow =>
    withValueAt(task(), ['customProperties', 'procedure'], {
      ...procedureOf(task()),
      interrupts: [interrupt],
      spans: [{ id: 'han', vi: 'Hạn chung', until: 'complaint' }],
    });
  const stored = (session: Session) => objectsOf(procedureOf(workflowOf(session.state()))['interrupts'])[0];

  it('keeps its checks, shows their fields by name, and adds one without outcomes', () => {
    const session = show(withInterrupt());
    const section = within(open('Sự việc giữa chừng'));
    openEverything();
    expect(section.getByLabelText('Hiện ở trường')).toHaveProperty('value', 'Ngày');
    expect(section.queryByLabelText('Chỉ nhắc, vẫn gửi được')).toBeNull();
    fireEvent.change(section.getByLabelText('Tên sự việc'), { target: { value: 'Tố cáo' } });
    fireEvent.click(section.getByText('Thêm điều kiện phải đạt'));
    expect(stored(session)?.['checks']).toEqual([
      check,
      { id: 'dieu-kien', path: 'reason', that: { field: '', op: 'is', value: '' }, vi: '' },
    ]);
  });

  it('is named where it ends a deadline', () => {
    show(withInterrupt());
    const section = within(open('Thời hạn nhiều bước'));
    openEverything();
    expect(section.getByText('Khiếu nại', { selector: '.chip' })).toBeDefined();
  });
});

it('names the fixed rows in the alternatives of a default value', () => {
  const options = [{ id: 'youth-union', vi: 'Đoàn Thanh niên' }];
  const list = {
    id: 'opinions',
    type: 'repeat',
    vi: 'Ý kiến',
    fields: [{ id: 'body', type: 'choice', vi: 'Nơi', options }],
    prefill: { first: [{ is: { value: [{ body: 'youth-union' }] } }] },
  };
  show(withActivity('viec', (before) => ({ ...before, fields: [list] }))(task()), 'viec');
  openEverything();
  expect(screen.getByText('còn lại là Nơi: Đoàn Thanh niên')).toBeDefined();
});
