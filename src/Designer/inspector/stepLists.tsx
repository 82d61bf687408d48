import { withEffectKind } from '../model/effects';
import type { JsonObject } from '../model/json';
import { objectOf, objectsOf, stringOf, stringsOf } from '../model/json';
import { outcomesOf } from '../model/kinds';
import type { Option } from '../model/kinds';
import { text, textOf, uniqueId } from '../model/text';
import { activityOf, procedureOf } from '../model/workflow';
import { describeEffect } from '../words/describe';
import { localise, t } from '../words/locale';
import { describePath, isRows, rowFieldsOf, stepGroup, withFieldNames, withRow } from '../words/paths';
import type { Paths } from '../words/paths';
import { describeCondition } from '../words/sentences';
import { gradesOf, valuesOf } from '../words/values';
import { AssigneesField } from './AssigneeEditor';
import { ConditionField } from './ConditionEditor';
import type { Edits, InspectorScope } from './context';
import { asList, at, useInspector } from './context';
import { CheckField, ManyField, SelectField, TextField, TextPair } from './fields';
import { ListEditor } from './ListEditor';
import { MailEditor, MergeText } from './MergeText';
import { NamedField } from './NamedField';
import { PathField, RuleField } from './pickers';
import { checkPlaces, columnOptions } from './suggestions';
import { TermField } from './TermEditor';
import { InRow } from './Within';

/** The outcomes of the step that is edited, to choose from. */
function useOutcomes(): readonly { readonly id: string; readonly label: string }[] {
  const { workflow, step, kinds } = useInspector();
  const activity = step === undefined ? undefined : activityOf(workflow, step);
  const kind = activity === undefined ? undefined : kinds.get(activity.type);
  return activity === undefined || kind === undefined
    ? []
    : outcomesOf(activity, kind).map((outcome) => ({ id: stringOf(outcome['id']), label: localise(textOf(outcome)) }));
}

const dossierOf = ({ workflow }: InspectorScope) => objectsOf(procedureOf(workflow)['dossier']);

/** Papers handled at this step. */
export function StepDossierEditor({ edits, name }: { readonly edits: Edits; readonly name: string }) {
  const inspector = useInspector();
  const outcomes = useOutcomes();
  const lines = dossierOf(inspector);
  const value = objectsOf(edits.value);
  const nameOf = (code: string) => {
    const line = lines.find((candidate) => candidate['code'] === code);
    return line === undefined ? code : `${code} – ${localise(textOf(line))}`;
  };
  const next = lines.find((line) => !value.some((listed) => listed['code'] === line['code']));
  return (
    <ListEditor
      {...asList(edits)}
      name={name}
      summary={(line) => nameOf(stringOf(line['code']))}
      detail={(line) => {
        const codes = stringsOf(line['outcomes']);
        return codes.length === 0
          ? ''
          : t('phải có khi: ', 'needed for: ') +
              outcomes
                .filter((outcome) => codes.includes(outcome.id))
                .map((outcome) => outcome.label)
                .join(', ');
      }}
      {...(next === undefined ? {} : { initial: () => ({ code: stringOf(next['code']) }) })}
      addLabel={t('Thêm giấy tờ', 'Add a paper')}
      empty={
        lines.length === 0
          ? t(
              'Quy trình chưa có danh mục giấy tờ. Thêm ở phần “Giấy tờ” của quy trình.',
              'The procedure has no dossier yet. Add one in the procedure properties.',
            )
          : t('Bước này không xử lý giấy tờ nào.', 'No papers are handled here.')
      }
      body={(item) => (
        <>
          <SelectField
            label={t('Giấy tờ', 'Paper')}
            edits={at(item, 'code')}
            options={lines.map((line) => ({
              id: stringOf(line['code']),
              label: { vi: nameOf(stringOf(line['code'])) },
            }))}
          />
          <ManyField
            label={t('Phải đủ trước khi chọn', 'Must be checked before')}
            edits={at(item, 'outcomes')}
            options={outcomes}
          />
        </>
      )}
    />
  );
}

/** Edits the conditions that must hold before an outcome is taken. If one fails, the form shows its message at the field. */
export function ChecksEditor({
  edits,
  name,
  ofInterrupt = false,
}: {
  readonly edits: Edits;
  readonly name: string;
  /** The checks of an interrupt have no outcomes, and always block. */
  readonly ofInterrupt?: boolean;
}) {
  const inspector = useInspector();
  const { fields, paths, vocabulary } = inspector;
  const outcomes = useOutcomes();
  const value = objectsOf(edits.value);
  // a check may also apply to one part of a step
  const parts = valuesOf('part', vocabulary)
    .filter(
      ({ id }) =>
        value.some((check) => stringsOf(check['outcomes']).includes(id)) &&
        outcomes.every((outcome) => outcome.id !== id),
    )
    .map(({ id, label }) => ({ id, label: localise(label) }));
  // a check of each row may name that row's columns in its message
  const listOf = (check: JsonObject): string => stringOf(objectOf(check['that'])['each']);
  const sentenceOf = (check: JsonObject): string =>
    withFieldNames(localise(textOf(check)), withRow(paths, listOf(check)), vocabulary);
  return (
    <ListEditor
      {...asList(edits)}
      name={name}
      summary={(check) => sentenceOf(check) || stringOf(check['id'])}
      detail={(check) => describeCondition(check['that'], { paths, vocabulary })}
      initial={() => ({
        id: uniqueId('dieu-kien', new Set(value.map((check) => stringOf(check['id'])))),
        ...(ofInterrupt ? {} : { outcomes: outcomes.slice(0, 1).map((outcome) => outcome.id) }),
        path: stringOf(fields[0]?.['id']) || (ofInterrupt ? 'reason' : ''),
        that: { field: '', op: 'is', value: '' },
        vi: '',
      })}
      addLabel={t('Thêm điều kiện phải đạt', 'Add a check')}
      empty={t('Không có điều kiện nào phải đạt.', 'No checks.')}
      body={(item, check) => (
        <>
          {!ofInterrupt && (
            <ManyField
              label={t('Trước khi chọn', 'Before choosing')}
              edits={at(item, 'outcomes')}
              options={[...outcomes, ...parts]}
            />
          )}
          <ConditionField label={t('Phải đúng', 'Condition')} edits={at(item, 'that')} />
          <InRow of={listOf(check)}>
            <TextPair label={t('Câu nói khi không đạt', 'Message if not met')} edits={item} control={MergeText} />
          </InRow>
          {!ofInterrupt && (
            <CheckField label={t('Chỉ nhắc, vẫn gửi được', 'Warn only, do not block')} edits={at(item, 'warns')} />
          )}
          <NamedField
            label={t('Hiện ở trường', 'Show at field')}
            edits={{ ...at(item, 'path'), change: (next, undoGroup) => at(item, 'path').change(next ?? '', undoGroup) }}
            options={[
              ...checkPlaces(inspector, listOf(check)),
              ...earlierField(inspector.paths, stringOf(item.value?.['path'])),
            ]}
          />
          <TextField label={t('Mã', 'ID')} edits={at(item, 'id')} mono />
        </>
      )}
    />
  );
}

/** Edits the changes that a step makes in the register: what happens to the subject, and from which day. */
export function EffectsEditor({
  edits,
  name,
  human,
}: {
  readonly edits: Edits;
  readonly name: string;
  readonly human: boolean;
}) {
  const { vocabulary, paths } = useInspector();
  const outcomes = useOutcomes();
  return (
    <ListEditor
      {...asList(edits)}
      name={name}
      summary={(effect) => describeEffect(effect, vocabulary)}
      detail={(effect) => outcomes.find((outcome) => outcome.id === effect['on'])?.label ?? ''}
      initial={() => ({
        ...(human && outcomes[0] !== undefined ? { on: outcomes[0].id } : {}),
        kind: vocabulary.effects[0]?.kind ?? '',
      })}
      addLabel={t('Thêm thay đổi', 'Add a change')}
      empty={t('Danh sách đảng viên không đổi.', 'The register does not change.')}
      body={(item, effect) => {
        const kind = vocabulary.effects.find((candidate) => candidate.kind === effect['kind']);
        const list = stringOf(effect['each']);
        const rows = list === '' ? {} : { rows: rowFieldsOf(paths, list) };
        return (
          <InRow of={list}>
            {human && (
              <SelectField
                label={t('Khi kết quả là', 'For outcome')}
                edits={at(item, 'on')}
                options={outcomes.map((outcome) => ({ id: outcome.id, label: { vi: outcome.label } }))}
                empty={t('Mọi kết quả', 'Any outcome')}
              />
            )}
            <SelectField
              label={t('Thay đổi', 'Change')}
              edits={{
                ...at(item, 'kind'),
                change: (next) => item.change(withEffectKind(effect, stringOf(next), vocabulary.effects)),
              }}
              options={vocabulary.effects.map((effectKind) => ({ id: effectKind.kind, label: effectKind.label }))}
            />
            {(kind?.values ?? []).map((parameter) =>
              parameter.name === 'record' ? (
                <SelectField
                  key={parameter.name}
                  label={localise(parameter.label)}
                  options={vocabulary.records ?? []}
                  edits={{
                    value: objectOf(effect['record'])['value'],
                    path: `${item.path}.record`,
                    change: (next) => at(item, 'record').change(next === undefined ? undefined : { value: next }),
                  }}
                />
              ) : parameter.type === 'record' ? (
                <RecordValues
                  key={parameter.name}
                  record={stringOf(objectOf(effect['record'])['value'])}
                  edits={at(item, parameter.name)}
                />
              ) : (
                <TermField
                  key={parameter.name}
                  label={localise(parameter.label)}
                  edits={at(item, parameter.name)}
                  type={parameter.type}
                  options={valuesOf(parameter.name, vocabulary)}
                  {...rows}
                />
              ),
            )}
            {!(kind?.values ?? []).some((parameter) => parameter.name === 'of') && (
              <TermField
                label={t('Về ai (để trống: người của hồ sơ)', 'Applies to (default: the case subject)')}
                edits={at(item, 'of')}
                type="member"
                {...rows}
              />
            )}
            <PathField label={t('Cho từng dòng của', 'For each row of')} edits={at(item, 'each')} wants={isRows} />
            <ConditionField
              label={t('Chỉ khi', 'Only when')}
              edits={at(item, 'when')}
              {...(list === '' ? {} : { rows: [{ id: `@${list}` }] })}
            />
          </InRow>
        );
      }}
    />
  );
}

/** Edits the values of a record of this kind. */
export function RecordValues({ record, edits }: { readonly record: string; readonly edits: Edits }) {
  const { vocabulary } = useInspector();
  const values: Edits<JsonObject> = { value: objectOf(edits.value), path: edits.path, change: edits.change };
  return (
    <>
      {(vocabulary.records?.find((recordKind) => recordKind.id === record)?.values ?? []).map((field) => (
        <TermField
          key={field.name}
          label={localise(field.label)}
          edits={at(values, field.name)}
          type={field.type}
          options={field.options ? gradesOf(field.options, vocabulary) : valuesOf(field.name, vocabulary)}
        />
      ))}
    </>
  );
}

/** Edits per-row reminders. A reminder sends one email for each row that has no answer yet. */
export function RemindersEditor({ edits, name }: { readonly edits: Edits; readonly name: string }) {
  const value = objectsOf(edits.value);
  const { paths } = useInspector();
  return (
    <ListEditor
      {...asList(edits)}
      name={name}
      summary={(reminder) => localise(textOf(objectOf(reminder['mail'])['subject'])) || stringOf(reminder['id'])}
      initial={() => ({
        id: uniqueId('nhac', new Set(value.map((reminder) => stringOf(reminder['id'])))),
        rows: '',
        from: '',
        rule: '',
        answers: '',
        key: 'row',
        answered: '',
        to: [],
        mail: { subject: { vi: '' }, text: { vi: '' } },
      })}
      addLabel={t('Thêm việc nhắc', 'Add a reminder')}
      empty={t(
        'Không nhắc theo dòng. Nhắc trước và sau hạn đặt ở mục “Thời hạn”.',
        'No per-row reminders. Set reminders before and after the due date under “Deadline”.',
      )}
      body={(item, reminder) => (
        <>
          <PathField
            label={t('Các dòng được hỏi', 'Request rows')}
            edits={at(item, 'rows')}
            wants={(type) => type === 'repeat'}
          />
          <NamedField
            label={t('Ngày gửi: trường của dòng', 'Column with the date sent')}
            edits={at(item, 'from')}
            options={columnOptions(paths, stringOf(reminder['rows']))}
          />
          <RuleField label={t('Nhắc sau', 'Remind after')} edits={at(item, 'rule')} kinds={['duration']} />
          <PathField
            label={t('Các dòng trả lời của bước này', 'Response rows in this step')}
            edits={at(item, 'answers')}
            wants={(type) => type === 'repeat'}
          />
          <NamedField
            label={t('Trường chỉ dòng được hỏi', 'Column that identifies the request')}
            edits={at(item, 'key')}
            options={columnOptions(paths, stringOf(reminder['answers']))}
          />
          <NamedField
            label={t('Đã trả lời khi có trường', 'Answered when this field is filled')}
            edits={at(item, 'answered')}
            options={columnOptions(paths, stringOf(reminder['answers']))}
          />
          <AssigneesField label={t('Gửi cho', 'To')} edits={at(item, 'to')} />
          <InRow of={stringOf(reminder['rows'])}>
            <MailEditor edits={at(item, 'mail')} />
          </InRow>
          <TextField label={t('Mã', 'ID')} edits={at(item, 'id')} mono />
        </>
      )}
    />
  );
}

/** A warning may be about a field of an earlier step. */
const earlierField = (paths: Paths, path: string): readonly Option[] =>
  paths.has(path) && paths.get(path)?.group !== stepGroup ? [{ id: path, label: text(describePath(path, paths)) }] : [];
