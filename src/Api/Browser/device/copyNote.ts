// A copy may be days old. It says so, and its "today" moves to the day on which it is used.
import { expandParents } from '../forms/entries';
import { element, formatTime, isCopy, main, translate } from '../page';
import { DEVICE_PAGE } from '../worker/cache';
import { copiedAt } from './copies';

const DAY_MILLISECONDS = 24 * 3600 * 1000;

export function showCopyNote(): void {
  const fetchedAt = copiedAt(location.pathname);
  if (!isCopy || fetchedAt === undefined || location.pathname === DEVICE_PAGE) return;
  const time = formatTime(fetchedAt);
  const text = translate(`Bản mang theo, tải lúc ${time}. `, `Offline copy, downloaded ${time}. `);
  const link = element('a', { href: DEVICE_PAGE }, translate('Việc mang theo', 'Offline work'));
  main.prepend(element('p', { className: 'note paused copy-note' }, text, link));
}

const formatDay = (at: number): string => new Date(at).toLocaleDateString('en-GB', { timeZone: 'UTC' });

/** @param isUntouched nobody has typed into the form, so its day is only the server's proposal */
export function updateDates(form: HTMLFormElement, isUntouched: boolean): void {
  // The server's local time is read as UTC. The device adds only the time that has passed, as its clock may be wrong.
  const then = Date.parse(`${main.dataset['copy']}Z`);
  const now = then + Date.now() - (copiedAt(location.pathname) ?? Date.now());
  if (formatDay(now) === formatDay(then)) return;

  const moved = new Map([0, DAY_MILLISECONDS].map((ago) => [formatDay(then - ago), formatDay(now - ago)]));
  for (const button of form.querySelectorAll<HTMLElement>('[data-day]')) {
    const day = button.dataset['day'] ?? '';
    button.dataset['day'] = moved.get(day) ?? day;
  }

  const field = form.querySelector<HTMLElement>('[data-permit]')?.dataset['eventDate'];
  for (const box of form.querySelectorAll<HTMLInputElement>(`input[name$=".${field}"]`)) {
    if (isUntouched && box.value === formatDay(then)) box.value = formatDay(now);
    const advice = translate(
      `Kiểm tra lại ngày. Hôm nay là ${formatDay(now)}.`,
      `Check the date. Today is ${formatDay(now)}.`,
    );
    box.closest('.field')?.append(element('small', { className: 'line' }, element('strong', {}, advice)));
    expandParents(box);
  }
}
