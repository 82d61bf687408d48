import { useState } from 'react';
import { Icon } from '../icons/Icon';
import { stringOf } from '../model/json';
import { t } from '../words/locale';
import { useInspector } from './context';
import type { Control } from './fields';
import { TextField } from './fields';
import { RuleField } from './pickers';

/** Edits a legal basis, which is either a rule or a sentence. */
export function BasisField({ edits, label, help }: Control) {
  const { vocabulary } = useInspector();
  const value = stringOf(edits.value);
  const isRule = vocabulary.rules.some((rule) => rule.id === value);
  const [asRule, setAsRule] = useState(isRule);
  return (
    <>
      {asRule ? (
        <RuleField label={label} help={help} edits={edits} />
      ) : (
        <TextField label={label} help={help} edits={edits} />
      )}
      <button type="button" className="pick small" onClick={() => setAsRule(!asRule)}>
        <Icon name="scale" size={14} />
        {asRule ? t('Viết thành câu', 'Enter text') : t('Chọn từ các quy định', 'Choose a rule')}
      </button>
    </>
  );
}
