import type { Json, JsonObject } from '../model/json';
import { objectsOf, stringOf, stringsOf } from '../model/json';
import { textOf, uniqueId } from '../model/text';
import { procedureOf } from '../model/workflow';
import { ScheduleEditor } from './reminders/ScheduleEditor';
import { describeDeadline } from '../words/describe';
import { localise, t } from '../words/locale';
import { AssigneesField } from './AssigneeEditor';
import type { Edits, ListEdits } from './context';
import { at, useInspector } from './context';
import { ExampleDates } from './ExampleDates';
import { CheckField, TextField, TextPair } from './fields';
import { ListEditor } from './ListEditor';
import { NamedField } from './NamedField';
import { RuleField, StepField } from './pickers';
import { countSummary, Section } from './Section';
import { columnOptions } from './suggestions';
import { TermField } from './TermEditor';

/** The deadlines that cover several steps. */
export function SpansSection({ spans }: { readonly spans: ListEdits }) {
  const { workflow, paths, vocabulary } = useInspector();
  const interrupts = objectsOf(procedureOf(workflow)['interrupts']);
  return (
    <Section
      title={t('Thời hạn nhiều bước', 'Multi-step deadlines')}
      summary={countSummary(spans.value, 'thời hạn', 'deadline')}
      path="spans"
    >
      <ListEditor
        {...spans}
        name={t('Thời hạn nhiều bước', 'Multi-step deadlines')}
        summary={(span) => localise(textOf(span))}
        detail={(span) => describeDeadline(span, vocabulary)}
        initial={() => ({
          id: uniqueId('thoi-han', new Set(spans.value.map((span) => stringOf(span['id'])))),
          vi: '',
          rule: '',
          statutory: true,
          from: 'case.today',
          startsAt: null,
          until: null,
          who: [],
          ladder: 'ladder.statutory',
        })}
        addLabel={t('Thêm thời hạn', 'Add a deadline')}
        empty={t('Chưa có thời hạn nào qua nhiều bước.', 'None yet.')}
        body={(item, span) => (
          <>
            <TextPair label={t('Tên thời hạn', 'Name')} edits={item} />
            <RuleField label={t('Thời gian', 'Duration')} edits={at(item, 'rule')} kinds={['duration', 'deadline']} />
            <TermField label={t('Tính từ', 'Counted from')} edits={at(item, 'from')} />
            <TermField label={t('Hoặc đến ngày đã định', 'Or a fixed due date')} edits={fixedDayOf(item)} />
            <StepField
              label={t('Bắt đầu khi xong bước', 'Starts when this step is done')}
              help={t('Để trống: từ khi mở hồ sơ.', 'Leave empty to start when the case opens.')}
              edits={{ ...at(item, 'startsAt'), change: (value) => at(item, 'startsAt').change(value ?? null) }}
              interrupts={interrupts}
            />
            <StepField
              label={t('Kết thúc khi xong bước', 'Ends when one of these is done')}
              edits={{
                ...at(item, 'until'),
                change: (value) =>
                  at(item, 'until').change(
                    Array.isArray(value) && value.length === 1 ? (value[0] as Json) : (value ?? null),
                  ),
              }}
              many
              outcomes
              interrupts={interrupts}
            />
            <StepField
              label={t('Không tính các bước', 'Excluded steps')}
              edits={at(item, 'without')}
              many
              interrupts={interrupts}
            />
            <AssigneesField label={t('Ai chịu trách nhiệm', 'Assignees')} edits={at(item, 'who')} />
            <CheckField
              label={t('Thời hạn pháp định', 'Statutory')}
              edits={{ ...at(item, 'statutory'), change: (value) => at(item, 'statutory').change(value === true) }}
            />
            <CheckField
              label={t('Chỉ để nhắc, không tính quá hạn', 'Reminder only, never overdue')}
              edits={at(item, 'watch')}
            />
            <ScheduleEditor edits={item} />
            <RuleField
              label={t('Gia hạn theo', 'Extension rule')}
              edits={at(item, 'extension')}
              kinds={['extension']}
            />
            <AssigneesField label={t('Ai được gia hạn', 'Who can extend it')} edits={at(item, 'extendedBy')} />
            <NamedField
              label={t('Trường ghi lý do quá hạn', 'Field for the overdue reason')}
              edits={at(item, 'breachReason')}
              options={[stringOf(span['until']), ...stringsOf(span['until'])].flatMap((end) =>
                columnOptions(paths, end.split('.')[0] ?? ''),
              )}
            />
            <TextField label={t('Mã', 'ID')} edits={at(item, 'id')} mono />
            <ExampleDates deadline={span} />
          </>
        )}
      />
    </Section>
  );
}

/** A span that ends on a fixed date is not counted by a rule. */
function fixedDayOf(span: Edits<JsonObject>): Edits {
  const { rule: _rule, from: _from, ...rest } = span.value ?? {};
  return at({ ...span, value: rest }, 'due');
}
