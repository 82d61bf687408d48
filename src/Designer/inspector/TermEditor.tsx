import { isDate, isShortText } from '../model/fieldTypes';
import type { JsonObject } from '../model/json';
import { listOf, objectsOf, stringOf } from '../model/json';
import type { Option } from '../model/kinds';
import { activitiesOf } from '../model/workflow';
import { t } from '../words/locale';
import { AddButton, ClearButton, RemoveButton } from './buttons';
import { ConditionField } from './ConditionEditor';
import type { Edits, InspectorScope } from './context';
import { asObject, at, useInspector } from './context';
import type { Control } from './fields';
import { Field } from './fields';
import { addAbove } from './keyboard';
import { Literal } from './Literal';
import { PathButton, RuleField } from './pickers';
import { fieldsOfType } from './suggestions';
import type { TermForm } from './termForms';
import { formGroups, formOf, initialTerm, mayGiveDate, termForms } from './termForms';
import { Alternatives, CasesTerm, FixedRows, MembersTerm, operand, RecordsTerm, RowsTerm } from './termParts';
import { WithOptions } from './Within';

/** Edits a term: a field of the case, a fixed value, a rule value or a computation. */
export function TermField({
  label,
  help,
  edits,
  rows,
  allowEmpty = true,
  type,
  options = [],
}: Control & {
  readonly rows?: InspectorScope['fields'] | undefined;
  readonly allowEmpty?: boolean;
  readonly options?: readonly Option[];
  readonly type?: string | undefined;
}) {
  const { locked } = useInspector();
  return (
    <Field label={label} path={edits.path} help={help}>
      {({ id, describedBy }) =>
        edits.value === undefined || edits.value === null ? (
          <AddButton id={id} disabled={locked} aria-describedby={describedBy} onClick={() => edits.change('')}>
            {t('Đặt giá trị', 'Set a value')}
          </AddButton>
        ) : (
          <div className="row top">
            <WithOptions options={options}>
              <Term id={id} label={label} edits={edits} rows={rows} type={type} />
            </WithOptions>
            {allowEmpty && <ClearButton label={label} edits={edits} />}
          </div>
        )
      }
    </Field>
  );
}

const formOptions = (fits: (form: TermForm) => boolean) =>
  formGroups.map((group) => (
    <optgroup key={group.name} label={group.name}>
      {group.forms.filter(fits).map((form) => (
        <option key={form.id} value={form.id}>
          {form.name}
        </option>
      ))}
    </optgroup>
  ));

/** By default, “days between” uses the first two dates of the first form that has two. */
function defaultDaysBetween({ workflow, step: edited }: InspectorScope): JsonObject {
  const dates = activitiesOf(workflow).map((step) =>
    fieldsOfType(objectsOf(step['fields']), isDate).map(({ id }) => (step.id === edited ? id : `${step.id}.${id}`)),
  );
  return { daysBetween: dates.find((ofStep) => ofStep.length > 1)?.slice(0, 2) ?? ['', ''] };
}

const lengthChoice = { id: 'daysBetween', label: t('Số ngày giữa hai ngày…', 'Days between two dates…') };

interface TermProps {
  readonly id?: string | undefined;
  readonly label: string;
  readonly edits: Edits;
  readonly rows?: InspectorScope['fields'] | undefined;
  readonly type?: string | undefined;
}

export function Term({ id, label, edits, rows, type }: TermProps) {
  const inspector = useInspector();
  const { locked } = inspector;
  // a file may give a number or a boolean without `value` around it
  const isBare = typeof edits.value === 'number' || typeof edits.value === 'boolean';
  const term = isBare ? { value: edits.value } : edits.value;
  const form = formOf(term);
  return (
    <div className="term">
      <select
        aria-label={t(`${label}: cách tính`, `${label}: value type`)}
        value={form?.id ?? ''}
        disabled={locked}
        onChange={(event) => {
          const next = termForms.find((candidate) => candidate.id === event.target.value);
          if (next?.id === lengthChoice.id && term === '') edits.change(defaultDaysBetween(inspector));
          else if (next !== undefined) edits.change(initialTerm(next, term));
        }}
      >
        {form === undefined && <option value="">{t('công thức chưa biết', 'an unknown formula')}</option>}
        {formOptions((offered) => type !== 'date' || offered === form || mayGiveDate(offered))}
      </select>
      {form !== undefined && (
        <Body id={id} label={label} edits={{ ...edits, value: term }} form={form} rows={rows} type={type} />
      )}
    </div>
  );
}

function Body({ id, label, edits, form, rows, type }: TermProps & { readonly form: TermForm }) {
  const inspector = useInspector();
  const term = edits.value;
  const termEdits = asObject(edits);
  const main = operand(termEdits, form.id);
  switch (form.shape) {
    case 'path':
      return (
        <PathButton
          label={label}
          value={stringOf(term)}
          choose={(path) => edits.change(path === lengthChoice.id ? defaultDaysBetween(inspector) : path)}
          wants={type === 'date' ? isDate : undefined}
          extra={edits.path.endsWith('.field') ? [lengthChoice] : []}
          rows={rows}
          id={id}
        />
      );
    case 'literal':
      return <Literal label={label} edits={operand(termEdits, 'value')} type={type} />;
    case 'fixedRows':
      return <FixedRows label={label} edits={operand(termEdits, 'value')} />;
    case 'rule':
      return <RuleField label={t('Quy định', 'Rule')} edits={main} />;
    case 'figures':
      return (
        <PathButton label={label} value={stringOf(main.value)} choose={main.change} wants={isShortText} rows={rows} />
      );
    case 'one':
    case 'date':
    case 'day':
      return <Term label={label} edits={main} rows={rows} />;
    case 'later':
    case 'between':
    case 'two':
    case 'many':
      // an operand is a day or a number, whatever the options of the result are
      return (
        <WithOptions options={[]}>
          <Parts label={label} edits={main} shape={form.shape} rows={rows} />
        </WithOptions>
      );
    case 'byRule':
      return (
        <>
          <RuleField label={t('Quy định', 'Rule')} edits={main} />
          <TermField label={t('Tính trên', 'Based on')} edits={at(termEdits, 'of')} allowEmpty={false} rows={rows} />
        </>
      );
    case 'holds':
      return <ConditionField label={t('Là “có” khi', 'Yes if')} edits={main} rows={rows} />;
    case 'first':
      return <Alternatives label={label} edits={main} />;
    case 'count':
    case 'values':
    case 'run':
      return <RowsTerm label={label} term={termEdits} operator={form.id} />;
    case 'members':
      return <MembersTerm term={termEdits} />;
    case 'records':
      return <RecordsTerm term={termEdits} />;
    case 'cases':
      return <CasesTerm term={termEdits} />;
    default:
      return form satisfies never;
  }
}

function Parts({ label, edits, shape, rows }: TermProps & { readonly shape: TermForm['shape'] }) {
  const { locked } = useInspector();
  const fixed = shape !== 'many';
  const parts = listOf(edits.value);
  return (
    <div className="parts">
      {parts.map((part, index) => (
        <div key={index} className="row top">
          <Term
            label={t(`${label}, phần ${index + 1}`, `${label}, part ${index + 1}`)}
            rows={rows}
            type={shape === 'between' || (shape === 'later' && index === 0) ? 'date' : undefined}
            edits={{
              value: part,
              path: `${edits.path}[${index}]`,
              change: (value, undoGroup) => edits.change(parts.with(index, value ?? ''), undoGroup),
            }}
          />
          {!fixed && !locked && parts.length > 1 && (
            <RemoveButton
              label={t(`Bỏ phần ${index + 1}`, `Remove part ${index + 1}`)}
              remove={() => edits.change(parts.toSpliced(index, 1))}
            />
          )}
        </div>
      ))}
      {!fixed && !locked && (
        <AddButton onClick={(event) => addAbove(event.currentTarget, () => edits.change([...parts, '']))}>
          {t('Thêm phần', 'Add a part')}
        </AddButton>
      )}
    </div>
  );
}
