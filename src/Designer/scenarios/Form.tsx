import { useId } from 'react';
import type { FormField } from '../api/simulator';
import { Disclosure } from '../controls/Disclosure';
import { Icon } from '../icons/Icon';
import { NumberInput } from '../controls/NumberInput';
import { fieldType } from '../model/fieldTypes';
import type { Json, JsonObject } from '../model/json';
import { listOf, objectOf, objectsOf } from '../model/json';
import { readNumber } from '../model/typedNumber';
import { formatCount, language, t } from '../words/locale';

/** A list with more rows, such as a roll, is folded. */
const MaxOpenRows = 5;
const MaxRadios = 5;

type Values = Readonly<Record<string, Json | undefined>>;

interface FieldProps {
  readonly field: FormField;
  readonly value: Json | undefined;
  readonly change: (value: Json | undefined) => void;
  readonly errors: Readonly<Record<string, readonly string[]>>;
  readonly path: string;
}

interface InputProps extends Pick<FieldProps, 'value' | 'change'> {
  readonly attributes: { readonly id: string; readonly readOnly: boolean };
}

/** Shows the form as an official will see it. Each error appears at its field. */
export function Form({
  fields,
  values,
  change,
  errors,
  prefix = '',
}: {
  readonly fields: readonly FormField[];
  readonly values: Values;
  readonly change: (id: string, value: Json | undefined) => void;
  readonly errors: Readonly<Record<string, readonly string[]>>;
  readonly prefix?: string;
}) {
  return (
    <>
      {fields
        .filter((field) => field.shown)
        .map((field) => (
          <FieldControl
            key={field.id}
            field={field}
            value={field.id in values ? values[field.id] : field.value}
            change={(value) => change(field.id, value)}
            errors={errors}
            path={prefix + field.id}
          />
        ))}
    </>
  );
}

/** Whether the field shows several controls under one legend. */
function isGroup(field: FormField): boolean {
  const { control } = fieldType(field.type);
  if (control === 'radios') return (field.options?.length ?? 0) <= MaxRadios;
  return control === 'checkboxes' || control === 'yesOrNo' || control === 'rows';
}

function FieldControl({ field, value, change, errors, path }: FieldProps) {
  const id = useId();
  const fieldErrors = errors[path] ?? [];
  const described =
    [field.help ? `${id}-help` : '', fieldErrors.length > 0 ? `${id}-error` : ''].filter(Boolean).join(' ') ||
    undefined;
  const attributes = {
    id,
    'aria-describedby': described,
    'aria-invalid': fieldErrors.length > 0 || undefined,
    readOnly: field.readOnly === true,
  };
  const label = (
    <>
      {field.label}
      {!field.required && <span className="soft"> ({t('không bắt buộc', 'optional')})</span>}
    </>
  );
  const notes = (
    <>
      {field.help && (
        <small className="help" id={`${id}-help`}>
          {field.help}
        </small>
      )}
      {fieldErrors.length > 0 && (
        <span className="error" id={`${id}-error`}>
          {fieldErrors.join(' ')}
        </span>
      )}
    </>
  );
  return isGroup(field) ? (
    <fieldset
      className={`field ${fieldErrors.length > 0 ? 'wrong' : ''}`}
      aria-describedby={described}
      data-path={path}
    >
      <legend>{label}</legend>
      {notes}
      <Group field={field} value={value} change={change} errors={errors} path={path} />
    </fieldset>
  ) : (
    <div className={`field ${fieldErrors.length > 0 ? 'wrong' : ''}`} data-path={path}>
      <label htmlFor={id}>{label}</label>
      {notes}
      <SingleControl field={field} value={value} change={change} attributes={attributes} />
    </div>
  );
}

const inputText = (value: Json | undefined): string =>
  typeof value === 'string' || typeof value === 'number' ? `${value}` : '';

function SingleControl({ field, value, change, attributes }: InputProps & { readonly field: FormField }) {
  const traits = fieldType(field.type);
  const isNumeric = traits.value === 'number' || traits.value === 'registerId';
  const onType = (typed: string): void =>
    change(typed === '' ? undefined : isNumeric && Number.isFinite(Number(typed)) ? Number(typed) : typed);
  if (field.options && field.options.length > 0) {
    return (
      <select
        {...attributes}
        disabled={field.readOnly}
        value={inputText(value)}
        onChange={(event) => onType(event.target.value)}
      >
        <option value="" />
        {field.options.map((option) => (
          <option key={option.id} value={option.id}>
            {option.label}
          </option>
        ))}
      </select>
    );
  }
  switch (traits.control) {
    case 'area':
      return (
        <textarea {...attributes} rows={3} value={inputText(value)} onChange={(event) => onType(event.target.value)} />
      );
    case 'date':
      return (
        <input {...attributes} type="date" value={inputText(value)} onChange={(event) => onType(event.target.value)} />
      );
    case 'number':
      return (
        <NumberInput
          {...attributes}
          value={typeof value === 'number' ? value : readNumber(inputText(value), language, field.type === 'money')}
          isWhole={field.type === 'money'}
          change={change}
        />
      );
    case 'points':
      return <Points value={value} change={change} attributes={attributes} />;
    case 'upload':
      return <p className="soft">{t('Khi chạy thử không cần tệp.', 'No file is needed in a simulation.')}</p>;
    default:
      return (
        <input {...attributes} type="text" value={inputText(value)} onChange={(event) => onType(event.target.value)} />
      );
  }
}

/** Shows one input for the total points, or one for each scoring line of the current value. */
function Points({ value, change, attributes }: InputProps) {
  const given = objectOf(objectOf(value)['given']);
  const lines = Object.keys(given).filter((line) => line !== 'total');
  if (lines.length === 0)
    return (
      <input
        {...attributes}
        type="text"
        inputMode="decimal"
        value={inputText(given['total'] ?? value)}
        onChange={(event) => change(event.target.value === '' ? undefined : event.target.value)}
      />
    );
  return (
    <>
      {lines.map((line, index) => (
        <input
          key={line}
          {...attributes}
          id={index === 0 ? attributes.id : `${attributes.id}-${line}`}
          type="text"
          inputMode="decimal"
          aria-label={line}
          value={inputText(given[line])}
          onChange={(event) => change({ given: { ...given, [line]: event.target.value } })}
        />
      ))}
    </>
  );
}

function Group({ field, value, change, errors, path }: FieldProps) {
  const name = useId();
  const radio = (id: string, label: string, picked: boolean, to: Json) => (
    <div className="choice" key={id}>
      <input
        type="radio"
        id={`${name}-${id}`}
        name={name}
        checked={picked}
        disabled={field.readOnly}
        onChange={() => change(to)}
      />
      <label htmlFor={`${name}-${id}`}>{label}</label>
    </div>
  );
  switch (fieldType(field.type).control) {
    case 'yesOrNo':
      return (
        <>
          {radio('yes', t('Có', 'Yes'), value === true, true)}
          {radio('no', t('Không', 'No'), value === false, false)}
        </>
      );
    case 'radios':
      return (
        <>{(field.options ?? []).map((option) => radio(option.id, option.label, value === option.id, option.id))}</>
      );
    case 'checkboxes': {
      const chosen = listOf(value);
      return (
        <>
          {(field.options ?? []).map((option) => (
            <div className="choice" key={option.id}>
              <input
                type="checkbox"
                id={`${name}-${option.id}`}
                checked={chosen.includes(option.id)}
                onChange={(event) =>
                  change(event.target.checked ? [...chosen, option.id] : chosen.filter((id) => id !== option.id))
                }
              />
              <label htmlFor={`${name}-${option.id}`}>{option.label}</label>
            </div>
          ))}
        </>
      );
    }
    default: {
      const rows = objectsOf(value);
      const put = (index: number, row: JsonObject | undefined) =>
        change(row === undefined ? rows.toSpliced(index, 1) : rows.with(index, row));
      const all = rows.map((row, index) => (
        <div className="row" key={index}>
          <Form
            fields={field.fields ?? []}
            values={row}
            prefix={`${path}[${index}].`}
            errors={errors}
            change={(id, to) => put(index, { ...row, [id]: to })}
          />
          <button type="button" className="quiet" onClick={() => put(index, undefined)}>
            <Icon name="trash" size={16} />
            {t(`Bỏ dòng ${index + 1}`, `Remove row ${index + 1}`)}
          </button>
        </div>
      ));
      return (
        <>
          {all.length > MaxOpenRows ? (
            <Disclosure summary={formatCount(all.length, 'dòng', 'row')}>{all}</Disclosure>
          ) : (
            all
          )}
          <button type="button" className="add" onClick={() => change([...rows, {}])}>
            <Icon name="plus" size={16} />
            {t('Thêm dòng', 'Add a row')}
          </button>
        </>
      );
    }
  }
}
