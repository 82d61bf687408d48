import { isObject, objectOf, objectsOf, stringOf } from '../model/json';
import type { JsonObject } from '../model/json';
import { conditionWords } from '../words/sentences';
import { t, words } from '../words/say';
import { ConditionField } from './ConditionEditor';
import { SelectField } from './fields';
import type { Edits } from './frame';
import { at, useFrame } from './frame';
import { ListEditor } from './ListEditor';
import { RuleField } from './picks';
import { TermField } from './TermEditor';
import { WhoEditor } from './WhoEditor';

const rounds = { id: 'rounds', label: { vi: 'Các ngày trong năm theo quy định', en: 'Days of the year by a rule' } };
const recurrences = [
  { id: 'month', label: { vi: 'Hằng tháng', en: 'Every month' } },
  { id: 'quarter', label: { vi: 'Hằng quý', en: 'Every quarter' } },
  { id: 'half-year', label: { vi: 'Sáu tháng một lần', en: 'Every half-year' } },
  { id: 'year', label: { vi: 'Hằng năm', en: 'Every year' } },
  rounds,
];
const scopes = [
  { id: 'organisations', label: { vi: 'Tổ chức đảng', en: 'Organisations' } },
  { id: 'members', label: { vi: 'Đảng viên', en: 'Members' } },
];

const scopeOf = (opening: JsonObject): string => ('members' in opening ? 'members' : 'organisations');
const everyOf = (opening: JsonObject): string => (isObject(opening['every']) ? rounds.id : stringOf(opening['every']));

/** Cases that are opened by themselves, period by period, for everybody in scope. */
export function OpeningsEditor({ edits, name }: { readonly edits: Edits; readonly name: string }) {
  const { paths, vocabulary } = useFrame();
  return (
    <ListEditor
      value={objectsOf(edits.value)}
      path={edits.path}
      name={name}
      change={(next, burst) => edits.change(next.length === 0 ? undefined : next, burst)}
      summary={(opening) =>
        words(recurrences.find((each) => each.id === everyOf(opening))?.label ?? { vi: 'Một lần', en: 'Once' })
      }
      detail={(opening) => conditionWords(opening[scopeOf(opening)], { paths, vocabulary })}
      fresh={() => ({
        organisations: { field: 'organisation.type', op: 'is', value: 'cell' },
        every: 'month',
        on: 'period.start',
        closes: { addWorkingDays: ['period.end', { rule: 'recurring.entry-grace' }] },
      })}
      addLabel={t('Thêm việc mở theo kỳ', 'Add a recurring opening')}
      empty={t('Không tự mở theo kỳ.', 'Nothing recurs.')}
      body={(item, opening) => {
        const scope = scopeOf(opening);
        return (
          <>
            <SelectField
              label={t('Mở cho', 'Opened for')}
              options={scopes}
              edits={{
                value: scope,
                path: `${item.path}.${scope}`,
                change: (next) => {
                  const { [scope]: condition, ...rest } = opening;
                  item.change({ [stringOf(next) || scope]: condition ?? {}, ...rest });
                },
              }}
            />
            <ConditionField label={t('Những ai', 'Which of them')} edits={at(item, scope)} />
            <SelectField
              label={t('Bao lâu một lần', 'How often')}
              options={recurrences}
              empty={t('Một lần', 'Once')}
              edits={{
                value: everyOf(opening),
                path: `${item.path}.every`,
                change: (next) => at(item, 'every').change(next === rounds.id ? { rule: '' } : next),
              }}
            />
            {everyOf(opening) === rounds.id && (
              <RuleField
                label={t('Các ngày trong năm', 'The days of the year')}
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
              label={t('Nhập được đến hết ngày', 'May be entered until')}
              help={t('Sau ngày này hồ sơ chưa có thông tin tự kết thúc.', 'What has no entry by then ends by itself.')}
              edits={at(item, 'closes')}
            />
            <RuleField
              label={t('Thuộc diện ít nhất', 'In scope for at least')}
              kinds={['duration', 'count']}
              edits={at(item, 'minDays')}
            />
            <RuleField
              label={t('Báo khi liền nhiều kỳ chưa có thông tin', 'Tell when so many periods in a row have no entry')}
              kinds={['count']}
              edits={at(
                { value: objectOf(opening['alert']), path: `${item.path}.alert`, change: at(item, 'alert').change },
                'after',
              )}
            />
            <div className="f">
              <span className="label">{t('Báo cho', 'Who is told')}</span>
              <WhoEditor
                name={t('Báo cho', 'Who is told')}
                edits={at(
                  { value: objectOf(opening['alert']), path: `${item.path}.alert`, change: at(item, 'alert').change },
                  'to',
                )}
              />
            </div>
          </>
        );
      }}
    />
  );
}
