import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { asPaper, asText, wordsOf } from '../../Api/Host/wwwroot/paper.js';

const folder = join(import.meta.dirname, '../../../workflows/templates');
const names = new Map([
  ['subject.name', 'Họ và tên'],
  ['> _head', 'Đầu văn bản'],
]);
const written = (text: string): HTMLElement => {
  const paper = document.createElement('article');
  paper.append(asPaper(text, names) ?? 'null');
  return paper;
};

describe('a template on the paper', () => {
  it.each(readdirSync(folder).filter((file) => file.endsWith('.html')))(
    '%s comes back as it was when nobody changes it',
    (file) => {
      const text = readFileSync(join(folder, file), 'utf8');
      expect(asText(written(text))).toBe(text);
    },
  );

  it('shows its fields in words', () => {
    expect(written('{{> _head}}<p>{{#if subject.name}}{{subject.name}}{{else}}…{{/if}}</p>').textContent).toBe(
      'Đầu văn bảnkhi có: Họ và tênHọ và tênnếu không…hết',
    );
    expect(wordsOf('{{#each step.rows}}', names)).toBe('mỗi dòng của: step.rows');
  });

  it('keeps the words that were typed and leaves out what a browser adds', () => {
    const paper = written('<p class="about">{{subject.name}}</p>');
    paper.firstElementChild?.insertAdjacentHTML(
      'beforeend',
      ' <span style="font-size: 2em">mới</span><font color="red"> nữa</font> &lt;b&gt;',
    );
    expect(asText(paper)).toBe('<p class="about">{{subject.name}} mới nữa &lt;b&gt;</p>');
  });

  it('falls back to text editing when it contains unsupported markup', () => {
    for (const text of ['<p><img src="x"></p>', '<p onclick="x">a</p>', '<p>{{subject.name}</p>', '<p>a<!-- b --></p>'])
      expect(asPaper(text, names)).toBeNull();
  });
});
