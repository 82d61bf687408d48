import { useEffect, useState } from 'react';
import type { Reckoned } from '../api/designer';
import { reckonDeadline } from '../api/designer';
import { ApiFailure } from '../api/http';
import { whenStill } from '../editor/still';
import { fieldType } from '../model/fieldTypes';
import type { Json, JsonObject } from '../model/json';
import { isList, isObject, stringOf } from '../model/json';
import { pathWords } from '../words/paths';
import { day, t, words } from '../words/say';
import { useFrame } from './frame';

/** The properties that decide the due day. If the deadline counts from one date of the case, the example date replaces it. */
const asked = ({ rule, due, lasts, from, ladder, remind, schedule, statutory }: JsonObject): JsonObject => ({
  ...(stringOf(rule) === '' ? {} : { rule }),
  ...(due === undefined || due === null ? {} : { due }),
  ...(lasts === undefined ? {} : { lasts }),
  ...(isObject(from) ? { from } : {}),
  ...(remind === undefined ? (stringOf(ladder) === '' ? {} : { ladder }) : { remind }),
  ...(schedule === undefined ? {} : { schedule }),
  statutory: statutory === true,
});

/** Whether a field, a rule or an amount is still to be chosen. The host would only refuse to count. */
function hasGap(value: Json | undefined): boolean {
  if (isList(value)) return value.some(hasGap);
  if (!isObject(value)) return value === '';
  return ('unit' in value && value['amount'] === undefined) || Object.values(value).some(hasGap);
}

/** Shows the dates of a deadline for example days that the user chooses. This also works for a formula. */
export function RealDates({ deadline }: { readonly deadline: JsonObject }) {
  const { vocabulary, paths } = useFrame();
  const [start, setStart] = useState(vocabulary.today);
  const [given, setGiven] = useState<Readonly<Record<string, Json>>>({});
  const [reckoned, setReckoned] = useState<Reckoned | string>();
  const drawn = asked(deadline);
  const length = drawn['rule'] ?? drawn['due'] ?? drawn['lasts'];
  const hasLength = length !== undefined && !hasGap(length);
  const asks = typeof reckoned === 'object' ? reckoned.asks : [];
  const isNumber = (path: string): boolean => fieldType(paths.get(path)?.type).value === 'number';
  const valueOf = (path: string): Json => given[path] ?? (isNumber(path) ? 1 : start);
  const request = JSON.stringify({
    ...drawn,
    start,
    given: Object.fromEntries(asks.map((path) => [path, valueOf(path)])),
  });
  useEffect(() => {
    if (!hasLength) return;
    let gone = false;
    const show = (answer: Reckoned | string) =>
      whenStill(() => {
        if (!gone) setReckoned(answer);
      });
    const timer = setTimeout(() => {
      reckonDeadline(request).then(show, (fault: unknown) =>
        show(
          fault instanceof ApiFailure && fault.sentences[0] !== undefined
            ? fault.sentences[0]
            : t('Chưa tính được ngày. Sẽ thử lại khi có thay đổi.', 'The dates could not be counted.'),
        ),
      );
    }, 250);
    return () => {
      gone = true;
      clearTimeout(timer);
    };
  }, [request, hasLength]);
  if (!hasLength)
    return (
      <p className="hint">
        {t(
          'Nhập thời gian hoặc chọn quy định để xem ngày cụ thể.',
          'Type a length or choose a rule to see real dates.',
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
          {t(`Nếu “${pathWords(path, paths)}” là`, `If “${pathWords(path, paths)}” is`)}{' '}
          {isNumber(path) ? (
            <input
              type="number"
              value={Number(valueOf(path))}
              onChange={(event) => {
                if (!Number.isNaN(event.target.valueAsNumber)) put(path, event.target.valueAsNumber);
              }}
            />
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
      {typeof reckoned === 'string' && <p className="soon">{reckoned}</p>}
      {typeof reckoned === 'object' && (
        <>
          <p>
            {reckoned.due !== null && (
              <>
                {t('Đến hạn', 'Due')} <strong>{day(reckoned.due)}</strong>{' '}
              </>
            )}
            <small>{words(reckoned.explanation)}</small>
          </p>
          {reckoned.reminders.length > 0 && (
            <ul>
              {reckoned.reminders.map((reminder, index) => (
                <li key={index}>
                  <time dateTime={reminder.on}>{day(reminder.on)}</time> {t('nhắc', 'reminds')} {words(reminder.to)}
                </li>
              ))}
            </ul>
          )}
        </>
      )}
    </div>
  );
}
