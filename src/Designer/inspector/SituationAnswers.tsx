import { isMultipleChoice } from '../model/fieldTypes';
import type { JsonObject } from '../model/json';
import { objectOf, objectsOf, stringOf } from '../model/json';
import { text, textOf } from '../model/text';
import { t, localise } from '../words/locale';
import { SelectField } from './fields';
import type { Edits } from './context';
import { at, useInspector } from './context';
import { fieldOptions } from './suggestions';

const chosenMember = {
  id: '{member}',
  label: text('Người được chọn khi lập hồ sơ', 'The member selected when the case is opened'),
};

/** Edits the choices that a situation prefills in the first form. Other values of the file stay as they are. */
export function SituationAnswers({ fields, edits }: { readonly fields: readonly JsonObject[]; readonly edits: Edits }) {
  const inspector = useInspector();
  const answers: Edits<JsonObject> = {
    ...edits,
    value: objectOf(edits.value),
    change: (next) => edits.change(Object.keys(next ?? {}).length === 0 ? undefined : next),
  };
  return fields.map((field) => {
    const id = stringOf(field['id']);
    const answer = at(answers, id);
    if (field['type'] === 'repeat')
      return <SituationAnswers key={id} fields={objectsOf(field['fields'])} edits={firstRowOf(answer)} />;
    const options = field['type'] === 'member' ? [chosenMember] : fieldOptions(field, inspector);
    if (options.length === 0 || isMultipleChoice(stringOf(field['type'])) || field['readOnly'] === true) return null;
    const name = localise(textOf(field));
    return (
      <SelectField
        key={id}
        label={t(`Điền sẵn: ${name}`, `Prefill: ${name}`)}
        edits={answer}
        options={options}
        empty={t('Không điền sẵn', 'None')}
      />
    );
  });
}

function firstRowOf(list: Edits): Edits {
  const [first, ...others] = objectsOf(list.value);
  return {
    value: first,
    path: `${list.path}[0]`,
    change: (row) => {
      const rows = row === undefined ? others : [row, ...others];
      list.change(rows.length === 0 ? undefined : rows);
    },
  };
}
