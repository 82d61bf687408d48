// The values of a form as people read them. They can then be shown after the form itself is gone.
import type { Entry } from '../outbox/items';
import { fieldsOf, isTickBox, permitOf, type Field } from './entries';

const textOf = (node: Node | null | undefined): string => node?.textContent?.replace(/\s+/g, ' ').trim() ?? '';

/** The question, the row or the person that a field belongs to. */
function groupOf(field: Field): string {
  const group = field.closest('[role=radiogroup][aria-label], fieldset, tbody');
  return group?.getAttribute('aria-label') ?? textOf(group?.querySelector('legend, th .name'));
}

export function answersOf(form: HTMLFormElement): Entry[] {
  // field.labels searches the whole page for each field, and a sheet has thousands
  const labels = new Map(
    [...form.querySelectorAll<HTMLLabelElement>('label[for]')].map((label) => [label.htmlFor, label]),
  );
  const { isPrivate } = permitOf(form);
  const isFilled = (field: Field): boolean => (isTickBox(field) ? field.checked : field.value.trim() !== '');
  const filled = fieldsOf(form).filter((field) => field.type !== 'hidden' && !isPrivate(field.name) && isFilled(field));

  return filled.map((field): Entry => {
    const label = field.getAttribute('aria-label') ?? textOf(labels.get(field.id) ?? field.closest('label'));
    const group = groupOf(field);
    if (field.type === 'radio') return [group, label];
    const question = label.includes(group) ? label : `${group}: ${label}`;
    if (field.type === 'checkbox') return [question, '✓'];
    return [question, field instanceof HTMLSelectElement ? textOf(field.selectedOptions[0]) : field.value];
  });
}
