// Reads the values of a form, and puts them back.
import type { Entry } from '../outbox/items';
import { element } from '../page';
import { TOKEN_FIELD } from '../server';

export type Field = HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement;

/** What the server allows a device to store of a form. */
export interface StoragePermit {
  isGranted: boolean;
  title: string;
  isPrivate: (name: string) => boolean;
}

export function permitOf(form: HTMLFormElement): StoragePermit {
  const permit = form.querySelector<HTMLElement>('[data-permit]');
  const privateIds = permit?.dataset['private']?.split(' ') ?? [];
  return {
    isGranted: permit !== null,
    title: permit?.dataset['permit'] ?? document.title,
    isPrivate: (name) => name.split(/[.[]/, 2).some((part) => privateIds.includes(part)),
  };
}

export const fieldsOf = (form: HTMLFormElement): Field[] => [
  ...form.querySelectorAll<Field>('input[name]:not([type=file]), select[name], textarea[name]'),
];

export const isTickBox = (field: Field): field is HTMLInputElement & { type: 'checkbox' | 'radio' } =>
  field.type === 'checkbox' || field.type === 'radio';

export function entriesOf(form: HTMLFormElement): Entry[] {
  const texts = [...new FormData(form)].filter((entry): entry is Entry => typeof entry[1] === 'string');
  return texts.filter(([name]) => name !== TOKEN_FIELD && name !== 'draft');
}

function byName(entries: Entry[]): Map<string, string[]> {
  const values = new Map<string, string[]>();
  for (const [name, value] of entries) values.set(name, [...(values.get(name) ?? []), value]);
  return values;
}

/** False if the step has changed, or if a row is now about somebody else. */
export function matchesForm(form: HTMLFormElement, entries: Entry[]): boolean {
  const typed = byName(entries);
  const fixed = fieldsOf(form).filter((field) => field.type === 'hidden' && /^(version|f\.|packed\.)/.test(field.name));
  return fixed.every((field) => typed.get(field.name)?.includes(field.value) ?? true);
}

export function expandParents(field: Element): void {
  for (let fold = field.closest('details'); fold; fold = fold.parentElement?.closest('details') ?? null)
    fold.open = true;
}

/** Returns whether the field has changed. */
function setField(field: Field, values: string[]): boolean {
  if (isTickBox(field)) {
    const wasChecked = field.checked;
    field.checked = values.includes(field.value);
    return field.checked !== wasChecked;
  }
  const [value] = values;
  if (value === undefined || value.replace(/\r/g, '') === field.value) return false;
  const isMoreRows = field.name.startsWith('rows.') && Number(value) > Number(field.value);
  if (field.type === 'hidden' && !isMoreRows && !field.name.startsWith('passage.')) return false;
  field.value = value;
  return true;
}

/** Puts values back as if somebody typed them, so that scripts update sums and add rows to lists. */
export function fill(form: HTMLFormElement, entries: Entry[]): void {
  const typed = byName(entries);
  const { isPrivate } = permitOf(form);
  let fields: Field[] = [];
  while (fields.length !== fieldsOf(form).length) {
    fields = fieldsOf(form);
    for (const field of fields) {
      if (isPrivate(field.name) || !setField(field, typed.get(field.name) ?? [])) continue;
      if (!field.closest('table')) expandParents(field);
      field.dispatchEvent(new Event('input', { bubbles: true }));
    }
  }
  // a script may have changed one box because of another
  for (const field of fields) if (!isPrivate(field.name)) setField(field, typed.get(field.name) ?? []);
}

/** Adds hidden fields for the values that have no field on this page. Returns whether there are any. */
export function addHiddenFields(form: HTMLFormElement, entries: Entry[]): boolean {
  const names = new Set(fieldsOf(form).map((field) => field.name));
  const others = entries.filter(([name, value]) => !names.has(name) && value !== '');
  for (const [name, value] of others) form.append(element('input', { type: 'hidden', name, value }));
  return others.length > 0;
}

/** On the offline copy of a sheet, a `data-answers` button holds the server's defaults for the empty fields. */
export function offerDefaultAnswers(form: HTMLFormElement): void {
  for (const button of form.querySelectorAll<HTMLElement>('[data-answers]')) {
    button.addEventListener('click', (event) => {
      event.preventDefault();
      const typed = entriesOf(form).filter(([, value]) => value.trim() !== '');
      const answered = new Set(typed.map(([name]) => name));
      const usual = JSON.parse(button.dataset['answers'] ?? '') as Entry[];
      fill(form, [...typed, ...usual.filter(([name]) => !answered.has(name))]);
    });
  }
}
