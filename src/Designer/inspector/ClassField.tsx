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
  const ofCase = step === undefined ? '' : stringOf(procedureOf(workflow)['class']);
  const changes = isObject(edits.value) ? edits.value : undefined;
  const is = changes === undefined ? edits.value : changes['is'];
  const put = (next: Json | undefined, until: Json | undefined) => {
    edits.change(
      next === undefined || until === undefined
        ? next
        : { is: next, until, then: changes?.['then'] ?? (ofCase || 'B') },
    );
  };
  return (
    <>
      <SelectField
        label={label}
        help={help}
        edits={{ ...edits, value: is, change: (next) => put(next, changes?.['until']) }}
        options={options}
        empty={step === undefined ? undefined : t('Như hồ sơ', 'Same as the case')}
      />
      {(step === undefined ? is === 'C' || changes !== undefined : stringOf(is) !== '') && (
        <StepField
          label={t('Chỉ giữ kín đến khi xong bước', 'Only until this step is done')}
          help={t('Để trống: giữ kín mãi', 'Leave empty for no time limit.')}
          edits={{ path: `${edits.path}.until`, value: changes?.['until'], change: (until) => put(is, until) }}
          outcomes
          itself
        />
      )}
    </>
  );
}
