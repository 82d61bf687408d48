// Converts a passage between its stored markup and the text that an administrator edits, in which each piece of
// markup is a name in brackets: "{{case.number}}" is shown as "[Số hồ sơ]".
import type { PaperPreview } from '../../api/designer';
import type { Marks } from '../../words/marks';
import { namedMarks } from '../../words/marks';
import { t } from '../../words/locale';
import { passagesOf } from './passages';

type Field = PaperPreview['fields'][number];

/** A merge field, a condition, a tag or an entity. */
const Token = /\{\{[^{}]*\}\}|<[^<>]*>|&#?\w+;/g;
/** "{{path}}", "{{#if path}}" or "{{> partial}}". */
const Expression = /^\{\{\s*(?<keyword>#\w+|>)?\s*(?<path>\S+)\s*\}\}$/;
const NameInBracketsOrText = /\[[^[\]]+\]|[^[]+/g;

/** The characters that people type, and how a template holds them. */
const Escapes: Readonly<Record<string, string>> = {
  '\n': '<br>',
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '{': '&#123;',
  '}': '&#125;',
  '\\': '&#92;',
  '\u00a0': '&nbsp;',
};
const Unescapes = new Map(Object.entries(Escapes).map(([character, escaped]) => [escaped, character]));

const FixedNames: Readonly<Record<string, string>> = {
  '<strong>': t('đậm', 'bold'),
  '</strong>': t('hết đậm', 'end of bold'),
  '<em>': t('nghiêng', 'italic'),
  '</em>': t('hết nghiêng', 'end of italic'),
  '<span class="words">': t('giữ dòng', 'keep line breaks'),
  '</span>': t('hết', 'end'),
  '{{else}}': t('nếu không', 'otherwise'),
  '{{/if}}': t('hết nếu', 'end of if'),
  '{{/unless}}': t('hết trừ khi', 'end of unless'),
  '{{/each}}': t('hết các dòng', 'end of rows'),
  '{{#unless @first}}': t('trừ khi là dòng đầu', 'unless it is the first row'),
};

/** What inserting a field puts into a passage. A list has a line for each row. */
export const contentOf = (field: Field): string => field.mark.replace('<p>', '<br>').replace('</p>', '');

/** Gives a name in brackets to every token of a template, and to every token that can be inserted. */
export function tokenMarks(html: string, fields: readonly Field[]): Marks {
  const inTemplate = passagesOf(html).map((passage) => passage.content);
  const markup = [...inTemplate, ...Object.keys(FixedNames), ...fields.map(contentOf)].join('');
  const tokens = (markup.match(Token) ?? []).filter((token) => !Unescapes.has(token));
  const groups = new Map(fields.map((field) => [field.mark, field.group]));
  const wordings = listWordings(fields);
  return namedMarks(
    tokens.map((token) => ({
      path: token,
      label: FixedNames[token] ?? nameToken(token, wordings),
      group: groups.get(token) ?? '',
    })),
  );
}

type Wording = Pick<Field, 'name' | 'condition'>;

/** How each field and each column of a list is called, by its path. */
function listWordings(fields: readonly Field[]): ReadonlyMap<string, Wording> {
  const wordings = new Map<string, Wording>();
  for (const [path, name] of fields.flatMap((field) => Object.entries(field.columns ?? {})))
    wordings.set(path, { name, condition: null });
  for (const field of fields) wordings.set(field.path, field);
  return wordings;
}

function nameToken(token: string, wordings: ReadonlyMap<string, Wording>): string {
  const { keyword, path } = Expression.exec(token)?.groups ?? {};
  if (path === undefined) return t('định dạng', 'format');
  // a template may name its own step by its id
  const wording = wordings.get(path) ?? wordings.get(path.replace(/^[^.]+/, 'step'));
  const name = wording?.name ?? path;
  const condition = wording?.condition ?? t(`có ${name}`, `there is ${name}`);
  if (keyword === '#if') return t(`nếu ${condition}`, `if ${condition}`);
  if (keyword === '#unless') return t(`trừ khi ${condition}`, `unless ${condition}`);
  if (keyword === '#each') return t(`từng dòng của ${name}`, `each row of ${name}`);
  return keyword === '>' ? t('phần chung', 'shared part') : name;
}

export const shownContent = (content: string, marks: Marks): string =>
  content.replaceAll('\n', ' ').replace(Token, (token) => Unescapes.get(token) ?? marks.get(token) ?? token);

/** Only the known names become tokens. All else that somebody types stays text. */
export function storedContent(shown: string, marks: Marks): string {
  const tokensByName = new Map([...marks].map(([token, name]) => [name, token]));
  return shown.replace(NameInBracketsOrText, (part) => tokensByName.get(part.normalize()) ?? escapeText(part));
}

const escapeText = (text: string): string => text.replace(/[^]/g, (character) => Escapes[character] ?? character);
