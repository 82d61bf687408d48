import { useState } from 'react';
import { Icon } from '../icons/Icon';
import { fieldType } from '../model/fieldTypes';
import type { Json, JsonObject } from '../model/json';
import { deepEqual, isList, isObject, listOf, objectOf, stringOf } from '../model/json';
import { localise, t } from '../words/locale';
import { isRows, rowFieldsOf } from '../words/paths';
import { describeCondition, operatorLabels } from '../words/sentences';
import { optionsAt } from '../words/values';
import { AddButton } from './buttons';
import type { Edits, InspectorScope } from './context';
import { useInspector } from './context';
import { DateOrder } from './DateOrder';
import type { Control } from './fields';
import { Field } from './fields';
import { addAbove } from './keyboard';
import { Literal, LiteralList } from './Literal';
import { PathButton } from './pickers';
import { Term } from './TermEditor';
import { InRow, WithOptions } from './Within';

/** A condition is one row, rows joined by all or any, a negation, or a question about the rows of a list. */
type Form = 'all' | 'any' | 'not' | 'each' | 'some' | 'row';

const formOf = (condition: Json | undefined): Form => {
  if (!isObject(condition)) return 'row';
  return (['all', 'any', 'not', 'each', 'some'] as const).find((form) => form in condition) ?? 'row';
};

export const emptyCondition: JsonObject = { field: '', op: 'is', value: '' };

/** Edits a condition as rows of field, operator and value. It shows the condition as a sentence below. */
export function ConditionField({
  label,
  help,
  edits,
  rows,
}: Control & { readonly rows?: InspectorScope['fields'] | undefined }) {
  const { locked, paths, vocabulary } = useInspector();
  const { value } = edits;
  // a new branch has no row yet, and shows an empty one
  const shown = deepEqual(value, { all: [] }) ? { ...edits, value: emptyCondition } : edits;
  return (
    <Field label={label} path={edits.path} help={help}>
      {({ id, describedBy }) =>
        !isObject(value) ? (
          <AddButton
            id={id}
            disabled={locked}
            aria-describedby={describedBy}
            onClick={() => edits.change(emptyCondition)}
          >
            {t('Đặt điều kiện', 'Set a condition')}
          </AddButton>
        ) : (
          <div className="condition-box" id={id} role="group" aria-label={label} tabIndex={-1}>
            <Condition edits={shown} remove={() => edits.change(undefined)} rows={rows} />
            <p className="in-words">
              {t('Nghĩa là: ', 'Meaning: ')}
              {describeCondition(value, { paths, vocabulary })}
            </p>
          </div>
        )
      }
    </Field>
  );
}

function Condition({
  edits,
  remove,
  rows,
}: {
  readonly edits: Edits;
  readonly remove: () => void;
  readonly rows?: InspectorScope['fields'] | undefined;
}) {
  const { locked } = useInspector();
  const condition: JsonObject = isObject(edits.value) ? edits.value : emptyCondition;
  const form = formOf(condition);

  const changeForm = (next: Form): void => {
    const parts =
      form === 'all' || form === 'any'
        ? listOf(condition[form])
        : form === 'row'
          ? [condition]
          : [condition['not'] ?? condition['that'] ?? emptyCondition];
    const first = parts[0] ?? emptyCondition;
    switch (next) {
      case 'all':
      case 'any':
        edits.change({ [next]: parts });
        break;
      case 'not':
        edits.change({ not: parts.length > 1 ? { all: parts } : first });
        break;
      case 'each':
      case 'some':
        edits.change({ [next]: form === 'each' || form === 'some' ? (condition[form] ?? '') : '', that: first });
        break;
      case 'row':
        edits.change(isObject(first) && formOf(first) === 'row' ? first : emptyCondition);
        break;
      default:
        next satisfies never;
    }
  };

  const head = (
    <div className="condition-head">
      <select
        aria-label={t('Dạng điều kiện', 'Condition type')}
        value={form}
        disabled={locked}
        onChange={(event) => changeForm(event.target.value as Form)}
      >
        <option value="row">{t('Một dòng', 'Single condition')}</option>
        <option value="all">{t('Mọi dòng đều đúng', 'All are true')}</option>
        <option value="any">{t('Ít nhất một dòng đúng', 'At least one is true')}</option>
        <option value="not">{t('Không đúng', 'Is not true')}</option>
        <option value="each">{t('Mọi dòng của danh sách', 'Every row of a list')}</option>
        <option value="some">{t('Có dòng của danh sách', 'Any row of a list')}</option>
      </select>
      {!locked && (
        <button
          type="button"
          className="quiet"
          onClick={remove}
          aria-label={t('Bỏ điều kiện này', 'Remove this condition')}
        >
          <Icon name="trash" size={16} />
        </button>
      )}
    </div>
  );

  switch (form) {
    case 'row':
      return (
        <div className="condition">
          {head}
          <Row edits={edits} condition={condition} rows={rows} />
        </div>
      );
    case 'not':
      return (
        <div className="condition">
          {head}
          <Condition
            edits={{
              value: condition['not'],
              path: `${edits.path}.not`,
              change: (value, undoGroup) => edits.change({ not: value ?? emptyCondition }, undoGroup),
            }}
            remove={remove}
            rows={rows}
          />
        </div>
      );
    case 'each':
    case 'some': {
      const list = stringOf(condition[form]);
      return (
        <div className="condition">
          {head}
          <PathButton
            label={t('Danh sách', 'List')}
            value={list}
            choose={(path) => edits.change({ ...condition, [form]: path })}
            wants={isRows}
          />
          <InRow of={list}>
            <Condition
              edits={{
                value: condition['that'],
                path: `${edits.path}.that`,
                change: (value, undoGroup) => edits.change({ ...condition, that: value ?? emptyCondition }, undoGroup),
              }}
              remove={remove}
              rows={rowFields(list, rows)}
            />
          </InRow>
        </div>
      );
    }
    case 'all':
    case 'any': {
      const parts = listOf(condition[form]);
      const put = (next: readonly Json[], undoGroup?: string) => edits.change({ [form]: next }, undoGroup);
      return (
        <div className="condition">
          {head}
          <ul className="condition-parts" data-joint={form === 'all' ? t('và', 'and') : t('hoặc', 'or')}>
            {parts.map((part, index) => (
              <li key={index}>
                <Condition
                  edits={{
                    value: part,
                    path: `${edits.path}.${form}[${index}]`,
                    change: (value, undoGroup) =>
                      put(value === undefined ? parts.toSpliced(index, 1) : parts.with(index, value), undoGroup),
                  }}
                  remove={() => put(parts.toSpliced(index, 1))}
                  rows={rows}
                />
              </li>
            ))}
          </ul>
          {!locked && (
            <AddButton onClick={(event) => addAbove(event.currentTarget, () => put([...parts, emptyCondition]))}>
              {t('Thêm dòng', 'Add a row')}
            </AddButton>
          )}
        </div>
      );
    }
    default:
      return form satisfies never;
  }
}

/** Inside a question about a list, the first entry is `@` and the list's path. `Row` looks up the columns by it. */
function rowFields(list: string, outer: InspectorScope['fields'] | undefined): InspectorScope['fields'] {
  return [{ id: list === '' ? '' : `@${list}` }, ...(outer ?? [])].filter((column) => column['id'] !== '');
}

const ordering = ['at-least', 'at-most', 'more-than', 'less-than'];
const isLength = (term: Json | undefined): boolean => isObject(term) && 'daysBetween' in term;

/** A comparison writes a field as `{field}` and a fixed value bare. A term writes a field bare and a fixed value as `{value}`. */
function termOf(compared: Json = ''): Json {
  if (!isObject(compared)) return { value: compared };
  return 'field' in compared ? (compared['field'] ?? '') : compared;
}

function comparedValueOf(term: Json | undefined): Json {
  if (typeof term === 'string') return { field: term };
  return (isObject(term) && 'value' in term ? term['value'] : term) ?? '';
}

function Row({
  edits,
  condition,
  rows,
}: {
  readonly edits: Edits;
  readonly condition: JsonObject;
  readonly rows?: InspectorScope['fields'] | undefined;
}) {
  const { paths, vocabulary, locked } = useInspector();
  const list = rows
    ?.map((column) => stringOf(column['id']))
    .find((id) => id.startsWith('@'))
    ?.slice(1);
  const inRow = rowFieldsOf(paths, list ?? '');
  const columns = inRow.length > 0 ? inRow : undefined;
  const field = condition['field'];
  const fieldInfo =
    typeof field === 'string'
      ? (paths.get(field) ?? (list === undefined ? undefined : paths.get(`${list}.${field}`)))
      : undefined;
  const op = stringOf(condition['op']) || 'is';
  const value = condition['value'];
  const put = (property: string): Edits => ({
    value: condition[property],
    path: `${edits.path}.${property}`,
    change: (next, undoGroup) => edits.change({ ...condition, [property]: next ?? '' }, undoGroup),
  });
  const setOperator = (next: string) => {
    const many = next === 'in' || next === 'not-in';
    const { value: before, ...bare } = condition;
    if (next === 'is-empty' || next === 'is-not-empty') edits.change({ ...bare, op: next });
    else
      edits.change({
        ...bare,
        op: next,
        value: isObject(before)
          ? before
          : many
            ? isList(before)
              ? before
              : before === undefined || before === ''
                ? []
                : [before]
            : isList(before)
              ? (before[0] ?? '')
              : (before ?? (fieldType(fieldInfo?.type).value === 'boolean' ? true : '')),
      });
  };
  const operators =
    vocabulary.operators.length > 0
      ? vocabulary.operators
      : Object.entries(operatorLabels).map(([id, [vi, en]]) => ({ id, label: { vi, en } }));
  const options = optionsAt(field, { paths, vocabulary });
  const hasNoOrder =
    ['boolean', 'registerId', 'file', 'longText'].includes(fieldType(fieldInfo?.type).value) ||
    (fieldInfo?.options.length ?? 0) > 0;
  const fitting = operators.filter(({ id }) => id === op || !(hasNoOrder && ordering.includes(id)));
  // a length is rarely compared with one exact number
  const setField = (next: Json = '', undoGroup?: string) =>
    edits.change({ ...condition, field: next, op: isLength(next) && !isLength(field) ? 'more-than' : op }, undoGroup);
  // keep the list of value types after the user chooses a fixed value in it. Otherwise the focus is lost when an arrow
  // key passes that entry.
  const [keepsList, setKeepsList] = useState(false);
  const computed = isObject(value) || keepsList;
  const setTerm = (term: Json | undefined, undoGroup?: string): void => {
    setKeepsList(true);
    edits.change({ ...condition, value: comparedValueOf(term) }, undoGroup);
  };
  const switchEditor = (): void => {
    setKeepsList(false);
    edits.change({ ...condition, value: computed ? '' : { rule: '' } });
  };
  const switchLabel = computed
    ? t('So với giá trị cố định', 'Compare with a fixed value')
    : t('So với quy định hoặc trường khác', 'Compare with a rule or another field');
  return (
    <div className="condition-row">
      <WithOptions options={optionsAt(objectOf(value)['field'], { paths, vocabulary })}>
        <Term label={t('Trường', 'Field')} edits={{ ...put('field'), change: setField }} rows={columns} />
      </WithOptions>
      {isLength(field) && <DateOrder term={field} />}
      <select
        aria-label={t('So sánh', 'Comparison')}
        value={op}
        disabled={locked}
        onChange={(event) => setOperator(event.target.value)}
      >
        {fitting.map((operator) => (
          <option key={operator.id} value={operator.id}>
            {localise(operator.label)}
          </option>
        ))}
      </select>
      {op !== 'is-empty' && op !== 'is-not-empty' && (
        <div className="row top">
          {computed ? (
            <WithOptions options={options}>
              <Term
                label={t('Giá trị', 'Value')}
                edits={{ ...put('value'), value: termOf(value), change: setTerm }}
                rows={columns}
              />
            </WithOptions>
          ) : op === 'in' || op === 'not-in' ? (
            <LiteralList label={t('Giá trị', 'Value')} edits={put('value')} options={options} />
          ) : (
            <WithOptions options={options}>
              <Literal
                label={t('Giá trị', 'Value')}
                edits={put('value')}
                type={isLength(field) ? 'number' : fieldInfo?.type}
                options={fieldInfo?.options ?? []}
              />
            </WithOptions>
          )}
          {!locked && (
            <button type="button" className="quiet" title={switchLabel} aria-label={switchLabel} onClick={switchEditor}>
              <Icon name={computed ? 'minus' : 'scale'} size={16} />
            </button>
          )}
        </div>
      )}
    </div>
  );
}
