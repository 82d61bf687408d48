import { t, localise } from '../words/locale';
import { ManyField } from './fields';
import type { Edits } from './context';
import { useInspector } from './context';

const memberStates = [
  { id: 'official', label: { vi: 'Đảng viên chính thức', en: 'Full members' } },
  { id: 'probationary', label: { vi: 'Đảng viên dự bị', en: 'Probationary members' } },
  { id: 'expelled', label: { vi: 'Cả người đã bị khai trừ', en: 'Include expelled members' } },
];

/** Narrows what a chooser offers: organisations by their type, members by their state or post. */
export function OfferedKinds({ edits, of }: { readonly edits: Edits; readonly of: string }) {
  const { vocabulary } = useInspector();
  const kinds = of === 'member' ? [...memberStates, ...vocabulary.roles] : vocabulary.types;
  return (
    <ManyField
      label={t('Chỉ cho chọn', 'Limit choices to')}
      help={t('Không đánh dấu: tất cả.', 'Leave all unticked to allow any.')}
      edits={edits}
      options={kinds.map((kind) => ({ id: kind.id, label: localise(kind.label) }))}
    />
  );
}
