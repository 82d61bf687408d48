import type { PaperField } from '../api/designer';
import { text } from '../model/text';
import { words } from '../words/say';

/** What a paper begins with. Its head and its signature come from the host. */
export const patterns = [
  {
    id: 'decision',
    name: text('Quyết định', 'Decision'),
    letters: 'QĐ',
    about: 'về việc {case.procedure}',
    lines: [
      'Căn cứ Điều lệ Đảng;',
      'Xét đề nghị của {case.organisation},',
      'Điều 1. Đồng ý với đề nghị tại hồ sơ số {case.number}.',
      'Điều 2. {case.organisation} và các cá nhân có liên quan chịu trách nhiệm thi hành quyết định này.',
    ],
    to: 'Như Điều 2;\nLưu.',
  },
  {
    id: 'letter',
    name: text('Công văn', 'Letter'),
    letters: 'CV',
    about: 'về việc {case.procedure}',
    lines: [
      'Kính gửi: {case.organisation}',
      'Sau khi xem xét hồ sơ số {case.number}, {paper.issuerName} có ý kiến như sau:',
      '{step.comment}',
    ],
    to: 'Như trên;\nLưu.',
  },
  {
    id: 'minutes',
    name: text('Biên bản', 'Minutes'),
    letters: 'BB',
    about: 'họp về việc {case.procedure}',
    lines: [
      'Ngày {step.eventDate}, {paper.issuerName} họp xem xét hồ sơ số {case.number}.',
      'Kết luận: {step.comment}',
      'Biên bản đã được đọc lại và thông qua.',
    ],
    to: '',
  },
] as const;

export type Pattern = (typeof patterns)[number];

/** By path: how each field stands in the text that is edited, "[Số hồ sơ]". No two are alike. */
export function marksOf(fields: readonly PaperField[]): ReadonlyMap<string, string> {
  const marks = new Map<string, string>();
  const taken = new Set<string>();
  for (const { path, label, group } of fields) {
    const names = [words(label), `${words(label)} – ${words(group)}`].map(
      (name) => `[${name.replace(/[[\]{}]/g, '')}]`,
    );
    const mark = names.find((name) => !taken.has(name)) ?? `{${path}}`;
    taken.add(mark);
    marks.set(path, mark);
  }
  return marks;
}

/** The file has paths, so a field may be renamed. People read and type names. */
export const shownText = (stored: string, marks: ReadonlyMap<string, string>): string =>
  stored.replace(/\{([\w.-]+)\}/g, (whole, path: string) => marks.get(path) ?? whole);

export function storedText(shown: string, marks: ReadonlyMap<string, string>): string {
  const stored = new Map([...marks].map(([path, mark]) => [mark, `{${path}}`]));
  return shown.replace(/\[[^[\]]+\]/g, (mark) => stored.get(mark) ?? mark);
}
