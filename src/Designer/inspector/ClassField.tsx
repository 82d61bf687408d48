import type { Json } from '../model/json';
import { isObject, stringOf } from '../model/json';
import type { Option } from '../model/kinds';
import { procedureOf } from '../model/workflow';
import { t } from '../words/locale';
import { useInspector } from './context';
import type { Control } from './fields';
import { SelectField } from './fields';
import { StepField } from './pickers';

/** Edits the confidentiality of a step or a procedure: permanent, or until a step is done (`{is, until, then}`). */
export function ClassField({ label, help, edits, options }: Control & { readonly options: readonly Option[] }) {
  const { workflow, step } = useInspector();
  const caseClass = step === undefined ? '' : stringOf(procedureOf(workflow)['class']);
  const temporary = isObject(edits.value) ? edits.value : undefined;
  const currentClass = temporary === undefined ? edits.value : temporary['is'];
  const setClass = (next: Json | undefined, until: Json | undefined) => {
    edits.change(
      next === undefined || until === undefined
        ? next
        : { is: next, until, then: temporary?.['then'] ?? (caseClass || 'B') },
    );
  };
  return (
    <>
      <SelectField
        label={label}
        help={help}
        edits={{ ...edits, value: currentClass, change: (next) => setClass(next, temporary?.['until']) }}
        options={options}
        empty={step === undefined ? undefined : t('Như hồ sơ', 'Same as the case')}
      />
      {(step === undefined ? currentClass === 'C' || temporary !== undefined : stringOf(currentClass) !== '') && (
        <StepField
          label={t('Chỉ giữ kín đến khi xong bước', 'Only until this step is done')}
          help={t('Để trống: giữ kín mãi', 'Leave empty for no time limit.')}
          edits={{
            path: `${edits.path}.until`,
            value: temporary?.['until'],
            change: (until) => setClass(currentClass, until),
          }}
          outcomes
          itself
        />
      )}
    </>
  );
}
