import type { JsonObject } from '../model/json';
import { objectsOf, stringOf } from '../model/json';
import { text } from '../model/text';
import { activitiesOf, labelOf, unwrapped } from '../model/workflow';
import type { KnownPath } from '../words/paths';
import { columnsOf, formColumns, isRows } from '../words/paths';
import { recordColumns, recordFields } from '../words/recordPaths';
import { t, localise } from '../words/locale';
import { describeAlternative, describeTerm } from '../words/sentences';
import { optionsAt } from '../words/values';
import { ConditionField } from './ConditionEditor';
import { usePublishedWorkflows } from './publishedWorkflows';
import { ManyField, SelectField } from './fields';
import type { Edits } from './context';
import { at, useInspector } from './context';
import { KeyedField } from './KeyedField';
import { ListEditor } from './ListEditor';
import { Literal } from './Literal';
import { Loading } from './Loading';
import { NamedField } from './NamedField';
import { PathButton } from './pickers';
import { columnOption, columnOptions } from './suggestions';
import { TermField } from './TermEditor';
import { InRow } from './Within';

/** The editors of terms that have several named parts. */

interface TermProps {
  readonly term: Edits<JsonObject>;
}

interface ListProps {
  readonly label: string;
  readonly edits: Edits;
}

/** The property that names the operator. It stays when it is emptied, so that the term keeps its form. */
export function operand(term: Edits<JsonObject>, operator: string): Edits {
  const edits = at(term, operator);
  return { ...edits, change: (value, undoGroup) => edits.change(value ?? '', undoGroup) };
}

/** Edits a list of alternatives. The term takes the first value whose condition holds. */
export function Alternatives({ label, edits }: ListProps) {
  const inspector = useInspector();
  return (
    <ListEditor
      {...edits}
      value={objectsOf(edits.value)}
      name={label}
      summary={(choice) => describeAlternative(choice, inspector)}
      initial={() => ({ is: '' })}
      addLabel={t('Thêm trường hợp', 'Add a condition')}
      empty={t('Trường hợp đúng đầu tiên cho giá trị.', 'The first matching condition sets the value.')}
      body={(choice) => (
        <>
          <ConditionField
            label={t('Nếu', 'If')}
            help={t('Để trống: mọi trường hợp còn lại.', 'Leave empty to match everything else.')}
            edits={at(choice, 'when')}
          />
          <TermField
            label={t('Thì lấy', 'Then')}
            edits={at(choice, 'is')}
            options={inspector.options ?? []}
            allowEmpty={false}
          />
        </>
      )}
    />
  );
}

/** Edits the fixed rows that prefill a list in a form. */
export function FixedRows({ label, edits }: ListProps) {
  const inspector = useInspector();
  const columns = columnsOf(inspector.paths, inspector.list ?? '');
  return (
    <ListEditor
      {...edits}
      value={objectsOf(edits.value)}
      name={label}
      summary={(row) => describeTerm({ value: [row] }, inspector)}
      initial={() => ({})}
      addLabel={t('Thêm dòng', 'Add a row')}
      body={(row) =>
        columns.map((column) => {
          const cell = at(row, column.path);
          return (
            <div key={column.path} className="f" data-path={cell.path}>
              <span className="label">{column.label}</span>
              <Literal
                label={column.label}
                edits={{
                  ...cell,
                  change: (value, undoGroup) => cell.change(value === '' ? undefined : value, undoGroup),
                }}
                type={column.type}
                options={optionsAt(column.path, inspector)}
              />
            </div>
          );
        })
      }
    />
  );
}

/** Counts or filters the rows of a list. */
export function RowsTerm({
  label,
  term,
  operator,
}: TermProps & { readonly label: string; readonly operator: 'count' | 'values' | 'run' }) {
  const { paths } = useInspector();
  const source = at(term, operator);
  const list = stringOf(source.value);
  const columns = columnOptions(paths, list);
  return (
    <>
      <PathButton label={label} value={list} choose={source.change} wants={isRows} />
      <InRow of={list}>
        <ConditionField label={t('Chỉ các dòng có', 'Row filter')} edits={at(term, 'that')} />
        {operator === 'run' && (
          <NamedField label={t('Cột ghi năm', 'Year column')} edits={at(term, 'by')} options={columns} />
        )}
        {operator === 'values' && (
          <>
            <NamedField
              label={t('Chỉ lấy cột', 'Column to return')}
              help={t('Để trống: cả dòng.', 'Leave empty to return whole rows.')}
              edits={at(term, 'of')}
              options={columns}
            />
            <ComputedColumns term={term} />
          </>
        )}
      </InRow>
      {operator === 'count' && <Equalities term={term} columns={columnsOf(paths, list)} />}
    </>
  );
}

/** Computed rows usually prefill a form, so the columns of the forms are offered. */
function ComputedColumns({ term }: TermProps) {
  const { paths } = useInspector();
  const columns = formColumns(paths);
  return (
    <KeyedField
      label={t('Cột tính thêm', 'Computed columns')}
      edits={at(term, 'with')}
      keys={columns.map(columnOption)}
      addLabel={t('Chọn cột', 'Choose a column')}
    >
      {(entry, name, id) => (
        <TermField
          label={name}
          edits={entry}
          options={columns.filter(({ path }) => path === id).flatMap((column) => column.options)}
        />
      )}
    </KeyedField>
  );
}

export const MembersTerm = ({ term }: TermProps) => (
  <>
    <ConditionField label={t('Đảng viên nào', 'Which members')} edits={operand(term, 'members')} />
    <TermField
      label={t('Thuộc tổ chức', 'In the organisation')}
      help={t('Để trống: tổ chức của hồ sơ.', 'Leave empty to use the case’s organisation.')}
      edits={at(term, 'of')}
    />
    <ComputedColumns term={term} />
  </>
);

/** Edits the values that columns must equal. These values are computed for the case, not for each row. */
function Equalities({ term, columns }: TermProps & { readonly columns: readonly KnownPath[] }) {
  return (
    <KeyedField
      label={t('Chỉ khi cột bằng', 'Only where a column equals')}
      edits={at(term, 'where')}
      keys={columns.map(columnOption)}
      addLabel={t('Chọn cột', 'Choose a column')}
    >
      {(entry, name, id) => (
        <TermField label={name} edits={entry} options={columns.find(({ path }) => path === id)?.options ?? []} />
      )}
    </KeyedField>
  );
}

const rowCount = { id: 'count', label: text('Số dòng', 'Number of rows') };

export function RecordsTerm({ term }: TermProps) {
  const { vocabulary } = useInspector();
  const kind = operand(term, 'records');
  const fields = recordFields(stringOf(kind.value), vocabulary).filter(({ path }) => path !== 'keptBy');
  return (
    <>
      <SelectField label={t('Sổ theo dõi', 'Record type')} edits={kind} options={vocabulary.records ?? []} />
      <TermField label={t('Chỉ của đảng viên', 'Only for member')} edits={at(term, 'member')} />
      <TermField label={t('Chỉ do tổ chức này quản lý', 'Only those managed by')} edits={at(term, 'keptBy')} />
      <Equalities term={term} columns={fields} />
      <SelectField
        label={t('Chỉ lấy', 'Return')}
        edits={at(term, 'give')}
        options={[rowCount, ...recordColumns(stringOf(kind.value), vocabulary).map(columnOption)]}
        empty={t('Cả dòng', 'Whole rows')}
      />
    </>
  );
}

const caseFigures = [
  { id: 'attendance', label: text('Tỷ lệ dự họp', 'Attendance') },
  { id: 'score', label: text('Điểm bình quân', 'Average score') },
];

export function CasesTerm({ term }: TermProps) {
  const { vocabulary } = useInspector();
  const procedure = operand(term, 'cases');
  const { found, isLoading } = usePublishedWorkflows([stringOf(procedure.value)]);
  const ends = found.flatMap(activitiesOf).filter((step) => step.type === 'Elsa.Finish');
  const results = new Map(ends.map((end) => [stringOf(unwrapped(end['result'])) || end.id, localise(labelOf(end))]));
  results.set('no-entry', t('Chưa có thông tin', 'No entry'));
  results.set('merged', t('Đã gộp vào hồ sơ khác', 'Merged into another case'));
  return (
    <>
      <SelectField label={t('Quy trình', 'Procedure')} edits={procedure} options={vocabulary.published ?? []} />
      <TermField label={t('Từ ngày', 'Since')} edits={at(term, 'since')} allowEmpty={false} />
      {isLoading ? (
        <Loading />
      ) : (
        <ManyField
          label={t('Chỉ với kết quả', 'Only with these results')}
          edits={at(term, 'ended')}
          options={[...results].map(([id, label]) => ({ id, label }))}
        />
      )}
      <SelectField
        label={t('Số liệu', 'Statistic')}
        edits={at(term, 'give')}
        options={caseFigures}
        empty={t('Số hồ sơ', 'Number of cases')}
      />
    </>
  );
}
