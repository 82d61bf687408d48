import type { PaperField } from '../../api/designer';
import { text } from '../../model/text';
import type { Marks } from '../../words/marks';
import { namedMarks } from '../../words/marks';
import { localise } from '../../words/locale';

/** The initial texts for a new paper. The host adds the header and the signature. */
export const patterns = [
  {
    id: 'decision',
    name: text('Quyết định', 'Decision'),
    letters: 'QĐ',
    about: 'về việc {case.procedure}: {case.name}',
    lines: [
      'Căn cứ Điều lệ Đảng;',
      'Xét đề nghị của {case.organisation}.',
      'Điều 1. Đồng ý với đề nghị tại hồ sơ số {case.number}, với nội dung sau: {case.granted}',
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
    ],
    to: '',
  },
] as const;

export type Pattern = (typeof patterns)[number];

export const marksOf = (fields: readonly PaperField[]): Marks =>
  namedMarks(fields.map(({ path, label, group }) => ({ path, label: localise(label), group: localise(group) })));
