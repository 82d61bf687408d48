import type { Language, Text } from '../model/text';
import { say } from '../model/text';

/** The portal sets the language of the page. Vietnamese is the default. */
export const language: Language = document.documentElement.lang === 'en' ? 'en' : 'vi';
export const t = (vi: string, en: string): string => (language === 'en' ? en : vi);
export const words = (text: Text): string => say(text, language);

/** The office's time is UTC+7 all year, wherever the browser is. */
const OfficeOffset = 7 * 60 * 60 * 1000;
const inOffice = (at: Date): string => new Date(at.getTime() + OfficeOffset).toISOString();

/** 05/01/2026 */
export const day = (iso: string): string => {
  const [year, month, date] = iso.slice(0, 10).split('-');
  return year && month && date ? `${date}/${month}/${year}` : iso;
};
/** 14:05 */
export const clock = (at: Date): string => inOffice(at).slice(11, 16);
/** 05/01/2026 14:05 */
export const moment = (iso: string): string => {
  const at = new Date(iso);
  return Number.isNaN(at.getTime()) ? iso : `${day(inOffice(at))} ${clock(at)}`;
};
export const number = (value: number): string => value.toLocaleString(language === 'en' ? 'en-GB' : 'vi-VN');
