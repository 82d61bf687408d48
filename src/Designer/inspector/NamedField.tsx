import type { ComponentProps } from 'react';
import { useId, useState } from 'react';
import { stringOf } from '../model/json';
import type { Option } from '../model/kinds';
import { localise } from '../words/locale';
import { useInspector } from './context';
import type { Control } from './fields';
import { Field } from './fields';

/** Options with the same name get a number, so that each name identifies one id. */
function namesOf(options: readonly Option[]): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  const counts = new Map<string, number>();
  for (const { id, label } of options) {
    if (names.has(id)) continue;
    const name = localise(label) || id;
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    names.set(id, count === 1 ? name : `${name} (${count})`);
  }
  return names;
}

/** Stores an id and shows its name. It suggests the known names, and takes any other text as it is typed. */
export function NamedInput({
  value,
  options,
  change,
  ...attributes
}: {
  readonly value: string;
  readonly options: readonly Option[];
  readonly change: (value: string) => void;
} & ComponentProps<'input'>) {
  const { locked } = useInspector();
  const list = useId();
  const [typed, setTyped] = useState<string>();
  const [isFocused, setFocused] = useState(false);
  const names = namesOf(options);
  const onType = (text: string) => {
    setTyped(text);
    change([...names].find(([, name]) => name === text)?.[0] ?? text);
  };
  const leave = () => {
    setTyped(undefined);
    setFocused(false);
  };
  return (
    <>
      <input
        {...attributes}
        type="text"
        autoComplete="off"
        list={names.size > 0 ? list : undefined}
        readOnly={locked}
        value={typed === value ? typed : (names.get(value) ?? value)}
        onChange={(event) => onType(event.target.value)}
        onFocus={() => setFocused(true)}
        onBlur={leave}
      />
      {names.size > 0 && (
        <datalist id={list}>{isFocused && [...names].map(([id, name]) => <option key={id} value={name} />)}</datalist>
      )}
    </>
  );
}

export function NamedField({ label, help, edits, options }: Control & { readonly options: readonly Option[] }) {
  return (
    <Field label={label} help={help} path={edits.path}>
      {({ id, describedBy, invalid }) => (
        <NamedInput
          id={id}
          aria-describedby={describedBy}
          aria-invalid={invalid || undefined}
          value={stringOf(edits.value)}
          options={options}
          change={(next) => edits.change(next || undefined, 'text')}
        />
      )}
    </Field>
  );
}
