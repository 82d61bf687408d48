import { useState } from 'react';
import type { JsonObject } from '../model/json';
import { objectOf, objectsOf, stringOf, stringsOf, valueAt, withValueAt } from '../model/json';
import { free, kebab } from '../model/text';
import { activityOf } from '../model/workflow';
import { conditionWords } from '../words/sentences';
import { t, words } from '../words/say';
import { ConditionField } from './ConditionEditor';
import { Field, TextPair } from './fields';
import type { Edits } from './frame';
import { useFrame } from './frame';
import { ListEditor } from './ListEditor';
import { caseLabelOf } from '../model/kinds';

/** Edits the cases of a switch. Their conditions are tested in this order. */
export function CasesEditor({ edits, name }: { readonly edits: Edits; readonly name: string }) {
  const { paths, vocabulary } = useFrame();
  const wayName = useWayNames();
  const value = objectsOf(edits.value);
  const labels = new Set(value.map((each) => stringOf(each['label'])));
  return (
    <ListEditor
      value={value}
      change={(next, burst) => edits.change(next, burst)}
      path={edits.path}
      name={name}
      summary={(each) => wayName(stringOf(each['label']))}
      detail={(each) => conditionWords(objectOf(each['condition'])['value'], { paths, vocabulary })}
      fresh={() => ({
        label: free('nhanh', labels),
        condition: { type: 'Condition', value: { field: '', op: 'is', value: '' } },
      })}
      addLabel={t('Thêm trường hợp', 'Add a case')}
      empty={t('Chưa có trường hợp nào; mọi hồ sơ đi lối “Còn lại”.', 'No cases yet; everything goes “Otherwise”.')}
      body={(item, each) => (
        <>
          <PortLabel id={stringOf(each['label'])} taken={labels} rename={(id) => item.change({ ...each, label: id })} />
          <ConditionField
            label={t('Đi lối này khi', 'Taken when')}
            edits={{
              value: objectOf(each['condition'])['value'],
              path: `${item.path}.condition`,
              change: (next, burst) =>
                item.change({ ...each, condition: { type: 'Condition', value: next ?? { all: [] } } }, burst),
            }}
          />
        </>
      )}
    />
  );
}

/** The branches of a fork, which run at the same time. */
export function BranchesEditor({ edits, name }: { readonly edits: Edits; readonly name: string }) {
  const wayName = useWayNames();
  const value = stringsOf(edits.value).map((id): JsonObject => ({ id }));
  const ids = new Set(value.map((each) => stringOf(each['id'])));
  return (
    <ListEditor
      value={value}
      change={(next) => edits.change(next.map((each) => stringOf(each['id'])))}
      path={edits.path}
      name={name}
      summary={(each) => wayName(stringOf(each['id']))}
      fresh={() => ({ id: free('nhanh', ids) })}
      addLabel={t('Thêm nhánh', 'Add a branch')}
      body={(item, each) => <PortLabel id={stringOf(each['id'])} taken={ids} rename={(id) => item.change({ id })} />}
    />
  );
}

function useWayNames(): (id: string) => string {
  const { workflow, step } = useFrame();
  const activity = activityOf(workflow, step ?? '');
  return (id) => (activity === undefined ? id : words(caseLabelOf(activity, id)));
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
  const wrong = typed !== undefined && (kebab(typed) === '' || (kebab(typed) !== id && taken.has(kebab(typed))));
  return (
    <>
      <TextPair label={t('Tên trên sơ đồ', 'Words on the flowchart')} edits={name} />
      <Field
        label={t('Mã lối đi', 'Id of the way')}
        path=""
        {...(wrong
          ? { help: t('Mã phải khác các lối khác và không trống.', 'It must differ from the others and not be empty.') }
          : {})}
      >
        {({ id: control }) => (
          <input
            id={control}
            type="text"
            className="mono"
            value={typed ?? id}
            aria-invalid={wrong || undefined}
            onChange={(event) => setTyped(event.target.value)}
            onBlur={() => {
              if (typed !== undefined && !wrong && kebab(typed) !== id) rename(kebab(typed));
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
  const { workflow, step = '', changeStep } = useFrame();
  const path = ['metadata', 'ports', id];
  return {
    value: objectOf(valueAt(activityOf(workflow, step) ?? {}, path)),
    path: path.join('.'),
    change: (name) => changeStep((before) => withValueAt(before, path, name), `ports.${id}`),
  };
}
