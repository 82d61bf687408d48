import type { ComponentProps, ComponentType, ReactNode } from 'react';
import { useId, useState } from 'react';
import type { Json, JsonObject } from '../model/json';
import { listOf, stringOf, stringsOf } from '../model/json';
import type { Option } from '../model/kinds';
import { isTranslated, retyped } from '../model/naming';
import type { Text } from '../model/text';
import { text, textOf } from '../model/text';
import { language, localise, t } from '../words/locale';
import type { Marks } from '../words/marks';
import { marksFor, shownText, storedText } from '../words/marks';
import { describePath } from '../words/paths';
import type { Edits } from './context';
import { asObject, at, useInspector, withProperty } from './context';
import { NumberInput } from '../controls/NumberInput';

/** Shows a control with its label, its help and its problems. */
export function Field({
  label,
  help,
  path,
  children,
}: {
  readonly label: string;
  readonly help?: string | undefined;
  readonly path: string;
  readonly children: (ids: {
    readonly id: string;
    readonly describedBy: string | undefined;
    readonly invalid: boolean;
  }) => ReactNode;
}) {
  const { problems } = useInspector();
  const id = useId();
  const matchingProblems = problems.filter((problem) => problem.path === path);
  const invalid = matchingProblems.some((problem) => problem.severity === 'error');
  const described = [help ? `${id}-help` : '', matchingProblems.length > 0 ? `${id}-error` : '']
    .filter(Boolean)
    .join(' ');
  return (
    <div className={`f ${invalid ? 'wrong' : ''}`} data-path={path}>
      <label htmlFor={id}>{label}</label>
      {help && (
        <small className="help" id={`${id}-help`}>
          {help}
        </small>
      )}
      {matchingProblems.length > 0 && (
        <span className={invalid ? 'error' : 'caution'} id={`${id}-error`}>
          {matchingProblems.map((problem) => localise(problem.text)).join(' ')}
        </span>
      )}
      {children({ id, describedBy: described || undefined, invalid })}
    </div>
  );
}

export interface Control {
  readonly label: string;
  readonly help?: string | undefined;
  readonly edits: Edits;
}

/** A text that has merge fields shows them by name. */
function useText(edits: Edits): { readonly shown: string; readonly onType: (typed: string) => void } {
  const inspector = useInspector();
  const stored = stringOf(edits.value);
  const marks: Marks = stored.includes('{') ? marksFor(stored, inspector) : new Map();
  return {
    shown: shownText(stored, marks),
    onType: (typed) => edits.change(storedText(typed, marks) || undefined, 'text'),
  };
}

export function TextField({
  label,
  help,
  edits,
  placeholder,
  mono = false,
}: Control & { readonly placeholder?: string; readonly mono?: boolean }) {
  const { locked } = useInspector();
  const { shown, onType } = useText(edits);
  return (
    <Field label={label} path={edits.path} help={help}>
      {({ id, describedBy, invalid }) => (
        <input
          id={id}
          type="text"
          value={shown}
          readOnly={locked}
          aria-describedby={describedBy}
          aria-invalid={invalid || undefined}
          placeholder={placeholder}
          autoComplete="off"
          className={mono ? 'mono' : undefined}
          spellCheck={!mono}
          onChange={(event) => onType(event.target.value)}
        />
      )}
    </Field>
  );
}

export function AreaField({ label, help, edits }: Control) {
  const { locked } = useInspector();
  const { shown, onType } = useText(edits);
  return (
    <Field label={label} path={edits.path} help={help}>
      {({ id, describedBy, invalid }) => (
        <textarea
          id={id}
          rows={3}
          value={shown}
          readOnly={locked}
          aria-describedby={describedBy}
          aria-invalid={invalid || undefined}
          onChange={(event) => onType(event.target.value)}
        />
      )}
    </Field>
  );
}

export function NumberField({ label, help, edits, isWhole = false }: Control & { readonly isWhole?: boolean }) {
  const { locked } = useInspector();
  return (
    <Field label={label} path={edits.path} help={help}>
      {({ id, describedBy, invalid }) => (
        <NumberInput
          id={id}
          value={typeof edits.value === 'number' ? edits.value : undefined}
          isWhole={isWhole}
          readOnly={locked}
          aria-describedby={describedBy}
          aria-invalid={invalid || undefined}
          change={(next) => edits.change(next, 'number')}
        />
      )}
    </Field>
  );
}

/** A checkbox. "No" is stored by removing the property. */
export function CheckField({ label, help, edits }: Control) {
  const { locked, problems } = useInspector();
  const id = useId();
  const matchingProblems = problems.filter((problem) => problem.path === edits.path);
  return (
    <div className={`f check ${matchingProblems.length > 0 ? 'wrong' : ''}`} data-path={edits.path}>
      <label htmlFor={id}>
        <input
          id={id}
          type="checkbox"
          checked={edits.value === true}
          disabled={locked}
          aria-describedby={help ? `${id}-help` : undefined}
          onChange={(event) => edits.change(event.target.checked ? true : undefined)}
        />
        <span>{label}</span>
      </label>
      {help && (
        <small className="help" id={`${id}-help`}>
          {help}
        </small>
      )}
      {matchingProblems.length > 0 && (
        <span className="error">{matchingProblems.map((problem) => localise(problem.text)).join(' ')}</span>
      )}
    </div>
  );
}

/** A drop-down list. A stored value that is not among the options stays, and a path is shown by its name. */
export function SelectField({
  label,
  help,
  edits,
  options,
  groups = [],
  empty,
}: Control & {
  readonly options: readonly Option[];
  /** Further options, under headings. */
  readonly groups?: readonly { readonly label: string; readonly options: readonly Option[] }[];
  readonly empty?: string | undefined;
}) {
  const all = [...options, ...groups.flatMap((group) => group.options)];
  const optionOf = (option: Option) => (
    <option key={option.id} value={option.id}>
      {localise(option.label)}
    </option>
  );
  const { locked, paths } = useInspector();
  const value = stringOf(edits.value);
  return (
    <Field label={label} path={edits.path} help={help}>
      {({ id, describedBy, invalid }) => (
        <select
          id={id}
          value={value}
          disabled={locked}
          aria-describedby={describedBy}
          aria-invalid={invalid || undefined}
          onChange={(event) => edits.change(event.target.value || undefined)}
        >
          {(empty !== undefined || value === '') && <option value="">{empty ?? t('Chọn…', 'Choose…')}</option>}
          {options.map(optionOf)}
          {groups
            .filter((group) => group.options.length > 0)
            .map((group) => (
              <optgroup key={group.label} label={group.label}>
                {group.options.map(optionOf)}
              </optgroup>
            ))}
          {value !== '' && !all.some((option) => option.id === value) && (
            <option value={value}>{describePath(value, paths)}</option>
          )}
        </select>
      )}
    </Field>
  );
}

/**
 * Edits the properties `vi` and `en` of an object, in the user's language. A second field has the other language. It
 * appears on request, or when the user rewords the English of a translated text, since most officials read Vietnamese.
 */
export function TextPair({
  label,
  help,
  edits,
  control: Input = TextField,
  path = `${edits.path}.vi`,
  englishPath = `${edits.path}.en`,
}: {
  readonly label: string;
  readonly help?: string | undefined;
  readonly edits: Edits<JsonObject>;
  readonly control?: ComponentType<Control>;
  readonly path?: string;
  readonly englishPath?: string;
}) {
  const { english, kinds } = useInspector();
  const [isReworded, setReworded] = useState(false);
  const showsBoth = english || isReworded;
  const stored = textOf(edits.value);
  // when both fields are shown, a missing English text stays empty and does not fall back to the Vietnamese
  const before = showsBoth ? text(stored.vi, stored.en ?? '') : stored;
  const type = (typed: Json | undefined, undoGroup?: string): void => {
    if (language === 'en' && isTranslated(stored, kinds)) setReworded(true);
    const { vi, en } = retyped(before, stringOf(typed), language, kinds);
    edits.change(withProperty(withProperty(edits.value ?? {}, 'vi', vi || typed), 'en', en || undefined), undoGroup);
  };
  const paths = { vi: path, en: englishPath };
  const other = language === 'en' ? 'vi' : 'en';
  const primary: Edits = { value: before[language] ?? before.vi, path: english ? paths[language] : path, change: type };
  return (
    <>
      <Input label={label} help={help} edits={primary} />
      {showsBoth && (
        <Input
          label={t(`${label} – tiếng Anh`, `${label} – Vietnamese`)}
          edits={{ ...at(edits, other), path: paths[other] }}
        />
      )}
    </>
  );
}

/** Edits a text whose English is stored apart from it, in `en` under the name of its property. */
export function SplitText({
  property,
  value,
  change,
  ...shown
}: Omit<ComponentProps<typeof TextPair>, 'edits'> & {
  readonly property: string;
  readonly value: Text;
  readonly change: (value: Text, undoGroup: string) => void;
}) {
  const edits: Edits<JsonObject> = {
    value: { ...value },
    path: property,
    change: (next) => change(textOf(next), property),
  };
  return <TextPair path={property} englishPath={`en.${property}`} edits={edits} {...shown} />;
}

/** Edits a text that is an object `{vi, en}` of its own. An empty text removes the object. */
export function TextObject({ edits, ...shown }: Control & { readonly control?: ComponentType<Control> }) {
  return <TextPair {...shown} edits={asObject(edits)} path={edits.path} />;
}

/** A group of checkboxes. */
export function ManyField({
  label,
  help,
  edits,
  options,
}: Control & { readonly options: readonly { readonly id: string; readonly label: string }[] }) {
  const { locked, problems, paths } = useInspector();
  const id = useId();
  const chosen = typeof edits.value === 'string' ? [edits.value] : listOf(edits.value);
  const unknown = stringsOf(chosen).filter((value) => !options.some((option) => option.id === value));
  const matchingProblems = problems.filter(
    (problem) => problem.path === edits.path || problem.path?.startsWith(`${edits.path}[`) === true,
  );
  const toggle = (option: string, on: boolean) => {
    const next = on ? [...chosen, option] : chosen.filter((value) => value !== option);
    edits.change(next.length === 0 ? undefined : next);
  };
  return (
    <fieldset
      className={`f many ${matchingProblems.length > 0 ? 'wrong' : ''}`}
      data-path={edits.path}
      aria-describedby={help ? `${id}-help` : undefined}
    >
      <legend>{label}</legend>
      {help && (
        <small className="help" id={`${id}-help`}>
          {help}
        </small>
      )}
      {matchingProblems.length > 0 && (
        <span className="error">{matchingProblems.map((problem) => localise(problem.text)).join(' ')}</span>
      )}
      <div className="many-options">
        {[...options, ...unknown.map((value) => ({ id: value, label: describePath(value, paths) }))].map((option) => (
          <label key={option.id}>
            <input
              type="checkbox"
              value={option.id}
              checked={chosen.includes(option.id)}
              disabled={locked}
              onChange={(event) => toggle(option.id, event.target.checked)}
            />
            <span>{option.label}</span>
          </label>
        ))}
      </div>
      {options.length === 0 && unknown.length === 0 && (
        <p className="hint">{t('Chưa có gì để chọn.', 'Nothing to choose from yet.')}</p>
      )}
    </fieldset>
  );
}
