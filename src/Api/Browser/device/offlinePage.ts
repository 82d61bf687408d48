// Adapts the offline copy of a page, which may be days old: shows its age, and moves its default dates to today.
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

const formatDate = (at: number): string => new Date(at).toLocaleDateString('en-GB', { timeZone: 'UTC' });

/** @param isUntouched nobody has typed into the form, so its date is only the default */
export function updateDates(form: HTMLFormElement, isUntouched: boolean): void {
  // data-copy is the server's local time of the download, read here as UTC.
  // The device adds only the time that has passed, as its clock may be wrong.
  const copiedOn = Date.parse(`${main.dataset['copy']}Z`);
  const now = copiedOn + Date.now() - (copiedAt(location.pathname) ?? Date.now());
  if (formatDate(now) === formatDate(copiedOn)) return;

  const moved = new Map([0, DAY_MILLISECONDS].map((ago) => [formatDate(copiedOn - ago), formatDate(now - ago)]));
  for (const button of form.querySelectorAll<HTMLElement>('[data-day]')) {
    const day = button.dataset['day'] ?? '';
    button.dataset['day'] = moved.get(day) ?? day;
  }

  // The element that permits storing the form also has the name of the event date's field.
  const dateField = form.querySelector<HTMLElement>('[data-permit]')?.dataset['eventDate'];
  for (const box of form.querySelectorAll<HTMLInputElement>(`input[name$=".${dateField}"]`)) {
    if (isUntouched && box.value === formatDate(copiedOn)) box.value = formatDate(now);
    const advice = translate(
      `Kiểm tra lại ngày. Hôm nay là ${formatDate(now)}.`,
      `Check the date. Today is ${formatDate(now)}.`,
    );
    box.closest('.field')?.append(element('small', { className: 'line' }, element('strong', {}, advice)));
    expandParents(box);
  }
}
