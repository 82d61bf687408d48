import type { Text } from '../model/text';
import { plural, text } from '../model/text';

/** A length of time, in seconds and in words. */
interface Duration {
  readonly seconds: number;
  readonly words: Text;
}

export const Day = 86_400;

/** .NET's "7.00:00:00", "01:30:00", or ISO 8601's "P7D", "PT5M". */
export function parseDuration(written: string): Duration | undefined {
  const net = /^(?:(\d+)\.)?(\d{1,2}):(\d{2})(?::(\d{2})(?:\.\d+)?)?$/.exec(written);
  const iso = /^P(?:(\d+)W)?(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:(\d+)(?:\.\d+)?S)?)?$/.exec(written);
  const number = (part: string | undefined): number => Number(part ?? 0);
  if (net !== null)
    return durationOf(number(net[1]) * Day + number(net[2]) * 3_600 + number(net[3]) * 60 + number(net[4]));
  if (iso === null || written.length < 3) return undefined;
  return durationOf(
    number(iso[1]) * 7 * Day + number(iso[2]) * Day + number(iso[3]) * 3_600 + number(iso[4]) * 60 + number(iso[5]),
  );
}

/** Rounds up to whole days. Less than one day gives 0. */
export const daysOf = ({ seconds }: Duration): number => (seconds < Day ? 0 : Math.ceil(seconds / Day));

function durationOf(seconds: number): Duration {
  const parts = (
    [
      [Day, 'ngày', 'day'],
      [3_600, 'giờ', 'hour'],
      [60, 'phút', 'minute'],
      [1, 'giây', 'second'],
    ] as const
  ).flatMap(([size, vi, en], index, all) => {
    const count = Math.floor((index === 0 ? seconds : seconds % (all[index - 1]?.[0] ?? 1)) / size);
    return count === 0 ? [] : [text(`${count} ${vi}`, plural(count, en))];
  });
  return {
    seconds,
    words:
      parts.length === 0
        ? text('0 giây', '0 seconds')
        : text(parts.map((part) => part.vi).join(' '), parts.map((part) => part.en ?? '').join(' ')),
  };
}
