import { fireEvent, render, screen } from '@testing-library/react';
import { useState } from 'react';
import { expect, it, vi } from 'vitest';
import type { Json } from '../model/json';
import { text } from '../model/text';
import { repositoryFile, shipped, shippedKinds } from '../test/shipped';
import { catalogue } from '../test/catalogue';
import { pathsFor } from '../words/workflowPaths';
import { describeTerm } from '../words/sentences';
import { ConditionField } from './ConditionEditor';
import { InspectorContext } from './context';
import { MergeText } from './MergeText';
import { Term } from './TermEditor';
import { formOf, initialTerm, termForms } from './termForms';

const vocabulary = {
  ...catalogue.vocabulary,
  rules: [
    {
      id: 'titles',
      label: text('Các chức danh'),
      kind: 'grades',
      values: [],
      grades: [{ id: 'head', label: text('Trưởng ban') }],
    },
  ],
  records: [
    {
      id: 'plan',
      label: text('Quy hoạch'),
      values: [{ name: 'title', type: 'text', label: text('Chức danh'), options: 'titles' }],
    },
  ],
};
const workflow = shipped('admission');
const inspector = {
  workflow,
  vocabulary,
  kinds: shippedKinds,
  step: undefined,
  paths: pathsFor(workflow, vocabulary, shippedKinds, undefined),
  fields: [],
  english: false,
  locked: false,
  problems: [],
  changeStep: vi.fn(),
};

/** Shows an editor, and gives a function that is called with each new value. */
function edit(first: Json, Editor: typeof Term | typeof MergeText | typeof ConditionField) {
  const changed = vi.fn();
  function Held() {
    const [value, setValue] = useState<Json | undefined>(first);
    const change = (next: Json | undefined) => {
      changed(next);
      setValue(next);
    };
    return <Editor label="Thử" edits={{ value, change, path: 'it' }} />;
  }
  render(
    <InspectorContext value={inspector}>
      <Held />
    </InspectorContext>,
  );
  return changed;
}

const type = (control: HTMLElement, value: string) => fireEvent.change(control, { target: { value } });

it('offers every operator that the engine reads', () => {
  const format = repositoryFile('src/Workflows/Formats/TermFormat.cs');
  const computations = /Computations =>.*?\n {8}\];/s.exec(format)?.[0] ?? '';
  const operators = [...computations.matchAll(/Operator\(\s*"(\w+)"/g)].map((match) => match[1]);
  expect(operators.length).toBeGreaterThan(30);
  expect(operators).toContain('first');
  expect(termForms.map(({ id }) => id)).toEqual(expect.arrayContaining(operators));
});

it.each(termForms)('recognises a new term of the form $id', (form) =>
  expect(formOf(initialTerm(form, 'today'))).toBe(form),
);

it('filters records by the name of an option, and says so', () => {
  const changed = edit({ records: 'plan', where: { title: { value: '' } } }, Term);
  type(screen.getByLabelText('Chức danh', { selector: 'input' }), 'Trưởng ban');
  type(screen.getByLabelText('Chỉ lấy'), 'count');
  const term = { records: 'plan', where: { title: { value: 'head' } }, give: 'count' };
  expect(changed).toHaveBeenLastCalledWith(term);
  expect(describeTerm(term, inspector)).toBe('số dòng sổ “Quy hoạch” còn hiệu lực có Chức danh là Trưởng ban');
});

it('shows a number that is stored without a wrapper', () => {
  const changed = edit({ addDays: ['today', 7] }, Term);
  type(screen.getByDisplayValue('7'), '8');
  expect(changed).toHaveBeenLastCalledWith({ addDays: ['today', { value: 8 }] });
});

it('keeps the comma while several values are typed', () => {
  edit({ value: ['a'] }, Term);
  type(screen.getByDisplayValue('a'), 'a,');
  expect(screen.getByRole('textbox')).toHaveProperty('value', 'a,');
});

it('shows the fields of a message by name, and stores their paths', () => {
  const changed = edit('{rule.titles} [ghi tay] {gone.field}', MergeText);
  type(screen.getByDisplayValue('[Các chức danh] [ghi tay] {gone.field}'), '[ghi tay] [Các chức danh]');
  expect(changed).toHaveBeenLastCalledWith('[ghi tay] {rule.titles}');
});

it('takes a number in a condition, although the result has options', () => {
  const changed = edit(
    { records: 'plan', where: { title: { holds: { field: { value: 'x' }, op: 'is-empty' } } } },
    Term,
  );
  type(screen.getByDisplayValue('x'), '1');
  expect(changed.mock.lastCall?.[0]).toHaveProperty('where.title.holds.field', { value: 1 });
});

it('keeps the list of a compared value on the page, while arrow keys go up from a rule to a field', () => {
  edit({ field: 'open-dossier.birthDate', op: 'is', value: { rule: '' } }, ConditionField);
  const list = screen.getByLabelText<HTMLSelectElement>('Giá trị: cách tính');
  for (const { value } of [...list.options].slice(0, list.selectedIndex).reverse()) {
    type(list, value);
    expect(list.isConnected, value).toBe(true);
  }
  expect(list.value).toBe('path');
});
