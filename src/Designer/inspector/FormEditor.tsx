import { useState } from 'react';
import { useSession } from '../session/context';
import { fieldType, isDate, isNumber, isShortText } from '../model/fieldTypes';
import { canBeCaseTitle } from '../model/follow';
import type { Json, JsonObject } from '../model/json';
import { listOf, objectOf, objectsOf, stringOf } from '../model/json';
import { camel, kebab, text, textOf, uniqueId } from '../model/text';
import { procedureOf, withProcedure } from '../model/workflow';
import { labelFor } from '../words/describe';
import { localise, t } from '../words/locale';
import { describePath, stepGroup } from '../words/paths';
import { mayGiveFixedRows } from '../words/sentences';
import { ConditionField } from './ConditionEditor';
import type { Edits } from './context';
import { asList, at, useInspector, withProperty } from './context';
import { withDerivedId } from './derivedId';
import { AreaField, CheckField, NumberField, SelectField, TextField, TextObject, TextPair } from './fields';
import { addAbove } from './keyboard';
import { ListEditor } from './ListEditor';
import { OfferedKinds } from './OfferedKinds';
import { PartField } from './PartField';
import { ScoresEditor } from './ScoresEditor';
import { More } from './Section';
import { fieldOptions } from './suggestions';
import { TermField } from './TermEditor';
import { TotalSettings } from './TotalSettings';
import { InRow } from './Within';

const optionSources = [
  { id: 'cell-officials', label: { vi: 'Đảng viên chính thức của chi bộ', en: 'Full members of the cell' } },
  {
    id: 'cell-candidates',
    label: { vi: 'Đảng viên được ứng cử vào cấp ủy chi bộ', en: 'Cell members eligible for election' },
  },
  {
    id: 'cell-sponsors',
    label: { vi: 'Đảng viên được giới thiệu người vào Đảng', en: 'Cell members who may sponsor an applicant' },
  },
  { id: 'neighbour-cells', label: { vi: 'Các chi bộ khác cùng đảng bộ', en: 'Other cells of the same committee' } },
  { id: 'cell-members', label: { vi: 'Đảng viên của chi bộ', en: 'Members of the cell' } },
  { id: 'committee-members', label: { vi: 'Cấp ủy viên', en: 'Members of the committee' } },
  {
    id: 'members',
    label: { vi: 'Đảng viên của chi bộ, hoặc cấp ủy viên', en: 'Members of the cell or the committee' },
  },
  {
    id: 'assigned-members',
    label: { vi: 'Cấp ủy viên được phân công dự', en: 'Committee members assigned to the cell' },
  },
  { id: 'meeting-members', label: { vi: 'Thành viên của hội nghị', en: 'Members of the meeting' } },
  { id: 'meeting-officials', label: { vi: 'Đảng viên chính thức của hội nghị', en: 'Full members at the meeting' } },
  { id: 'organisations', label: { vi: 'Các tổ chức đảng', en: 'Organisations' } },
  { id: 'cells', label: { vi: 'Các chi bộ của đảng bộ', en: 'Cells of the committee' } },
  { id: 'dossier-codes', label: { vi: 'Giấy tờ trong hồ sơ', en: 'Papers in the dossier' } },
];

const caseSources = [
  {
    id: 'case.others',
    label: { vi: 'Hồ sơ khác đang mở về cùng đối tượng', en: 'Other open cases about the same subject' },
  },
  { id: 'case.alike', label: { vi: 'Hồ sơ khác đang chờ ở cùng bước', en: 'Other cases at the same step' } },
];

const advancedSettings = [
  'key',
  'help',
  'notBefore',
  'notAfter',
  'prefill',
  'requiredWhen',
  'shownWhen',
  'readOnly',
  'private',
];

const shortcuts = [
  { label: t('Ngày', 'Date'), preset: { type: 'date', future: true } },
  { label: t('Số', 'Number'), preset: { type: 'number' } },
  { label: t('Số tiền', 'Money'), preset: { type: 'money' } },
  {
    label: t('Bảng', 'Table'),
    preset: {
      type: 'repeat',
      fields: [
        { id: 'noiDung', type: 'text', vi: 'Nội dung', en: 'Item', required: true },
        { id: 'soTien', type: 'money', vi: 'Số tiền', en: 'Amount', required: true },
      ],
    },
  },
];

/** The form: fields in the order in which officials fill them in. */
export function FormEditor({
  edits,
  name,
  isColumnList = false,
}: {
  readonly edits: Edits;
  readonly name: string;
  readonly isColumnList?: boolean;
}) {
  const { vocabulary, paths } = useInspector();
  const value = objectsOf(edits.value);
  const types = vocabulary.fieldTypes.filter((type) => !isColumnList || type.id !== 'repeat');
  return (
    <ListEditor
      {...asList(edits)}
      name={name}
      summary={(field) => localise(textOf(field)) || describePath(stringOf(field['id']), paths)}
      detail={(field) =>
        [
          labelFor(vocabulary.fieldTypes, stringOf(field['type'])),
          field['required'] === true ? t('bắt buộc', 'required') : '',
          field['requiredWhen'] !== undefined ? t('bắt buộc có điều kiện', 'conditionally required') : '',
          field['private'] === true ? t('riêng tư', 'private') : '',
        ]
          .filter(Boolean)
          .join(' · ')
      }
      initial={() => ({
        id: uniqueId('truong', new Set(value.map((field) => stringOf(field['id']))), ''),
        type: 'text',
        vi: '',
        required: true,
      })}
      shortcuts={isColumnList ? [] : shortcuts}
      addLabel={isColumnList ? t('Thêm cột', 'Add a column') : t('Thêm trường', 'Add a field')}
      body={(item, field) => (
        <FieldSettings
          edits={item}
          field={field}
          types={types}
          taken={new Set(value.filter((sibling) => sibling !== field).map((sibling) => stringOf(sibling['id'])))}
          {...(isColumnList ? { columns: value } : {})}
        />
      )}
    />
  );
}

function FieldSettings({
  edits,
  field,
  types,
  taken,
  columns = [],
}: {
  readonly edits: Edits<JsonObject>;
  readonly field: JsonObject;
  readonly types: readonly { readonly id: string; readonly label: { readonly vi: string } }[];
  readonly taken: ReadonlySet<string>;
  /** For a column of a group: all columns of that group. */ readonly columns?: readonly JsonObject[];
}) {
  const type = stringOf(field['type']);
  const traits = fieldType(type);
  const inspector = useInspector();
  const { workflow, paths, vocabulary } = inspector;
  const options = fieldOptions(field, inspector);
  const id = stringOf(field['id']);
  // the sources are the rows of a named step, or of the step that sent the case here
  const repeats = [...paths.values()].filter(
    (path) => !path.isUnlisted && path.type === 'repeat' && path.path.includes('.'),
  );
  const foundRows = [...paths.values()].filter((path) => path.type === 'rows');
  const rowSources = [
    ...[...repeats, ...foundRows].map((path) => ({
      id: path.path,
      label: { vi: t(`Các dòng “${path.label}” (${path.group})`, `Rows of “${path.label}” (${path.group})`) },
    })),
    ...[...new Map(repeats.map((path) => [`from.${path.path.split('.').slice(1).join('.')}`, path.label]))].map(
      ([from, label]) => ({
        id: from,
        label: { vi: t(`Các dòng “${label}” của bước vừa chuyển đến`, `Rows of “${label}” from the previous step`) },
      }),
    ),
  ];
  const columnSources = [...paths.values()]
    .filter(({ type, label, group }) => isShortText(type) && label.includes(' › ') && group !== stepGroup)
    .map(({ path }) => ({ id: path, label: text(t('Cột: ', 'Column: ') + describePath(path, paths)) }));
  const termSources = [...paths.values()]
    .filter(({ path, type }) => path.startsWith('terms.') && type === 'any')
    .map(({ path, label }) => ({ id: path, label: text(t('Giá trị tính sẵn: ', 'Named value: ') + label) }));
  const ruleSources = vocabulary.rules
    .filter((rule) => ['grades', 'bands', 'list'].includes(rule.kind))
    .map((rule) => ({
      id: `rule:${rule.id}`,
      label: { vi: t(`Quy định: ${localise(rule.label)}`, `Rule: ${localise(rule.label)}`) },
    }));
  const rows: Edits = {
    value: objectOf(field['example'])['rows'],
    path: `${edits.path}.example`,
    change: (count, undoGroup) =>
      at(edits, 'example').change(count === undefined ? undefined : { rows: count }, undoGroup),
  };
  const named = withDerivedId(edits, { workflow, placeholder: 'truong', taken, toId: camel, separator: '' });
  const hasOptionList = traits.options === 'listed';
  const [lower, upper] = isNumber(type)
    ? [t('Không nhỏ hơn', 'Not less than'), t('Không lớn hơn', 'Not more than')]
    : [t('Không trước', 'Not before'), t('Không sau', 'Not after')];
  // most new date fields are for plans, so they allow future dates by default
  const retype = (next: Json | undefined): void =>
    edits.change(withProperty({ ...field, type: next }, 'future', isDate(stringOf(next)) ? true : undefined));
  const firstBound = isDate(type) ? 'today' : '';
  return (
    <>
      <TextPair label={t('Tên trường', 'Label')} edits={named} />
      <SelectField label={t('Kiểu', 'Type')} edits={{ ...at(edits, 'type'), change: retype }} options={types} />
      <CheckField label={t('Bắt buộc', 'Required')} edits={at(edits, 'required')} />
      {hasOptionList && <QuickOptions edits={at(edits, 'options')} />}
      {hasOptionList && <Options edits={at(edits, 'options')} />}
      {traits.options !== 'none' && (
        <SelectField
          label={t('Lấy danh sách từ', 'Source of choices')}
          edits={at(edits, 'optionsFrom')}
          options={[
            ...optionSources,
            ...rowSources,
            ...(hasOptionList ? [...columnSources, ...termSources, ...caseSources, ...ruleSources] : []),
          ]}
          empty={t('Không', 'None')}
        />
      )}
      {type === 'organisation' && <OfferedKinds edits={at(edits, 'for')} of={type} />}
      {isNumber(type) && (
        <div className="pair">
          <NumberField label={t('Từ', 'Minimum')} edits={at(edits, 'min')} isWhole={type === 'money'} />
          <NumberField label={t('Đến', 'Maximum')} edits={at(edits, 'max')} isWhole={type === 'money'} />
        </div>
      )}
      {isNumber(type) && columns.length > 0 && <TotalSettings edits={edits} column={field} />}
      {type === 'number' && (
        <CheckField
          label={t('Số nguyên (đếm người, phiếu)', 'Whole numbers (people, ballots)')}
          edits={at(edits, 'whole')}
        />
      )}
      {traits.holdsMany && (
        <div className="pair">
          <NumberField
            label={traits.value === 'file' ? t('Ít nhất (tệp)', 'Minimum files') : t('Ít nhất (dòng)', 'Minimum rows')}
            edits={at(edits, 'minItems')}
            isWhole
          />
          <NumberField label={t('Nhiều nhất', 'Maximum')} edits={at(edits, 'maxItems')} isWhole />
        </div>
      )}
      {type === 'repeat' && (
        <div className="f">
          <span className="label">{t('Các cột của bảng', 'Table columns')}</span>
          <InRow of={id}>
            <FormEditor edits={at(edits, 'fields')} name={t('Các cột', 'Columns')} isColumnList />
          </InRow>
        </div>
      )}
      {type === 'scores' && <ScoresEditor edits={edits} />}
      <More
        title={t('Thêm cho trường này', 'More field settings')}
        settings={advancedSettings.map((name) => field[name])}
      >
        {columns.length === 0 && <CaseTitleField field={field} path={edits.path} />}
        <CheckField
          label={t('Điều chính: hiện đầu tiên cho người quyết định', 'Key fact: shown first to the decision maker')}
          edits={at(edits, 'key')}
        />
        <TextObject label={t('Giải thích dưới tên trường', 'Help text')} edits={at(edits, 'help')} />
        {isDate(type) && (
          <CheckField label={t('Được chọn ngày trong tương lai', 'Allow future dates')} edits={at(edits, 'future')} />
        )}
        {traits.hasRange && (
          <>
            <Bounds label={lower} edits={at(edits, 'notBefore')} first={firstBound} columns={columns} />
            <Bounds label={upper} edits={at(edits, 'notAfter')} first={firstBound} columns={columns} />
          </>
        )}
        <InRow of={mayGiveFixedRows(field['prefill']) ? id : ''}>
          <TermField
            label={t('Điền sẵn', 'Default value')}
            edits={at(edits, 'prefill')}
            options={options}
            rows={columns}
          />
        </InRow>
        <ConditionField label={t('Bắt buộc khi', 'Required when')} edits={at(edits, 'requiredWhen')} />
        <ConditionField label={t('Chỉ hiện khi', 'Shown when')} edits={at(edits, 'shownWhen')} />
        <CheckField label={t('Chỉ để xem', 'Read only')} edits={at(edits, 'readOnly')} />
        <CheckField
          label={t('Riêng tư: không hiện ở danh sách, thư, nhật ký', 'Private: hidden from lists, emails and logs')}
          edits={at(edits, 'private')}
        />
        <CheckField
          label={t('Nhận dạng: không có hai hồ sơ đang mở cùng giá trị', 'Identifier: unique among open cases')}
          edits={at(edits, 'identity')}
        />
        {columns.length > 0 && (
          <CheckField label={t('Không có hai dòng cùng giá trị', 'No duplicate values')} edits={at(edits, 'unique')} />
        )}
        {type === 'repeat' ? (
          <NumberField label={t('Ví dụ (bản dùng thử): số dòng', 'Example (demo): rows')} edits={rows} isWhole />
        ) : (
          <TermField
            label={t('Ví dụ (bản dùng thử)', 'Example (demo)')}
            edits={at(edits, 'example')}
            options={traits.options === 'register' ? optionSources : options}
            type={type}
            rows={columns}
          />
        )}
        <PartField edits={at(edits, 'part')} empty={t('Phần cuối', 'Last part')} />
        <TextField
          label={t('Mã trường', 'Field ID')}
          help={t('Điều kiện và thư gọi trường bằng mã này.', 'Conditions and emails refer to the field by this ID.')}
          edits={at(edits, 'id')}
          mono
        />
      </More>
    </>
  );
}

/** Whether this field is the case title in lists and emails. */
function CaseTitleField({ field, path }: { readonly field: JsonObject; readonly path: string }) {
  const session = useSession();
  const { workflow, step } = useInspector();
  const title = `${step}.${stringOf(field['id'])}`;
  const chosen = procedureOf(workflow)['title'] === title;
  if (step === undefined || !(chosen || canBeCaseTitle(field))) return null;
  return (
    <CheckField
      label={t('Hồ sơ mang tên theo trường này', 'Use as the case title')}
      edits={{
        value: chosen,
        path: `${path}.title`,
        change: (next) =>
          session.edit((before) => {
            const { title: _, ...rest } = procedureOf(before);
            return withProcedure(before, next === true ? { ...rest, title } : rest);
          }),
      }}
    />
  );
}

/**
 * While a field has no choices, the user can type them all here, one per line. They are applied during typing, so
 * nothing moves when the user clicks elsewhere.
 */
function QuickOptions({ edits }: { readonly edits: Edits }) {
  const { locked } = useInspector();
  const [typed, setTyped] = useState<string>();
  if (locked || (typed === undefined && listOf(edits.value).length > 0)) return null;
  const applyLines = (lines: string) => {
    setTyped(lines);
    const taken = new Set<string>();
    const options = lines
      .split('\n')
      .map((line) => line.trim())
      .filter(Boolean)
      .map((vi) => {
        const id = uniqueId(kebab(vi), taken);
        taken.add(id);
        return { id, vi };
      });
    edits.change(options.length === 0 ? undefined : options, 'typed');
  };
  return (
    <AreaField
      label={t('Các lựa chọn, mỗi dòng một lựa chọn', 'Choices (one per line)')}
      edits={{ value: typed ?? '', path: `${edits.path}.typed`, change: (next) => applyLines(stringOf(next)) }}
    />
  );
}

function Options({ edits }: { readonly edits: Edits }) {
  const value = objectsOf(edits.value);
  const { workflow } = useInspector();
  const taken = (option: JsonObject) =>
    new Set(value.filter((sibling) => sibling !== option).map((sibling) => stringOf(sibling['id'])));
  const named = (item: Edits<JsonObject>, option: JsonObject): Edits<JsonObject> =>
    withDerivedId(item, { workflow, placeholder: 'lua-chon', taken: taken(option) });
  return (
    <div className="f">
      <span className="label">{t('Các lựa chọn', 'Choices')}</span>
      <ListEditor
        {...asList(edits)}
        name={t('Các lựa chọn', 'Choices')}
        summary={(option) => localise(textOf(option))}
        initial={() => ({ id: uniqueId('lua-chon', new Set(value.map((sibling) => stringOf(sibling['id'])))), vi: '' })}
        addLabel={t('Thêm lựa chọn', 'Add a choice')}
        body={(item, option) => (
          <>
            <TextPair label={t('Tên lựa chọn', 'Label')} edits={named(item, option)} />
            <TextField
              label={t('Mã', 'ID')}
              edits={at(item, 'id')}
              mono
              {...(taken(option).has(stringOf(option['id']))
                ? { help: t('Mã này đã có ở lựa chọn khác.', 'Another choice already uses this ID.') }
                : {})}
            />
          </>
        )}
      />
    </div>
  );
}

/** Edits the lower or the upper bounds of a date or a number. */
function Bounds({
  label,
  edits,
  first,
  columns,
}: {
  readonly label: string;
  readonly edits: Edits;
  readonly first: string;
  readonly columns: readonly JsonObject[];
}) {
  const { locked } = useInspector();
  const terms = listOf(edits.value);
  const put = (next: readonly Json[], undoGroup?: string) =>
    edits.change(next.length === 0 ? undefined : next, undoGroup);
  return (
    <div className="f" data-path={edits.path}>
      <span className="label">{label}</span>
      {terms.map((term, index) => (
        <TermField
          key={index}
          rows={columns}
          label={t(`${label} (${index + 1})`, `${label} (${index + 1})`)}
          edits={{
            value: term,
            path: `${edits.path}[${index}]`,
            change: (next, undoGroup) =>
              put(next === undefined ? terms.toSpliced(index, 1) : terms.with(index, next), undoGroup),
          }}
        />
      ))}
      {!locked && (
        <button
          type="button"
          className="pick small"
          onClick={(event) => addAbove(event.currentTarget, () => put([...terms, first]))}
          aria-label={t(`${label}: thêm giới hạn`, `${label}: add a limit`)}
        >
          {first === 'today' ? t('Thêm ngày', 'Add a date') : t('Thêm giới hạn', 'Add a limit')}
        </button>
      )}
    </div>
  );
}
