import { stringOf } from '../model/json';
import { localise, t } from '../words/locale';
import { ConditionField } from './ConditionEditor';
import type { Edits } from './context';
import { asList, at, useInspector } from './context';
import { SelectField } from './fields';
import { ListEditor } from './ListEditor';
import { PathField } from './pickers';
import { PrefillEditor } from './PrefillEditor';
import { TermField } from './TermEditor';
import { InRow } from './Within';

/** Cases of other procedures that an outcome or an interrupt opens. */
export function FollowUpCasesEditor({ edits }: { readonly edits: Edits }) {
  const { vocabulary } = useInspector();
  const name = t('Mở thêm hồ sơ', 'Cases to open');
  const published = vocabulary.published ?? [];
  const procedureName = (id: string): string => {
    const procedure = published.find((candidate) => candidate.id === id);
    return procedure === undefined ? id : localise(procedure.label);
  };
  return (
    <div className="f" role="group" aria-label={name}>
      <span className="label">{name}</span>
      <ListEditor
        {...asList(edits)}
        name={name}
        summary={(followUp) => procedureName(stringOf(followUp['procedure']))}
        initial={() => ({ procedure: '' })}
        addLabel={t('Thêm quy trình', 'Add a procedure')}
        empty={t('Không mở hồ sơ nào khác.', 'No other case is opened.')}
        body={(item, followUp) => (
          <InRow of={stringOf(followUp['each'])}>
            <SelectField label={t('Quy trình', 'Procedure')} edits={at(item, 'procedure')} options={published} />
            <PathField
              label={t('Cho từng dòng của', 'For each row of')}
              help={t('Để trống: một hồ sơ.', 'Leave empty to open one case.')}
              edits={at(item, 'each')}
              wants={(type) => type === 'repeat'}
            />
            <ConditionField label={t('Chỉ khi', 'Only when')} edits={at(item, 'when')} />
            <TermField
              label={t('Về đảng viên, tổ chức', 'Subject (member or organisation)')}
              help={t('Để trống: như hồ sơ này.', 'Leave empty to use the subject of this case.')}
              edits={at(item, 'of')}
            />
            <PrefillEditor label={t('Điền sẵn', 'Prefilled values')} edits={at(item, 'data')} />
          </InRow>
        )}
      />
    </div>
  );
}
