import { useEffect, useState } from 'react';
import type { PaperField } from '../../api/designer';
import { paperFields } from '../../api/designer';
import { SelectField } from '../fields';
import type { Edits } from '../context';
import { at, useInspector, withProperty } from '../context';
import { MergeText } from '../MergeText';
import type { Json, JsonObject } from '../../model/json';
import { objectOf, objectsOf, deepEqual } from '../../model/json';
import type { Activity } from '../../model/workflow';
import { activityOf } from '../../model/workflow';
import { t } from '../../words/locale';
import type { Pattern } from './wording';
import { patterns } from './wording';

/** Milliseconds without an edit. */
export const TypingDelay = 400;

const wordingOf = ({ id, about, lines, to }: Pattern): JsonObject => ({
  pattern: id,
  about,
  text: lines.join('\n'),
  to,
});

/** The end of a series names the level that issues the paper. */
function symbolOf(step: Activity | undefined): string {
  const place = objectsOf(step?.['who'])[0]?.['of'];
  if (place === 'cell') return 'CB';
  return place === 'province' ? 'TU' : 'ĐU';
}

/** The paper after a pattern was chosen. Text that the user has typed is kept. */
function withPattern(paper: JsonObject, next: Pattern, symbol: string): JsonObject {
  const wording = objectOf(paper['wording']);
  const before = patterns.find((pattern) => pattern.id === wording['pattern']);
  const isUntouched = before === undefined || deepEqual(wording, wordingOf(before));
  const typed = (property: string, preset: string | undefined): Json | undefined =>
    paper[property] === preset ? undefined : paper[property];
  return {
    issuer: 'handler',
    ...withProperty(withProperty(paper, 'html', undefined), 'template', undefined),
    vi: typed('vi', before?.name.vi) ?? next.name.vi,
    series: typed('series', `${before?.letters}/${symbol}`) ?? `${next.letters}/${symbol}`,
    wording: isUntouched ? wordingOf(next) : { ...wording, pattern: next.id },
  };
}

/** Writes the paper of a step, beginning from a pattern. */
export function WordingEditor({ paper }: { readonly paper: Edits<JsonObject> }) {
  const wording: Edits<JsonObject> = { ...at(paper, 'wording'), value: objectOf(paper.value?.['wording']) };
  const { workflow, step = '' } = useInspector();
  const pattern = at(wording, 'pattern');
  const choose = (id: Json | undefined): void => {
    const next = patterns.find((candidate) => candidate.id === id);
    if (next === undefined) wording.change(undefined);
    else paper.change(withPattern(paper.value ?? {}, next, symbolOf(activityOf(workflow, step))));
  };
  return (
    <>
      <SelectField
        label={t('Soạn văn bản tại đây', 'Write the paper here')}
        help={t(
          'Phần đầu và chỗ ký được điền sẵn. Xem bản in ở “Xem, sửa lời văn”.',
          'The header and signature are added automatically. Use “Preview and edit” to see the paper.',
        )}
        edits={{ ...pattern, change: choose }}
        options={patterns.map(({ id, name }) => ({ id, label: name }))}
        empty={t('Không, dùng mẫu có sẵn', 'No, use a template')}
      />
      {pattern.value !== undefined && <WordingParts wording={wording} />}
    </>
  );
}

export function WordingParts({ wording }: { readonly wording: Edits<JsonObject> }) {
  const fields = usePaperFields();
  return (
    <>
      <MergeText label={t('Trích yếu', 'Subject')} rows={2} edits={at(wording, 'about')} fields={fields} />
      <MergeText
        label={t('Nội dung văn bản', 'Text')}
        help={t(
          'Mỗi dòng là một đoạn. Chữ trong [ ] được lấy từ hồ sơ.',
          'Each line is a paragraph. Text in [ ] is filled in from the case.',
        )}
        rows={10}
        edits={at(wording, 'text')}
        fields={fields}
      />
      {wording.value?.['pattern'] !== 'minutes' && (
        <MergeText label={t('Nơi nhận', 'Recipients')} rows={3} edits={at(wording, 'to')} fields={fields} />
      )}
    </>
  );
}

/** Loads the fields that the paper of this step may print in the current draft. */
function usePaperFields(): readonly PaperField[] {
  const { workflow, step = '' } = useInspector();
  const [fields, setFields] = useState<readonly PaperField[]>([]);
  const isFirst = fields.length === 0;
  useEffect(() => {
    // if the host does not answer, the last list stays
    const timer = setTimeout(
      () => void paperFields(workflow, step).then(setFields, console.warn),
      isFirst ? 0 : TypingDelay,
    );
    return () => clearTimeout(timer);
  }, [workflow, step, isFirst]);
  return fields;
}
