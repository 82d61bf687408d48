import { useId, useState } from 'react';
import { flushSync } from 'react-dom';
import { Picker } from '../editor/Picker';
import { Icon } from '../icons/Icon';
import type { JsonObject } from '../model/json';
import { objectOf, pathOf, stringOf, valueAt } from '../model/json';
import { textOf } from '../model/text';
import { activityOf, procedureOf } from '../model/workflow';
import { t, words } from '../words/say';
import { firstFormOf, useDrawn } from './drawn';
import { Field } from './fields';
import type { Edits } from './frame';
import { at, useFrame } from './frame';
import { asTyped } from './picks';
import { enter } from './reach';
import { TermField } from './TermEditor';
import { Loading } from './Loading';
import { InRow } from './Within';
import { fieldOptions } from './suggestions';
import { isFixedRows } from '../words/sentences';

/** Fields of a form, each with a value of this case: the first form of the procedure that is named beside it; where none is, the step's own. */
export function GivenEditor({
  label,
  help,
  edits,
}: {
  readonly label: string;
  readonly help: string | undefined;
  readonly edits: Edits;
}) {
  const frame = useFrame();
  const { workflow, step, kinds, locked, fields: own } = frame;
  const [picking, setPicking] = useState(false);
  const list = useId();
  const beside = valueAt(
    step === undefined ? procedureOf(workflow) : activityOf(workflow, step),
    pathOf(edits.path).slice(0, -1),
  );
  const procedure = stringOf(objectOf(beside)['procedure']);
  const rows = stringOf(valueAt(beside, ['for', 'rows']));
  const { found, isLoading } = useDrawn(procedure === '' ? [] : [procedure]);
  const opened = found[0];
  const fields = procedure === '' ? own : opened === undefined ? [] : firstFormOf(opened, kinds);
  const value = objectOf(edits.value);
  const given: Edits<JsonObject> = {
    value,
    path: edits.path,
    change: (next, burst) =>
      edits.change(next === undefined || Object.keys(next).length === 0 ? undefined : next, burst),
  };
  const nameOf = (id: string): string => {
    const field = fields.find((each) => each['id'] === id);
    return (field === undefined ? '' : words(textOf(field))) || id;
  };
  const add = (id: string) => {
    flushSync(() => {
      if (!(id in value)) at(given, id).change('');
      setPicking(false);
    });
    const term = document.getElementById(list)?.lastElementChild?.querySelector('select');
    if (term != null) enter(term);
  };
  return (
    <Field label={label} help={help} path={edits.path}>
      {({ id, describedBy }) => (
        <>
          {isLoading && <Loading />}
          <div id={list}>
            {Object.keys(value).map((field) => (
              <InRow key={field} of={isFixedRows(value[field]) ? field : rows}>
                <TermField
                  label={nameOf(field)}
                  edits={at(given, field)}
                  options={fieldOptions(
                    fields.find((each) => each['id'] === field),
                    frame,
                  )}
                />
              </InRow>
            ))}
          </div>
          <button
            type="button"
            id={id}
            className="pick small"
            disabled={locked}
            aria-describedby={describedBy}
            aria-haspopup="dialog"
            onClick={() => setPicking(true)}
            aria-label={t(`${label}: chọn trường`, `${label}: choose a field`)}
          >
            <Icon name="plus" size={14} />
            {t('Chọn trường', 'Choose a field')}
          </button>
          {picking && (
            <Picker
              title={label}
              placeholder={t('Tên trường', 'Name of a field')}
              choices={fields
                .map((field) => ({ id: stringOf(field['id']), label: nameOf(stringOf(field['id'])) }))
                .filter((field) => !(field.id in value))}
              free={asTyped}
              close={() => setPicking(false)}
              choose={add}
            />
          )}
        </>
      )}
    </Field>
  );
}
