import { expect, it } from 'vitest';
import { repositoryFile } from '../../test/shipped';
import { passagesOf, withContent } from './passages';
import { shownContent, storedContent, tokenMarks } from './passageText';

const venue = {
  path: 'step.venue',
  name: 'Nơi làm lễ',
  group: '',
  mark: '{{step.venue}}',
  example: null,
  columns: null,
  condition: null,
};

it('shows every passage of the shipped templates without markup, and stores it as it was', () => {
  for (const name of Object.keys(JSON.parse(repositoryFile('workflows/templates/names.json')) as object)) {
    const html = repositoryFile(`workflows/templates/${name}.html`).replaceAll('\n', ' ');
    const marks = tokenMarks(html, []);
    for (const passage of passagesOf(html)) {
      const shown = shownContent(passage.content, marks);
      expect(shown, name).not.toMatch(/\{\{|<\w/);
      expect(withContent(html, passage, storedContent(shown, marks)), name).toBe(html);
    }
  }
});

it('words a condition from the data of its flag, however the flag is named', () => {
  const flag = { ...venue, path: 'step.held', name: 'Đã họp', condition: 'chi bộ đã họp' };
  const html = '<p>{{#if step.held}}{{#if step.venue}}</p>';

  const marks = tokenMarks(html, [flag, venue]);

  expect(shownContent(html.slice(3, -4), marks)).toBe('[nếu chi bộ đã họp][nếu có Nơi làm lễ]');
});

it('keeps whatever is typed as text, but for the names of fields', () => {
  const marks = tokenMarks('', [venue]);
  const pieces = ['[Nơi làm lễ]', '[', ']', '{{', '}}', '<p>', '</p>', '&amp;', '\\', '\n', 'Lễ', '$&', '😀'];
  let seed = 57;
  const piece = () => pieces[(seed = (seed * 16807) % 2147483647) % pieces.length];
  for (let round = 0; round < 500; round++) {
    const typed = Array.from({ length: 8 }, piece).join('');
    const stored = storedContent(typed, marks);
    expect(stored).not.toContain('[Nơi làm lễ]');
    expect(stored.replaceAll(venue.mark, '').replaceAll('<br>', '')).not.toMatch(/[<>{}\\]/);
    expect(shownContent(stored, marks)).toBe(typed);
  }
});
