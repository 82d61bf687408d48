import type { Vocabulary } from '../api/vocabulary';
import type { JsonObject } from '../model/json';
import { objectOf, objectsOf, stringOf } from '../model/json';
import type { Option } from '../model/kinds';
import { text, textOf } from '../model/text';
import type { Activity, Workflow } from '../model/workflow';
import { activitiesOf, labelOf, procedureOf, unwrapped } from '../model/workflow';
import type { KnownPath } from './paths';
import { knownPath } from './paths';
import { t, localise } from './locale';
import { relatedName } from './unlistedPaths';

/** The paths of a case outside its forms: its issued papers, its dossier and related cases. */

const nameOf = (item: JsonObject): string => localise(textOf(item)) || stringOf(item['code']) || stringOf(item['id']);

/** Each issued paper has a number and a date. */
export const issuedPaths = (workflow: Workflow): readonly KnownPath[] => {
  const issued = activitiesOf(workflow)
    .map((step) => objectOf(unwrapped(step['document'])))
    .filter((document) => stringOf(document['code']) !== '');
  const group = t('Văn bản đã ban hành', 'Papers issued');
  return [...new Map(issued.map((document) => [stringOf(document['code']), document])).entries()].flatMap(
    ([code, document]) => [
      knownPath(`document.${code}.number`, t(`Số ${nameOf(document)}`, `Number of ${nameOf(document)}`), group, 'text'),
      knownPath(`document.${code}.date`, t(`Ngày ${nameOf(document)}`, `Date of ${nameOf(document)}`), group, 'date'),
    ],
  );
};

const dossierStates: readonly Option[] = [
  { id: 'none', label: text('Chưa có', 'Missing') },
  { id: 'have', label: text('Đã có, chưa kiểm tra', 'Received, not checked') },
  { id: 'checked', label: text('Đã kiểm tra', 'Checked') },
  { id: 'expired', label: text('Hết hạn', 'Expired') },
  { id: 'lapsed', label: text('Hết hiệu lực', 'Lapsed') },
];

export const dossierPaths = (workflow: Workflow): readonly KnownPath[] => {
  const group = t('Giấy tờ', 'Papers');
  return objectsOf(procedureOf(workflow)['dossier']).flatMap((line) => {
    const at = `dossier.${stringOf(line['code'])}`;
    return [
      knownPath(
        `${at}.state`,
        t(`Tình trạng ${nameOf(line)}`, `Status of ${nameOf(line)}`),
        group,
        'choice',
        dossierStates,
      ),
      knownPath(`${at}.paperDate`, t(`Ngày ghi trên ${nameOf(line)}`, `Date on ${nameOf(line)}`), group, 'date'),
      knownPath(
        `${at}.validUntil`,
        t(`Ngày hết giá trị của ${nameOf(line)}`, `Expiry date of ${nameOf(line)}`),
        group,
        'date',
      ),
    ];
  });
};

/** Other cases that the procedure asks about, and the campaign that opened this one. */
export const relatedCasePaths = (workflow: Workflow, vocabulary: Vocabulary): readonly KnownPath[] => {
  const group = t('Hồ sơ liên quan', 'Related cases');
  return [
    knownPath('campaign.name', t('Tên đợt công tác', 'Campaign name'), group, 'text'),
    ...objectsOf(procedureOf(workflow)['related']).flatMap((related, _, all) => {
      const id = stringOf(related['id']);
      // if several entries refer to the same procedure, each name gets a number
      const alike = all.filter((other) => other['procedure'] === related['procedure']);
      const name = relatedName(related, vocabulary) + (alike.length > 1 ? ` (${alike.indexOf(related) + 1})` : '');
      return [
        knownPath(`related.${id}.count`, t(`Số hồ sơ “${name}”`, `Number of “${name}” cases`), group, 'number'),
        knownPath(
          `related.${id}.open`,
          t(`Số hồ sơ “${name}” chưa xong`, `Number of open “${name}” cases`),
          group,
          'number',
        ),
        knownPath(`related.${id}.names`, t(`Tên các hồ sơ “${name}”`, `Titles of “${name}” cases`), group, 'text'),
      ];
    }),
  ];
};

/** The paths that every interrupt has. It counts as a step whose only outcome is its own id. */
export const interruptPaths = (interrupt: JsonObject): readonly KnownPath[] => {
  const [id, group] = [stringOf(interrupt['id']), localise(textOf(interrupt))];
  const asStep = [
    knownPath(`${id}.outcome`, t('Kết quả', 'Outcome'), group, 'choice', [{ id, label: textOf(interrupt) }]),
    knownPath(`${id}.eventDate`, t('Ngày thực hiện', 'Event date'), group, 'date'),
    knownPath(`${id}.handler`, t('Tổ chức xử lý', 'Handling organisation'), group, 'organisation'),
  ];
  return [
    ...asStep.map((known) => ({ ...known, isUnlisted: true })),
    knownPath(`${id}.reason`, t('Lý do', 'Reason'), group, 'longText'),
    knownPath(`${id}.on`, t('Ngày', 'Date'), group, 'date'),
    ...(interrupt['command'] === 'move'
      ? [knownPath(`${id}.organisation`, t('Nơi đến', 'Destination'), group, 'organisation')]
      : []),
  ];
};

/** The organisation that handled a step. */
export const handlerPath = (step: Activity): KnownPath =>
  knownPath(`${step.id}.handler`, t('Tổ chức xử lý', 'Handling organisation'), localise(labelOf(step)), 'organisation');
