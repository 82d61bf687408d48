import { isLongText, isShortText, isSingleChoice } from '../model/fieldTypes';
import type { JsonObject } from '../model/json';
import { t } from '../words/locale';
import { ManyField, SelectField } from './fields';
import type { Edits } from './context';
import { at, useInspector } from './context';
import { RuleField } from './pickers';
import { fieldsOfType } from './suggestions';

const entryModes = [
  { id: 'criteria', label: { vi: 'Từng tiêu chí', en: 'Per criterion' } },
  { id: 'groups', label: { vi: 'Từng nhóm tiêu chí', en: 'Per group of criteria' } },
  { id: 'total', label: { vi: 'Một tổng điểm', en: 'Total only' } },
];

const columns = [
  { id: 'self', label: { vi: 'Tự chấm', en: 'Self-assessment' } },
  { id: 'user', label: { vi: 'Nơi sử dụng cán bộ', en: 'Place of work' } },
  { id: 'cell', label: { vi: 'Chi bộ', en: 'Cell' } },
  { id: 'decider', label: { vi: 'Cấp quyết định', en: 'Deciding level' } },
  { id: 'review', label: { vi: 'Xem xét lại', en: 'Review' } },
];

/** Edits how points are given, and which other fields depend on them. */
export function ScoresEditor({ edits }: { readonly edits: Edits<JsonObject> }) {
  const { fields, paths } = useInspector();
  const earlier = [...paths.values()]
    .filter((path) => path.type === 'scores' && path.path.includes('.'))
    .map((path) => ({ id: path.path, label: `${path.label} (${path.group})` }));
  return (
    <>
      <RuleField label={t('Tiêu chí', 'Criteria')} edits={at(edits, 'criteria')} kinds={['criteria']} />
      <div className="pair">
        <SelectField label={t('Nhập', 'Score entry')} edits={at(edits, 'by')} options={entryModes} />
        <SelectField label={t('Ai chấm', 'Scored by')} edits={at(edits, 'column')} options={columns} />
      </div>
      <ManyField
        label={t('Hiện bên cạnh điểm đã chấm', 'Earlier scores to show')}
        edits={at(edits, 'before')}
        options={earlier}
      />
      <RuleField label={t('Mức theo điểm', 'Grade bands')} edits={at(edits, 'bands')} kinds={['bands']} />
      <RuleField label={t('Điều kiện chặn', 'Grade restrictions')} edits={at(edits, 'gates')} kinds={['gates']} />
      <SelectField
        label={t('Mức đề nghị', 'Proposed grade')}
        help={t('Không vượt mức cao nhất được xếp', 'Cannot exceed the highest eligible grade')}
        edits={at(edits, 'grade')}
        options={fieldsOfType(fields, isSingleChoice)}
        empty={t('Không', 'None')}
      />
      <SelectField
        label={t('Lý do khi khác mức trước', 'Reason for a changed grade')}
        edits={at(edits, 'reason')}
        options={[...fieldsOfType(fields, isLongText), ...fieldsOfType(fields, isShortText)]}
        empty={t('Không đòi lý do', 'No reason required')}
      />
    </>
  );
}
