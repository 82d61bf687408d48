import { useState } from 'react';
import type { JsonObject } from '../model/json';
import { objectOf, objectsOf, stringOf, stringsOf, valueAt, withValueAt } from '../model/json';
import { uniqueId, kebab } from '../model/text';
import { activityOf } from '../model/workflow';
import { describeCondition } from '../words/sentences';
import { t, localise } from '../words/locale';
import { ConditionField } from './ConditionEditor';
import { Field, TextPair } from './fields';
import type { Edits } from './context';
import { useInspector } from './context';
import { ListEditor } from './ListEditor';
import { caseLabelOf } from '../model/kinds';

/** Edits the cases of a switch. Their conditions are tested in this order. */
export function CasesEditor({ edits, name }: { readonly edits: Edits; readonly name: string }) {
  const { paths, vocabulary } = useInspector();
  const branchName = useBranchNames();
  const value = objectsOf(edits.value);
  const labels = new Set(value.map((switchCase) => stringOf(switchCase['label'])));
  return (
    <ListEditor
      value={value}
      change={(next, undoGroup) => edits.change(next, undoGroup)}
      path={edits.path}
      name={name}
      summary={(switchCase) => branchName(stringOf(switchCase['label']))}
      detail={(switchCase) => describeCondition(objectOf(switchCase['condition'])['value'], { paths, vocabulary })}
      initial={() => ({
        label: uniqueId('nhanh', labels),
        condition: { type: 'Condition', value: { field: '', op: 'is', value: '' } },
      })}
      addLabel={t('Thêm trường hợp', 'Add a condition')}
      empty={t(
        'Chưa có trường hợp nào; mọi hồ sơ đi lối “Còn lại”.',
        'No conditions yet. All cases take the “Otherwise” path.',
      )}
      body={(item, switchCase) => (
        <>
          <PortLabel
            id={stringOf(switchCase['label'])}
            taken={labels}
            rename={(id) => item.change({ ...switchCase, label: id })}
          />
          <ConditionField
            label={t('Đi lối này khi', 'Take this path when')}
            edits={{
              value: objectOf(switchCase['condition'])['value'],
              path: `${item.path}.condition`,
              change: (next, undoGroup) =>
                item.change({ ...switchCase, condition: { type: 'Condition', value: next ?? { all: [] } } }, undoGroup),
            }}
          />
        </>
      )}
    />
  );
}

/** The branches of a fork, which run at the same time. */
export function BranchesEditor({ edits, name }: { readonly edits: Edits; readonly name: string }) {
  const branchName = useBranchNames();
  const value = stringsOf(edits.value).map((id): JsonObject => ({ id }));
  const ids = new Set(value.map((branch) => stringOf(branch['id'])));
  return (
    <ListEditor
      value={value}
      change={(next) => edits.change(next.map((branch) => stringOf(branch['id'])))}
      path={edits.path}
      name={name}
      summary={(branch) => branchName(stringOf(branch['id']))}
      initial={() => ({ id: uniqueId('nhanh', ids) })}
      addLabel={t('Thêm nhánh', 'Add a branch')}
      body={(item, branch) => (
        <PortLabel id={stringOf(branch['id'])} taken={ids} rename={(id) => item.change({ id })} />
      )}
    />
  );
}

function useBranchNames(): (id: string) => string {
  const { workflow, step } = useInspector();
  const activity = activityOf(workflow, step ?? '');
  return (id) => (activity === undefined ? id : localise(caseLabelOf(activity, id)));
}

/** Edits the name of a port. Lines refer to its id, and the card shows its label. */
function PortLabel({
  id,
  taken,
  rename,
}: {
  readonly id: string;
  readonly taken: ReadonlySet<string>;
  readonly rename: (id: string) => void;
}) {
  const name = usePortName(id);
  const [typed, setTyped] = useState<string>();
  const isInvalid = typed !== undefined && (kebab(typed) === '' || (kebab(typed) !== id && taken.has(kebab(typed))));
  return (
    <>
      <TextPair label={t('Tên trên sơ đồ', 'Diagram label')} edits={name} />
      <Field
        label={t('Mã lối đi', 'Path ID')}
        path=""
        {...(isInvalid
          ? { help: t('Mã phải khác các lối khác và không trống.', 'The ID must be unique and cannot be empty.') }
          : {})}
      >
        {({ id: control }) => (
          <input
            id={control}
            type="text"
            className="mono"
            value={typed ?? id}
            aria-invalid={isInvalid || undefined}
            onChange={(event) => setTyped(event.target.value)}
            onBlur={() => {
              if (typed !== undefined && !isInvalid && kebab(typed) !== id) rename(kebab(typed));
              setTyped(undefined);
            }}
          />
        )}
      </Field>
    </>
  );
}

/** The labels of ports are stored in the step's metadata. */
function usePortName(id: string): Edits<JsonObject> {
  const { workflow, step = '', changeStep } = useInspector();
  const path = ['metadata', 'ports', id];
  return {
    value: objectOf(valueAt(activityOf(workflow, step) ?? {}, path)),
    path: path.join('.'),
    change: (name) => changeStep((before) => withValueAt(before, path, name), `ports.${id}`),
  };
}
