import type { JsonObject } from '../model/json';
import { objectOf, stringOf } from '../model/json';
import { procedureOf } from '../model/workflow';
import { describeAssignees } from '../words/describe';
import { t } from '../words/locale';
import { AssigneeEditor } from './AssigneeEditor';
import type { Edits } from './context';
import { at, useInspector } from './context';
import { CheckField, SelectField, TextObject } from './fields';
import { OfferedKinds } from './OfferedKinds';
import { OpeningsEditor, periods } from './OpeningsEditor';
import { Daily } from './procedureParts';
import { Section } from './Section';

/** Who can open a case, and when cases open automatically. */
export function StartSection({ edits }: { readonly edits: Edits<JsonObject> }) {
  const { workflow, vocabulary } = useInspector();
  const procedure = procedureOf(workflow);
  const start = at(edits, 'start');
  const starting: Edits<JsonObject> = { value: objectOf(start.value), path: 'start', change: start.change };
  return (
    <Section
      title={t('Ai bắt đầu', 'Who can open a case')}
      summary={describeAssignees(starting.value?.['who'], vocabulary)}
      path="start"
    >
      <AssigneeEditor edits={at(starting, 'who')} name={t('Ai bắt đầu', 'Who can open a case')} />
      <CheckField
        label={t('Một đối tượng có thể có nhiều hồ sơ cùng lúc', 'Allow several open cases per subject')}
        edits={{
          value: starting.value?.['single'] === false,
          path: 'start.single',
          change: (next) => at(starting, 'single').change(next === true ? false : undefined),
        }}
      />
      {procedure['subject'] !== 'applicant' && (
        <OfferedKinds edits={at(starting, 'for')} of={stringOf(procedure['subject'])} />
      )}
      <CheckField
        label={t('Chỉ dùng sau khi có quyết định cho phép', 'Disabled until authorised by a decision')}
        edits={at(starting, 'byOrder')}
      />
      <SelectField
        label={t('Mỗi kỳ chỉ một hồ sơ', 'One case per period')}
        edits={at(starting, 'every')}
        options={periods}
        empty={t('Không đặt', 'Not set')}
      />
      {procedure['subject'] === 'applicant' && (
        <TextObject
          label={t('Câu hỏi họ tên người mới', 'Label for a new person’s name')}
          help={t('Để trống: “Họ và tên người xin vào Đảng”.', 'Leave empty to ask for the applicant’s name.')}
          edits={at(starting, 'asks')}
        />
      )}
      <CheckField
        label={t('Được hủy hồ sơ lập nhầm', 'Allow discarding a case opened by mistake')}
        edits={discardingOf(edits)}
      />
      <Daily edits={at(starting, 'daily')} />
      <div className="f">
        <span className="label">{t('Tự mở theo kỳ', 'Recurring cases')}</span>
        <OpeningsEditor edits={at(starting, 'openings')} name={t('Tự mở theo kỳ', 'Recurring cases')} />
      </div>
    </Section>
  );
}

/** The file holds `discard` only where it differs from the default of the procedure's class. */
function discardingOf(procedure: Edits<JsonObject>): Edits {
  const secrecy = procedure.value?.['class'];
  const byDefault = (objectOf(secrecy)['is'] ?? secrecy) !== 'C';
  const discard = at(procedure, 'discard');
  return {
    ...discard,
    value: discard.value ?? byDefault,
    change: (next) => discard.change((next === true) === byDefault ? undefined : !byDefault),
  };
}
