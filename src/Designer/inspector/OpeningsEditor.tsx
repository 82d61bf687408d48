import type { JsonObject } from '../model/json';
import { isObject, objectOf, stringOf } from '../model/json';
import { procedureOf } from '../model/workflow';
import { labelFor } from '../words/describe';
import { localise, t } from '../words/locale';
import { describeCondition } from '../words/sentences';
import { AssigneesField } from './AssigneeEditor';
import { ConditionField, emptyCondition } from './ConditionEditor';
import type { Edits } from './context';
import { asList, asObject, at, InspectorContext, useInspector } from './context';
import { CheckField, SelectField, TextPair } from './fields';
import { ListEditor } from './ListEditor';
import { MergeText } from './MergeText';
import { RuleField } from './pickers';
import { PrefillEditor } from './PrefillEditor';
import { firstFormOf } from './publishedWorkflows';
import { TermField } from './TermEditor';
import { TermsField } from './TermsField';

const rounds = { id: 'rounds', label: { vi: 'Các ngày trong năm theo quy định', en: 'On dates set by a rule' } };
export const periods = [
  { id: 'month', label: { vi: 'Hằng tháng', en: 'Every month' } },
  { id: 'quarter', label: { vi: 'Hằng quý', en: 'Every quarter' } },
  { id: 'half-year', label: { vi: 'Sáu tháng một lần', en: 'Every six months' } },
  { id: 'year', label: { vi: 'Hằng năm', en: 'Every year' } },
];
const recurrences = [...periods, rounds];
const scopes = [
  { id: 'organisations', label: { vi: 'Tổ chức đảng', en: 'Organisations' } },
  { id: 'members', label: { vi: 'Đảng viên', en: 'Members' } },
  { id: 'records', label: { vi: 'Từng dòng của sổ theo dõi', en: 'Each record' } },
];

const scopeOf = (opening: JsonObject): string => scopes.findLast(({ id }) => id in opening)?.id ?? 'organisations';

function withScope(opening: JsonObject, scope: string): JsonObject {
  // a record has its own days and no period
  if (scope === 'records') return { records: '', on: 'record.to' };
  const { organisations, members, records: _, ...rest } = opening;
  return { [scope]: organisations ?? members ?? emptyCondition, ...rest };
}

const everyOf = (opening: JsonObject): string => (isObject(opening['every']) ? rounds.id : stringOf(opening['every']));

/** Edits the openings: in each period, the system opens a case for everybody in scope. */
export function OpeningsEditor({ edits, name }: { readonly edits: Edits; readonly name: string }) {
  const { workflow, paths, vocabulary } = useInspector();
  // records are narrowed by a condition on their subjects
  const subjects = procedureOf(workflow)['subject'] === 'organisation' ? 'organisations' : 'members';
  const filterOf = (scope: string): string => (scope === 'records' ? subjects : scope);
  return (
    <ListEditor
      {...asList(edits)}
      name={name}
      summary={(opening) =>
        'records' in opening
          ? labelFor(vocabulary.records ?? [], stringOf(opening['records']))
          : localise(
              recurrences.find((recurrence) => recurrence.id === everyOf(opening))?.label ?? {
                vi: 'Một lần',
                en: 'Once',
              },
            )
      }
      detail={(opening) => describeCondition(opening[filterOf(scopeOf(opening))], { paths, vocabulary })}
      initial={() => ({
        organisations: { field: 'organisation.type', op: 'is', value: 'cell' },
        every: 'month',
        on: 'period.start',
        closes: { addWorkingDays: ['period.end', { rule: 'recurring.entry-grace' }] },
      })}
      addLabel={t('Thêm việc mở theo kỳ', 'Add a schedule')}
      empty={t('Không tự mở theo kỳ.', 'No recurring cases.')}
      body={(item, opening) => {
        const scope = scopeOf(opening);
        const alert = { ...at(item, 'alert'), value: objectOf(opening['alert']) };
        return (
          <>
            <SelectField
              label={t('Mở cho', 'Opened for')}
              options={scopes}
              edits={{
                value: scope,
                path: `${item.path}.scope`,
                change: (next) => item.change(withScope(opening, stringOf(next))),
              }}
            />
            {scope === 'records' && (
              <SelectField
                label={t('Sổ theo dõi', 'Record type')}
                edits={at(item, 'records')}
                options={vocabulary.records ?? []}
              />
            )}
            <ConditionField label={t('Những ai', 'Filter')} edits={at(item, filterOf(scope))} />
            {scope !== 'records' && (
              <SelectField
                label={t('Bao lâu một lần', 'Frequency')}
                options={recurrences}
                empty={t('Một lần', 'Once')}
                edits={{
                  value: everyOf(opening),
                  path: `${item.path}.every`,
                  change: (next) => at(item, 'every').change(next === rounds.id ? { rule: '' } : next),
                }}
              />
            )}
            {everyOf(opening) === rounds.id && (
              <RuleField
                label={t('Các ngày trong năm', 'Dates in the year')}
                kinds={['list']}
                edits={{
                  value: objectOf(opening['every'])['rule'],
                  path: `${item.path}.every.rule`,
                  change: (rule) => at(item, 'every').change({ rule: rule ?? '' }),
                }}
              />
            )}
            <TermField label={t('Dự kiến vào ngày', 'Planned for')} edits={at(item, 'planned')} />
            <TermField label={t('Mở từ ngày', 'Opens on')} edits={at(item, 'on')} allowEmpty={false} />
            <TermField
              label={t('Nhập được đến hết ngày', 'Last date for entry')}
              help={t(
                'Sau ngày này hồ sơ chưa có thông tin tự kết thúc.',
                'Cases with no entry by this date close automatically.',
              )}
              edits={at(item, 'closes')}
            />
            <TermsField label={t('Một lần cho mỗi', 'Once for each')} edits={at(item, 'once')} />
            <Suggestion edits={at(item, 'suggest')} />
            <RuleField
              label={t('Thuộc diện ít nhất', 'In scope for at least')}
              kinds={['duration', 'count']}
              edits={at(item, 'minDays')}
            />
            <RuleField
              label={t('Báo khi liền nhiều kỳ chưa có thông tin', 'Notify after this many missed periods in a row')}
              kinds={['count']}
              edits={at(alert, 'after')}
            />
            <AssigneesField label={t('Báo cho', 'Notify')} edits={at(alert, 'to')} />
          </>
        );
      }}
    />
  );
}

/** Instead of opening the case, the system suggests it in somebody's task list. */
function Suggestion({ edits }: { readonly edits: Edits }) {
  const inspector = useInspector();
  const suggestion = asObject(edits);
  const isSuggested = isObject(edits.value);
  return (
    <>
      <CheckField
        label={t('Chỉ gợi ý, không tự mở', 'Only suggest the case')}
        edits={{
          ...edits,
          value: isSuggested,
          change: (on) => edits.change(on === true ? { vi: '', to: [] } : undefined),
        }}
      />
      {isSuggested && (
        <>
          <TextPair label={t('Lời gợi ý', 'Suggestion text')} edits={suggestion} control={MergeText} />
          <AssigneesField label={t('Gợi ý cho', 'Suggested to')} edits={at(suggestion, 'to')} />
          <InspectorContext value={{ ...inspector, fields: firstFormOf(inspector.workflow, inspector.kinds) }}>
            <PrefillEditor label={t('Điền sẵn', 'Prefilled values')} edits={at(suggestion, 'data')} />
          </InspectorContext>
        </>
      )}
    </>
  );
}
