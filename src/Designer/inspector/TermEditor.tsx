import { Icon } from '../icons/Icon';
import { isShortText } from '../model/fieldTypes';
import { listOf, stringOf } from '../model/json';
import type { Option } from '../model/kinds';
import { t } from '../words/say';
import { ConditionField } from './ConditionEditor';
import { Field } from './fields';
import type { Edits, Frame } from './frame';
import { asObject, at, useFrame } from './frame';
import { Literal } from './Literal';
import { PathButton, RuleField } from './picks';
import { addAbove } from './reach';
import type { TermForm } from './termForms';
import { formGroups, formOf, freshTerm, termForms } from './termForms';
import { Alternatives, CasesTerm, FixedRows, MembersTerm, operand, RecordsTerm, RowsTerm } from './termParts';
import { Among } from './Within';

/** A value that is read, fixed or computed: a field of the case, a rule, a date moved on. */
export function TermField({
  label,
  help,
  edits,
  rows,
  allowEmpty = true,
  type,
  options = [],
}: {
  readonly label: string;
  readonly help?: string | undefined;
  readonly edits: Edits;
  readonly rows?: Frame['fields'];
  readonly allowEmpty?: boolean;
  readonly options?: readonly Option[];
  readonly type?: string;
}) {
  return (
    <Field label={label} path={edits.path} {...(help === undefined ? {} : { help })}>
      {({ id, describedBy }) =>
        edits.value === undefined || edits.value === null ? (
          <Empty id={id} describedBy={describedBy} fill={() => edits.change('')} />
        ) : (
          <div className="row top">
            <Among options={options}>
              <Term
                id={id}
                label={label}
                edits={edits}
                {...(rows === undefined ? {} : { rows })}
                {...(type === undefined ? {} : { type })}
              />
            </Among>
            {allowEmpty && (
              <button
                type="button"
                className="quiet"
                onClick={() => edits.change(undefined)}
                aria-label={t(`Bỏ ${label}`, `Clear ${label}`)}
              >
                <Icon name="x" size={16} />
              </button>
            )}
          </div>
        )
      }
    </Field>
  );
}

function Empty({
  id,
  describedBy,
  fill,
}: {
  readonly id: string;
  readonly describedBy: string | undefined;
  readonly fill: () => void;
}) {
  const { locked } = useFrame();
  return (
    <button
      type="button"
      id={id}
      className="pick small"
      disabled={locked}
      aria-describedby={describedBy}
      onClick={fill}
    >
      <Icon name="plus" size={14} />
      {t('Đặt giá trị', 'Set a value')}
    </button>
  );
}

const formOptions = formGroups.map((group) => (
  <optgroup key={group.name} label={group.name}>
    {group.forms.map((form) => (
      <option key={form.id} value={form.id}>
        {form.name}
      </option>
    ))}
  </optgroup>
));

export function Term({
  id,
  label,
  edits,
  rows,
  type,
}: {
  readonly id?: string;
  readonly label: string;
  readonly edits: Edits;
  readonly rows?: Frame['fields'];
  readonly type?: string;
}) {
  const { locked } = useFrame();
  // a file may give a number or a yes without `value` around it
  const isBare = typeof edits.value === 'number' || typeof edits.value === 'boolean';
  const term = isBare ? { value: edits.value } : edits.value;
  const form = formOf(term);
  const rowsProps = rows === undefined ? {} : { rows };
  return (
    <div className="term">
      <select
        aria-label={t(`${label}: cách tính`, `${label}: how it comes about`)}
        value={form?.id ?? ''}
        disabled={locked}
        onChange={(event) => {
          const next = termForms.find((each) => each.id === event.target.value);
          if (next !== undefined) edits.change(freshTerm(next, term));
        }}
      >
        {form === undefined && <option value="">{t('công thức chưa biết', 'an unknown formula')}</option>}
        {formOptions}
      </select>
      {form !== undefined && (
        <Body id={id} label={label} edits={{ ...edits, value: term }} form={form} rowsProps={rowsProps} type={type} />
      )}
    </div>
  );
}

function Body({
  id,
  label,
  edits,
  form,
  rowsProps,
  type,
}: {
  readonly id: string | undefined;
  readonly label: string;
  readonly edits: Edits;
  readonly form: TermForm;
  readonly rowsProps: { readonly rows?: Frame['fields'] };
  readonly type: string | undefined;
}) {
  const term = edits.value;
  const own = asObject(edits);
  const main = operand(own, form.id);
  switch (form.shape) {
    case 'path':
      return (
        <PathButton
          label={label}
          value={stringOf(term)}
          choose={edits.change}
          {...rowsProps}
          {...(id === undefined ? {} : { id })}
        />
      );
    case 'literal':
      return <Literal label={label} edits={operand(own, 'value')} {...(type === undefined ? {} : { type })} />;
    case 'fixedRows':
      return <FixedRows label={label} edits={operand(own, 'value')} />;
    case 'rule':
      return <RuleField label={t('Quy định', 'Rule')} edits={main} />;
    case 'figures':
      return (
        <PathButton
          label={label}
          value={stringOf(main.value)}
          choose={main.change}
          wants={isShortText}
          {...rowsProps}
        />
      );
    case 'one':
    case 'date':
    case 'day':
      return <Term label={label} edits={main} {...rowsProps} />;
    case 'later':
    case 'between':
    case 'two':
    case 'many':
      // an operand is a day or a number, whatever the options of the result are
      return (
        <Among options={[]}>
          <Parts label={label} edits={main} fixed={form.shape !== 'many'} rowsProps={rowsProps} />
        </Among>
      );
    case 'byRule':
      return (
        <>
          <RuleField label={t('Quy định', 'Rule')} edits={main} />
          <TermField label={t('Tính trên', 'Of')} edits={at(own, 'of')} allowEmpty={false} {...rowsProps} />
        </>
      );
    case 'holds':
      return <ConditionField label={t('Là “có” khi', 'Yes if')} edits={main} {...rowsProps} />;
    case 'first':
      return <Alternatives label={label} edits={main} />;
    case 'count':
    case 'values':
    case 'run':
      return <RowsTerm label={label} term={own} operator={form.id} />;
    case 'members':
      return <MembersTerm term={own} />;
    case 'records':
      return <RecordsTerm term={own} />;
    case 'cases':
      return <CasesTerm term={own} />;
    default:
      return form satisfies never;
  }
}

function Parts({
  label,
  edits,
  fixed,
  rowsProps,
}: {
  readonly label: string;
  readonly edits: Edits;
  readonly fixed: boolean;
  readonly rowsProps: { readonly rows?: Frame['fields'] };
}) {
  const { locked } = useFrame();
  const parts = listOf(edits.value);
  return (
    <div className="parts">
      {parts.map((part, index) => (
        <div key={index} className="row top">
          <Term
            label={t(`${label}, phần ${index + 1}`, `${label}, part ${index + 1}`)}
            {...rowsProps}
            edits={{
              value: part,
              path: `${edits.path}[${index}]`,
              change: (value, burst) => edits.change(parts.with(index, value ?? ''), burst),
            }}
          />
          {!fixed && !locked && parts.length > 1 && (
            <button
              type="button"
              className="quiet"
              onClick={() => edits.change(parts.toSpliced(index, 1))}
              aria-label={t(`Bỏ phần ${index + 1}`, `Remove part ${index + 1}`)}
            >
              <Icon name="x" size={16} />
            </button>
          )}
        </div>
      ))}
      {!fixed && !locked && (
        <button
          type="button"
          className="pick small"
          onClick={(event) => addAbove(event.currentTarget, () => edits.change([...parts, '']))}
        >
          <Icon name="plus" size={14} />
          {t('Thêm phần', 'Add a part')}
        </button>
      )}
    </div>
  );
}
