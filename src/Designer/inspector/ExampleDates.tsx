import { useEffect, useState } from 'react';
import type { DeadlinePreview } from '../api/designer';
import { previewDeadline } from '../api/designer';
import { ApiFailure } from '../api/http';
import { whenPointerUp } from '../controls/whenPointerUp';
import { fieldType } from '../model/fieldTypes';
import type { Json, JsonObject } from '../model/json';
import { isList, isObject, stringOf } from '../model/json';
import { describePath } from '../words/paths';
import { formatDate, t, localise } from '../words/locale';
import { useInspector } from './context';
import { NumberInput } from '../controls/NumberInput';

/** The properties that decide the due date. If the deadline counts from one date of the case, the example date replaces it. */
const timingOf = ({ rule, due, lasts, from, ladder, remind, schedule, statutory }: JsonObject): JsonObject => ({
  ...(stringOf(rule) === '' ? {} : { rule }),
  ...(due === undefined || due === null ? {} : { due }),
  ...(lasts === undefined ? {} : { lasts }),
  ...(isObject(from) ? { from } : {}),
  ...(remind === undefined ? (stringOf(ladder) === '' ? {} : { ladder }) : { remind }),
  ...(schedule === undefined ? {} : { schedule }),
  statutory: statutory === true,
});

/** Whether a field, a rule or an amount is still to be chosen. The host cannot compute a date until then. */
function hasGap(value: Json | undefined): boolean {
  if (isList(value)) return value.some(hasGap);
  if (!isObject(value)) return value === '';
  return ('unit' in value && value['amount'] === undefined) || Object.values(value).some(hasGap);
}

/** Shows the dates of a deadline for example days that the user chooses. This also works for a formula. */
export function ExampleDates({ deadline }: { readonly deadline: JsonObject }) {
  const { vocabulary, paths } = useInspector();
  const [start, setStart] = useState(vocabulary.today);
  const [given, setGiven] = useState<Readonly<Record<string, Json>>>({});
  const [preview, setPreview] = useState<DeadlinePreview | string>();
  const timing = timingOf(deadline);
  const length = timing['rule'] ?? timing['due'] ?? timing['lasts'];
  const hasLength = length !== undefined && !hasGap(length);
  const asks = typeof preview === 'object' ? preview.asks : [];
  const isNumber = (path: string): boolean => fieldType(paths.get(path)?.type).value === 'number';
  const valueOf = (path: string): Json => given[path] ?? (isNumber(path) ? 1 : start);
  const request = JSON.stringify({
    ...timing,
    start,
    given: Object.fromEntries(asks.map((path) => [path, valueOf(path)])),
  });
  useEffect(() => {
    if (!hasLength) return;
    let isCancelled = false;
    const show = (answer: DeadlinePreview | string) =>
      whenPointerUp(() => {
        if (!isCancelled) setPreview(answer);
      });
    const timer = setTimeout(() => {
      previewDeadline(request).then(show, (fault: unknown) =>
        show(
          fault instanceof ApiFailure && fault.sentences[0] !== undefined
            ? fault.sentences[0]
            : t('Chưa tính được ngày. Sẽ thử lại khi có thay đổi.', 'The dates could not be calculated.'),
        ),
      );
    }, 250);
    return () => {
      isCancelled = true;
      clearTimeout(timer);
    };
  }, [request, hasLength]);
  if (!hasLength)
    return (
      <p className="hint">
        {t(
          'Nhập thời gian hoặc chọn quy định để xem ngày cụ thể.',
          'Enter a duration or choose a rule to see example dates.',
        )}
      </p>
    );
  const put = (path: string, value: Json) => setGiven((before) => ({ ...before, [path]: value }));
  return (
    <div className="real-dates">
      {asks.length === 0 && (
        <label>
          {t('Nếu tính từ ngày', 'Counted from')}{' '}
          <input
            type="date"
            value={start}
            onChange={(event) => {
              if (event.target.value !== '') setStart(event.target.value);
            }}
          />
        </label>
      )}
      {asks.map((path) => (
        <label key={path}>
          {t(`Nếu “${describePath(path, paths)}” là`, `If “${describePath(path, paths)}” is`)}{' '}
          {isNumber(path) ? (
            <NumberInput value={Number(valueOf(path))} change={(next) => put(path, next ?? 0)} />
          ) : (
            <input
              type="date"
              value={stringOf(valueOf(path))}
              onChange={(event) => {
                if (event.target.value !== '') put(path, event.target.value);
              }}
            />
          )}
        </label>
      ))}
      {typeof preview === 'string' && <p className="soon">{preview}</p>}
      {typeof preview === 'object' && (
        <>
          <p>
            {preview.due !== null && (
              <>
                {t('Đến hạn', 'Due')} <strong>{formatDate(preview.due)}</strong>{' '}
              </>
            )}
            <small>{localise(preview.explanation)}</small>
          </p>
          {preview.reminders.length > 0 && (
            <ul>
              {preview.reminders.map((reminder, index) => (
                <li key={index}>
                  <time dateTime={reminder.on}>{formatDate(reminder.on)}</time> {t('nhắc', 'reminder to')}{' '}
                  {localise(reminder.to)}
                </li>
              ))}
            </ul>
          )}
        </>
      )}
    </div>
  );
}
