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
    <Section title={t('Ai được biết hồ sơ kín', 'Who may know a restricted case')} path={edits.path}>
      <p className="hint">
        {t('Người có việc trong hồ sơ thì được biết hồ sơ.', 'Whoever has work in a case may know it.')}
      </p>
      <CheckField
        label={t('Là công tác cán bộ', 'It is personnel work')}
        help={t(
          'Ban tổ chức giữ hồ sơ, thay cho ủy ban kiểm tra.',
          'The organisation board keeps the case, in place of the inspection commission.',
        )}
        edits={at(access, 'personnel')}
      />
      <TermsField
        label={t('Không bao giờ được biết', 'Never know it')}
        help={t('Những người được nêu ở các trường này.', 'The people whom these fields name.')}
        edits={at(access, 'never')}
        pathsOnly
      />
      <KeyedField
        label={t('Cũng được biết khi hồ sơ ở bước', 'Also know it while it waits at')}
        edits={at(access, 'knows')}
        keys={steps}
        addLabel={addLabel}
        initial={['']}
      >
        {(entry, name) => <TermsField label={name} edits={entry} pathsOnly />}
      </KeyedField>
      <KeyedField
        label={t('Người xử lý chỉ được xem một số bước', 'Handlers who read only some steps')}
        edits={at(access, 'sees')}
        keys={steps}
        addLabel={addLabel}
        initial={[]}
      >
        {(entry, name) => <StepField label={name} edits={entry} many />}
      </KeyedField>
      <RuleField
        label={t('Còn xem được sau khi kết thúc', 'Still readable after its end for')}
        edits={at(access, 'afterClose')}
        kinds={['duration']}
      />
    </Section>
  );
}
