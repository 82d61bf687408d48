import type { Kinds } from '../model/kinds';
import { t, words } from '../words/say';
import type { Became } from './steps';

/** Steps that were converted in the same way. They share one line of the summary. */
interface Lot {
  readonly names: readonly string[];
  readonly now: string;
  /** What is left to decide, or else what differs from the file. */
  readonly open: string;
}
interface Part {
  readonly how: Became['how'];
  readonly title: string;
  readonly lots: readonly Lot[];
}

const titles: readonly (readonly [Became['how'], (count: number) => string])[] = [
  ['open', (count) => t(`${count} bước cần quyết định thêm`, `${count} steps need a decision`)],
  ['nearest', (count) => t(`${count} bước thay bằng loại gần nhất`, `${count} steps became the nearest kind`)],
  [
    'idle',
    (count) =>
      t(
        `${count} bước chỉ máy tính làm; ở đây hồ sơ đi qua`,
        `${count} steps were a machine's own; here cases pass by`,
      ),
  ],
  ['same', (count) => t(`${count} bước giữ nguyên`, `${count} steps stay as they are`)],
];

/** Sums up what became of the steps of a file. The open decisions come first. */
export const summaryOf = (became: readonly Became[], kinds: Kinds): readonly Part[] =>
  titles.flatMap(([how, title]) => {
    const own = became.filter((each) => each.how === how);
    const lots = new Map<string, Lot>();
    for (const each of own) {
      const now = how === 'same' || how === 'idle' ? '' : words(kinds.get(each.type)?.name ?? { vi: each.type });
      const remark = how === 'nearest' ? each.did : each.open;
      const open = remark === undefined ? '' : words(remark);
      const lot = lots.get(`${now}|${open}`);
      lots.set(`${now}|${open}`, { now, open, names: [...(lot?.names ?? []), each.name] });
    }
    return own.length === 0 ? [] : [{ how, title: title(own.length), lots: [...lots.values()] }];
  });
