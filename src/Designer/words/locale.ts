import type { Language, Text } from '../model/text';
import { inLanguage, plural } from '../model/text';

/** The portal sets the language of the page. Vietnamese is the default. */
export const language: Language = document.documentElement.lang === 'en' ? 'en' : 'vi';
export const t = (vi: string, en: string): string => (language === 'en' ? en : vi);
export const localise = (text: Text): string => inLanguage(text, language);

/** The office's time is UTC+7 all year, wherever the browser is. */
const OfficeOffset = 7 * 60 * 60 * 1000;
const inOffice = (at: Date): string => new Date(at.getTime() + OfficeOffset).toISOString();

/** 05/01/2026 */
export const formatDate = (iso: string): string => {
  const [year, month, date] = iso.slice(0, 10).split('-');
  return year && month && date ? `${date}/${month}/${year}` : iso;
};
/** 14:05 */
export const formatTime = (at: Date): string => inOffice(at).slice(11, 16);
/** 05/01/2026 14:05 */
export const formatDateTime = (iso: string): string => {
  const at = new Date(iso);
  return Number.isNaN(at.getTime()) ? iso : `${formatDate(inOffice(at))} ${formatTime(at)}`;
};
export const formatNumber = (value: number): string => value.toLocaleString(language === 'en' ? 'en-GB' : 'vi-VN');

/** A count with its noun, in the language of the page. */
export const formatCount = (count: number, vi: string, singular: string, several?: string): string =>
  t(`${formatNumber(count)} ${vi}`, plural(count, singular, several));
