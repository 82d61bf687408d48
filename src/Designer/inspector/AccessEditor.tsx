import { activitiesOf, labelOf } from '../model/workflow';
import { t } from '../words/locale';
import { CheckField } from './fields';
import type { Edits } from './context';
import { asObject, at, useInspector } from './context';
import { KeyedField } from './KeyedField';
import { RuleField, StepField } from './pickers';
import { Section } from './Section';
import { TermsField } from './TermsField';

/** Edits who has access to a restricted case, apart from its assignees. */
export function AccessEditor({ edits }: { readonly edits: Edits }) {
  const { workflow, kinds } = useInspector();
  const access = asObject(edits);
  const steps = activitiesOf(workflow)
    .filter((step) => kinds.get(step.type)?.isHuman === true)
    .map((step) => ({ id: step.id, label: labelOf(step) }));
  const addLabel = t('Chọn bước', 'Choose a step');
  return (
    <Section title={t('Ai được biết hồ sơ kín', 'Access to restricted cases')} path={edits.path}>
      <p className="hint">
        {t('Người có việc trong hồ sơ thì được biết hồ sơ.', 'Anyone with a task in a case has access to it.')}
      </p>
      <CheckField
        label={t('Là công tác cán bộ', 'Personnel matter')}
        help={t(
          'Ban tổ chức giữ hồ sơ, thay cho ủy ban kiểm tra.',
          'The organisation board manages the case instead of the inspection commission.',
        )}
        edits={at(access, 'personnel')}
      />
      <TermsField
        label={t('Không bao giờ được biết', 'Always deny access to')}
        help={t('Những người được nêu ở các trường này.', 'The people named in these fields.')}
        edits={at(access, 'never')}
        pathsOnly
      />
      <KeyedField
        label={t('Cũng được biết khi hồ sơ ở bước', 'Extra access during a step')}
        edits={at(access, 'knows')}
        keys={steps}
        addLabel={addLabel}
        initial={['']}
      >
        {(entry, name) => <TermsField label={name} edits={entry} pathsOnly />}
      </KeyedField>
      <KeyedField
        label={t('Người xử lý chỉ được xem một số bước', 'Assignees limited to certain steps')}
        edits={at(access, 'sees')}
        keys={steps}
        addLabel={addLabel}
        initial={[]}
      >
        {(entry, name) => <StepField label={name} edits={entry} many />}
      </KeyedField>
      <RuleField
        label={t('Còn xem được sau khi kết thúc', 'Access period after closing')}
        edits={at(access, 'afterClose')}
        kinds={['duration']}
      />
    </Section>
  );
}
