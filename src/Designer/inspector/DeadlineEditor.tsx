import type { Vocabulary } from '../api/vocabulary';
import { inForce } from '../api/vocabulary';
import { Icon } from '../icons/Icon';
import { isLongText, isShortText } from '../model/fieldTypes';
import type { Json, JsonObject } from '../model/json';
import { isList, isObject } from '../model/json';
import { ScheduleEditor } from './reminders/ScheduleEditor';
import { t } from '../words/locale';
import { describeCondition } from '../words/sentences';
import { ConditionField } from './ConditionEditor';
import type { Edits } from './context';
import { asList, at, useInspector } from './context';
import { ExampleDates } from './ExampleDates';
import { CheckField, SelectField } from './fields';
import { LengthField, OtherLengths, usualOf, withUsual } from './LengthEditor';
import { ListEditor } from './ListEditor';
import { RuleField } from './pickers';
import { More } from './Section';
import { fieldsOfType } from './suggestions';
import { TermField } from './TermEditor';

const modes = {
  lasts: t('Số ngày tự đặt, tính từ một ngày', 'Custom duration from a date'),
  rule: t('Theo quy định, tính từ một ngày', 'Duration set by a rule'),
  due: t('Đến một ngày đã định', 'Fixed date'),
} as const;
type Mode = keyof typeof modes;
const modeOf = (deadline: JsonObject): Mode =>
  deadline['lasts'] !== undefined ? 'lasts' : deadline['due'] !== undefined ? 'due' : 'rule';

/** The defaults of every new deadline. */
const defaults: JsonObject = { statutory: false, ladder: 'ladder.internal' };

/**
 * The initial values for each mode of a deadline. A custom duration starts with the length of the rule that it
 * replaces.
 */
const initialDeadline = (mode: Mode, replaced?: JsonObject): JsonObject => {
  switch (mode) {
    case 'lasts':
      return { lasts: replaced ?? { amount: 5, unit: 'working-days' } };
    case 'rule':
      return { rule: '', from: null };
    case 'due':
      return { due: 'today' };
    default:
      return mode satisfies never;
  }
};

function lengthOf(id: Json | undefined, { rules, today }: Vocabulary): JsonObject | undefined {
  const rule = rules.find((candidate) => candidate.id === id);
  const length = rule && inForce(rule, today)?.length;
  return length ? { amount: length.amount, unit: length.unit } : undefined;
}

/** Edits how long a step may take, from when it is counted, and who is reminded. It shows real dates as an example. */
export function DeadlineEditor({ edits }: { readonly edits: Edits }) {
  const { locked } = useInspector();
  const value = isObject(edits.value) ? edits.value : undefined;
  const length: Edits = {
    value: usualOf(value?.['lasts']),
    path: value === undefined ? edits.path : `${edits.path}.lasts`,
    change: (next, undoGroup) => {
      if (!isObject(next)) return;
      if (value === undefined) {
        if (next['amount'] !== undefined) edits.change({ lasts: next, ...defaults }, undoGroup);
      } else edits.change({ ...value, lasts: withUsual(value['lasts'], next) }, undoGroup);
    },
  };
  return (
    <>
      {/* This field stays mounted when its first digit creates the deadline, so the user loses no digit. */}
      {(value === undefined || modeOf(value) === 'lasts') && (
        <LengthField label={t('Phải xong trong', 'Complete within')} edits={length} />
      )}
      {value === undefined ? (
        <button
          type="button"
          className="add"
          disabled={locked}
          onClick={() => edits.change({ ...initialDeadline('rule'), ...defaults })}
        >
          <Icon name="plus" size={16} />
          {t('Theo quy định hoặc đến một ngày', 'Use a rule or a fixed date')}
        </button>
      ) : (
        <DeadlineSettings edits={edits} value={value} />
      )}
    </>
  );
}

/** Edits an existing deadline: how it is set, and everything except its length. */
function DeadlineSettings({ edits, value }: { readonly edits: Edits; readonly value: JsonObject }) {
  const { locked, fields, vocabulary } = useInspector();
  const deadlineEdits: Edits<JsonObject> = { value, path: edits.path, change: edits.change };
  const mode = modeOf(value);
  return (
    <>
      <div className="f">
        <span className="label">{t('Cách đặt', 'Type')}</span>
        <div className="row">
          <select
            aria-label={t('Cách đặt thời hạn', 'Deadline type')}
            value={mode}
            disabled={locked}
            onChange={(event) => {
              const next = (Object.keys(modes) as Mode[]).find((candidate) => candidate === event.target.value);
              const { rule, from, due, lasts, ...others } = value;
              if (next !== undefined)
                edits.change({
                  ...initialDeadline(next, lengthOf(rule, vocabulary)),
                  ...(next === 'due' || from === undefined ? {} : { from }),
                  ...others,
                });
            }}
          >
            {Object.entries(modes).map(([modeId, name]) => (
              <option key={modeId} value={modeId}>
                {name}
              </option>
            ))}
          </select>
          {!locked && (
            <button
              type="button"
              className="quiet"
              onClick={() => edits.change(undefined)}
              aria-label={t('Bỏ thời hạn', 'Remove the deadline')}
            >
              <Icon name="trash" size={16} />
            </button>
          )}
        </div>
      </div>
      {mode === 'rule' && (
        <RuleField
          label={t('Thời gian', 'Duration')}
          edits={at(deadlineEdits, 'rule')}
          kinds={['duration', 'deadline']}
        />
      )}
      {mode === 'due' ? (
        <TermField
          type="date"
          label={t('Ngày đến hạn', 'Due date')}
          edits={at(deadlineEdits, 'due')}
          allowEmpty={false}
        />
      ) : (
        <TermField
          type="date"
          label={t('Tính từ', 'Counted from')}
          help={t('Để trống: từ ngày bước mở.', 'Leave empty to count from the start of the step.')}
          edits={{
            ...at(deadlineEdits, 'from'),
            change: (next, undoGroup) => deadlineEdits.change({ ...value, from: next ?? null }, undoGroup),
          }}
        />
      )}
      <ScheduleEditor edits={deadlineEdits} />
      <ExampleDates deadline={value} />
      <More
        title={t('Thêm cho thời hạn này', 'More deadline settings')}
        settings={[isList(value['lasts']), value['when'], value['statutory'], value['breachReason']]}
      >
        {mode === 'lasts' && <OtherLengths edits={at(deadlineEdits, 'lasts')} />}
        {mode !== 'due' && <OtherStarts deadlineEdits={deadlineEdits} />}
        <CheckField
          label={t('Thời hạn pháp định', 'Statutory')}
          help={t(
            'Vẫn tính khi yêu cầu bổ sung; quá hạn phải ghi lý do.',
            'Keeps running while more papers are requested. A reason is required if it is missed.',
          )}
          edits={{
            ...at(deadlineEdits, 'statutory'),
            change: (next) => edits.change({ ...value, statutory: next === true }),
          }}
        />
        <SelectField
          label={t('Trường ghi lý do quá hạn', 'Field for the overdue reason')}
          edits={at(deadlineEdits, 'breachReason')}
          options={fieldsOfType(fields, (type) => isLongText(type) || isShortText(type))}
          empty={t('Không đòi lý do', 'No reason required')}
        />
      </More>
    </>
  );
}

/** Edits the days from which the deadline is counted in special cases. */
function OtherStarts({ deadlineEdits }: { readonly deadlineEdits: Edits<JsonObject> }) {
  const { paths, vocabulary } = useInspector();
  return (
    <div className="f">
      <span className="label">{t('Tính từ ngày khác trong trường hợp', 'Conditional start dates')}</span>
      <ListEditor
        {...asList(at(deadlineEdits, 'when'))}
        name={t('Các trường hợp', 'Conditions')}
        summary={(alternative) => describeCondition(alternative['when'], { paths, vocabulary })}
        initial={() => ({ when: { field: '', op: 'is', value: '' }, from: 'today' })}
        addLabel={t('Thêm trường hợp', 'Add a condition')}
        body={(item) => (
          <>
            <ConditionField label={t('Khi', 'When')} edits={at(item, 'when')} />
            <TermField type="date" label={t('Tính từ', 'Counted from')} edits={at(item, 'from')} allowEmpty={false} />
          </>
        )}
      />
    </div>
  );
}
