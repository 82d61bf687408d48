import type { Vocabulary } from '../../api/vocabulary';
import { inForce } from '../../api/vocabulary';
import type { JsonObject } from '../../model/json';
import { listOf, objectOf, objectsOf, stringOf, stringsOf } from '../../model/json';
import { labelFor, describeDuration, ruleOf } from '../../words/describe';
import type { Paths } from '../../words/paths';
import { describePath } from '../../words/paths';
import { t } from '../../words/locale';

export type Rows = readonly JsonObject[];

export const usualRecipients: Readonly<Record<string, string>> = {
  handler: t('Người xử lý', 'Assignee'),
  head: t('Người đứng đầu đơn vị xử lý (bí thư)', 'Head of the unit'),
};

export const hasOwnRows = (deadline: JsonObject): boolean => Boolean(deadline['schedule'] ?? deadline['remind']);

/** The rows of a deadline or a span: its own, or those of its preset. */
export function rowsOf({ schedule, remind, ladder }: JsonObject, vocabulary: Vocabulary): Rows {
  if (schedule) return objectsOf(schedule);
  if (remind) {
    const days = new Set(listOf(remind).map(Number));
    return [...days].sort((a, b) => a - b).map((offset) => ({ offset, to: ['handler'] }));
  }
  const preset = ruleOf(vocabulary, stringOf(ladder));
  const presetRows = preset && inForce(preset, vocabulary.today)?.rungs;
  return (presetRows ?? []).map(({ repeat, ...row }) => (repeat ? { ...row, repeat } : row));
}

export function withoutReminders(deadline: JsonObject): JsonObject {
  const { ladder: _ladder, remind: _remind, schedule: _schedule, ...others } = deadline;
  return others;
}

export const offsetOf = (row: JsonObject): number => Number(row['offset'] ?? 0);
export const unitOf = (row: JsonObject): string => stringOf(row['unit']) || 'working-days';
export const recipientsOf = ({ to }: JsonObject): readonly string[] => (typeof to === 'string' ? [to] : stringsOf(to));

export function noteOf({ note }: JsonObject): { readonly vi: string; readonly en: string } {
  const { vi, en } = objectOf(note);
  return { vi: stringOf(vi ?? note), en: stringOf(en) };
}

/** Only for sorting. The host counts the real days. */
const daysPerUnit: Readonly<Record<string, number>> = { 'working-days': 7 / 5, months: 30, years: 365 };
const roughDays = (row: JsonObject): number => offsetOf(row) * (daysPerUnit[unitOf(row)] ?? 1);

/** The rows from the earliest to the latest, each with its index in the file. */
export const inTimeOrder = (rows: Rows) => [...rows.entries()].sort(([, a], [, b]) => roughDays(a) - roughDays(b));

export function describeTiming(row: JsonObject): string {
  const day = row['onDay'];
  if (typeof day === 'number') return t(`Ngày ${day} của tháng, sau hạn`, `On day ${day} of the month, when overdue`);
  if (row['offset'] === undefined) return t('Chưa nhập số ngày', 'Timing not set');
  const offset = offsetOf(row);
  if (offset === 0) return t('Đúng ngày đến hạn', 'On the due date');
  const distance = describeDuration({ amount: Math.abs(offset), unit: unitOf(row) });
  return offset < 0 ? t(`Trước hạn ${distance}`, `${distance} before`) : t(`Quá hạn ${distance}`, `${distance} after`);
}

export function describeRecipient(to: string, { roles, places }: Vocabulary, paths: Paths): string {
  const [role = '', place] = to.split('@');
  if (place !== undefined) return `${labelFor(roles, role) || '…'} (${describePath(labelFor(places, place), paths)})`;
  return usualRecipients[to] ?? (to.includes('.') ? describePath(to, paths) : labelFor(roles, to));
}
