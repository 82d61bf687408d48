import { objectOf, pathOf, stringOf, valueAt } from '../model/json';
import { activityOf, procedureOf } from '../model/workflow';
import { mayGiveFixedRows } from '../words/sentences';
import { useInspector } from './context';
import type { Control } from './fields';
import { KeyedField } from './KeyedField';
import { Loading } from './Loading';
import { firstFormOf, usePublishedWorkflows } from './publishedWorkflows';
import { fieldOptions, optionOf } from './suggestions';
import { TermField } from './TermEditor';
import { InRow } from './Within';

/** Fills fields with values of this case. They belong to the first form of the named procedure, or else to the step's own form. */
export function PrefillEditor({ label, help, edits }: Control) {
  const inspector = useInspector();
  const { workflow, step, kinds, fields: stepFields } = inspector;
  const parent = valueAt(
    step === undefined ? procedureOf(workflow) : activityOf(workflow, step),
    pathOf(edits.path).slice(0, -1),
  );
  const procedure = stringOf(objectOf(parent)['procedure']);
  const rows = stringOf(valueAt(parent, ['for', 'rows']));
  const { found, isLoading } = usePublishedWorkflows(procedure === '' ? [] : [procedure]);
  const opened = found[0];
  const fields = procedure === '' ? stepFields : opened === undefined ? [] : firstFormOf(opened, kinds);
  return (
    <>
      {isLoading && <Loading />}
      <KeyedField label={label} help={help} edits={edits} keys={fields.map(optionOf)}>
        {(entry, name, id) => (
          <InRow of={rows}>
            <InRow of={mayGiveFixedRows(entry.value) ? id : ''}>
              <TermField
                label={name}
                edits={entry}
                options={fieldOptions(
                  fields.find((field) => field['id'] === id),
                  inspector,
                )}
              />
            </InRow>
          </InRow>
        )}
      </KeyedField>
    </>
  );
}
