import type { ComponentProps } from 'react';
import type { Choice } from '../controls/Picker';
import { Picker } from '../controls/Picker';
import { objectsOf } from '../model/json';
import { readsAnyOf, stepsAfter } from '../model/laterSteps';
import { activitiesOf } from '../model/workflow';
import { distinctNames } from '../words/marks';
import { t } from '../words/locale';
import { useInspector } from './context';

export const insertField = t('Chèn trường', 'Insert a field');

/** The list of a case's fields, for papers, emails, reminders and conditions. Every entry has a distinct label. */
export function FieldPicker({ choices, ...picker }: Omit<ComponentProps<typeof Picker>, 'placeholder'>) {
  const { workflow, step, kinds } = useInspector();
  const later = stepsAfter(workflow, step ?? '', kinds);
  const names = distinctNames(choices.map(({ id, label, group = '' }) => ({ path: id, label, group })));
  // what the author has put on the forms comes before the many built-in values
  const formFieldIds = new Set(
    activitiesOf(workflow).flatMap((step) => objectsOf(step['fields']).map((field) => field['id'])),
  );
  const rank = ({ id, group }: Choice): number =>
    group === undefined || formFieldIds.has(id.split('.').at(-1)?.split('-')[0]) ? 0 : 1;
  const named = choices
    .filter((choice) => !readsAnyOf(choice.id, later))
    .toSorted((first, second) => rank(first) - rank(second))
    .map((choice) => {
      const label = names.get(choice.id) ?? choice.label;
      return label === choice.label ? choice : { ...choice, label, group: '' };
    });
  return <Picker {...picker} placeholder={t('Tên trường hoặc tên bước', 'Field or step name')} choices={named} />;
}
