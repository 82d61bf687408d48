import type { ReactNode } from 'react';
import type { Json, JsonObject } from '../model/json';
import { objectsOf, stringOf } from '../model/json';
import type { Input } from '../model/kinds';
import { textOf, uniqueId } from '../model/text';
import { helpOf, labelFor } from '../words/describe';
import { localise, t } from '../words/locale';
import type { Edits } from './context';
import { asList, asObject, at, useInspector } from './context';
import { withDerivedId } from './derivedId';
import { TextField, TextPair } from './fields';
import { ListEditor } from './ListEditor';

/** Renders the editor of one property. The properties of an object use the same editors as the inputs of a step. */
type RenderInput = (input: Input, edits: Edits) => ReactNode;

interface ObjectProps {
  readonly edits: Edits;
  readonly input: Input;
  readonly renderInput: RenderInput;
}

/** These editors show no label, because their section shows it. */
const unlabelledEditors: ReadonlySet<Input['editor']> = new Set([
  'who',
  'form',
  'dossier',
  'outcomes',
  'checks',
  'reminders',
  'effects',
  'cases',
  'branches',
  'list',
  'object',
]);

/** Edits one property of an object. A nested list or object needs a label here, because a row has no sections. */
function Part({
  field,
  edits,
  renderInput,
}: {
  readonly field: Input;
  readonly edits: Edits;
  readonly renderInput: RenderInput;
}) {
  if (!unlabelledEditors.has(field.editor)) return <div>{renderInput(field, edits)}</div>;
  const help = field.editor === 'list' || field.editor === 'object' ? '' : helpOf(field);
  return (
    <div className="f" role="group" aria-label={localise(field.label)}>
      <span className="label">{localise(field.label)}</span>
      {help !== '' && <small className="help">{help}</small>}
      {renderInput(field, edits)}
    </div>
  );
}

/** Edits an object whose properties the kind describes. An empty object is removed. */
export function ObjectEditor({ edits, input, renderInput }: ObjectProps) {
  const innerEdits = asObject(edits);
  return (
    <>
      {input.fields.map((field) => (
        <Part key={field.property} field={field} edits={at(innerEdits, field.property)} renderInput={renderInput} />
      ))}
    </>
  );
}

/** Edits a list of such objects. The id of a named item follows its name until something refers to it. */
export function ObjectsEditor({ edits, input, name, renderInput }: ObjectProps & { readonly name: string }) {
  const { workflow, vocabulary } = useInspector();
  const value = objectsOf(edits.value);
  const taken = (item?: JsonObject): ReadonlySet<string> =>
    new Set(value.filter((sibling) => sibling !== item).map((sibling) => stringOf(sibling['id'])));
  const named = (item: Edits<JsonObject>, before: JsonObject): Edits<JsonObject> =>
    withDerivedId(item, { workflow, placeholder: 'muc', taken: taken(before) });
  return (
    <ListEditor
      {...asList(edits)}
      name={name}
      summary={(item) =>
        input.isNamed || 'vi' in item
          ? localise(textOf(item))
          : labelFor(vocabulary.published ?? [], firstTextOf(item, input))
      }
      initial={() => (input.isNamed ? { id: uniqueId('muc', taken()), vi: '' } : {})}
      addLabel={t('Thêm dòng', 'Add a row')}
      empty={helpOf(input) || t('Chưa có dòng nào.', 'No rows yet.')}
      body={(item, before) => (
        <>
          {input.isNamed && <TextPair label={t('Tên', 'Label')} edits={named(item, before)} />}
          {input.fields.map((field) => (
            <Part key={field.property} field={field} edits={at(item, field.property)} renderInput={renderInput} />
          ))}
          {input.isNamed && (
            <TextField
              label={t('Mã', 'ID')}
              edits={at(item, 'id')}
              mono
              {...(taken(before).has(stringOf(before['id']))
                ? { help: t('Mã này đã có ở dòng khác.', 'Another row already uses this ID.') }
                : {})}
            />
          )}
        </>
      )}
    />
  );
}

/** A row without a name is labelled with the first text in it. */
const firstTextOf = (item: JsonObject, input: Input): string =>
  input.fields.map((field) => plain(item[field.property])).find((text) => text !== '') ?? '';

const plain = (value: Json | undefined): string =>
  typeof value === 'string' || typeof value === 'number' ? `${value}` : localise(textOf(value));
