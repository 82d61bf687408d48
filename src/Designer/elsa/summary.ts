import type { Kinds } from '../model/kinds';
import { plural } from '../model/text';
import { t, localise } from '../words/locale';
import type { ConvertedStep } from './steps';

/** Steps that were converted in the same way. They share one line of the summary. */
interface StepGroup {
  readonly names: readonly string[];
  readonly kindName: string;
  /** What is left to decide, or else what differs from the file. */
  readonly open: string;
}
interface Part {
  readonly how: ConvertedStep['how'];
  readonly title: string;
  readonly groups: readonly StepGroup[];
}

const titles: readonly (readonly [ConvertedStep['how'], (count: number) => string])[] = [
  [
    'open',
    (count) => t(`${count} bước cần quyết định thêm`, `${plural(count, 'step needs', 'steps need')} a decision`),
  ],
  [
    'nearest',
    (count) => t(`${count} bước thay bằng loại gần nhất`, `${plural(count, 'step')} converted to the closest type`),
  ],
  [
    'idle',
    (count) =>
      t(`${count} bước chỉ máy tính làm; ở đây hồ sơ đi qua`, `${plural(count, 'technical step')} with no effect here`),
  ],
  ['same', (count) => t(`${count} bước giữ nguyên`, `${plural(count, 'step')} unchanged`)],
];

/** Sums up what became of the steps of a file. The open decisions come first. */
export const summaryOf = (convertedSteps: readonly ConvertedStep[], kinds: Kinds): readonly Part[] =>
  titles.flatMap(([how, title]) => {
    const steps = convertedSteps.filter((converted) => converted.how === how);
    const groups = new Map<string, StepGroup>();
    for (const converted of steps) {
      const kindName =
        how === 'same' || how === 'idle' ? '' : localise(kinds.get(converted.type)?.name ?? { vi: converted.type });
      const remark = how === 'nearest' ? converted.originalBehaviour : converted.open;
      const open = remark === undefined ? '' : localise(remark);
      const group = groups.get(`${kindName}|${open}`);
      groups.set(`${kindName}|${open}`, { kindName, open, names: [...(group?.names ?? []), converted.name] });
    }
    return steps.length === 0 ? [] : [{ how, title: title(steps.length), groups: [...groups.values()] }];
  });
