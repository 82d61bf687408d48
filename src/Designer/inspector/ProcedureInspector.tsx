import { useSession } from '../editor/context';
import type { ProblemIndex } from '../editor/problems';
import { Icon } from '../icons/Icon';
import { fitsInSentence } from '../model/fieldTypes';
import { withSubject } from '../model/follow';
import type { Json, JsonObject } from '../model/json';
import { isObject, objectOf, objectsOf, stringOf, stringsOf } from '../model/json';
import type { Text } from '../model/text';
import { uniqueId, textIn, textOf, withTextIn } from '../model/text';
import { matterOf, procedureOf, withoutOverrides, withProcedure } from '../model/workflow';
import { PaperButtons } from '../papers/PaperButtons';
import { ScheduleEditor } from '../reminders/ScheduleEditor';
import { describeDeadline, describeAssignees } from '../words/describe';
import { t, localise } from '../words/locale';
import { describeCondition } from '../words/sentences';
import { AccessEditor } from './AccessEditor';
import { ClassField } from './ClassField';
import { ConditionField } from './ConditionEditor';
import { FeedEditor } from './FeedEditor';
import { AreaField, CheckField, ManyField, SelectField, SplitText, TextField, TextObject, TextPair } from './fields';
import { FormEditor } from './FormEditor';
import type { Edits } from './context';
import { at, useInspector } from './context';
import { ListEditor } from './ListEditor';
import { NamedField } from './NamedField';
import { OfferedKinds } from './OfferedKinds';
import { OpeningsEditor, periods } from './OpeningsEditor';
import { BasisField, EffectsEditor, JsonEditor, Printed } from './others';
import { PathField, RuleField, StepField } from './pickers';
import { Daily, Interrupt, Terms } from './procedureParts';
import { ExampleDates } from './ExampleDates';
import { RelatedEditor } from './RelatedEditor';
import { RulesOnEditor } from './RulesOnEditor';
import { countSummary, Section } from './Section';
import { FollowUpCasesEditor } from './FollowUpCasesEditor';
import { SituationsEditor } from './SituationsEditor';
import { columnOptions, paperDates, paperNumbers, paperOutcomes, papersOf } from './suggestions';
import { TermField } from './TermEditor';
import { AssigneeEditor } from './AssigneeEditor';

const subjects = [
  { id: 'applicant', label: { vi: 'Người xin vào Đảng', en: 'An applicant' } },
  { id: 'member', label: { vi: 'Đảng viên', en: 'A Party member' } },
  { id: 'organisation', label: { vi: 'Tổ chức đảng', en: 'An organisation' } },
];

export function ProcedureInspector({ problemIndex }: { readonly problemIndex: ProblemIndex }) {
  const session = useSession();
  const inspector = useInspector();
  const { workflow, vocabulary, paths, problems } = inspector;
  const procedure = procedureOf(workflow);
  const own: Edits<JsonObject> = {
    value: procedure,
    path: '',
    change: (next, undoGroup) =>
      session.edit(
        (before) => withProcedure(before, next ?? {}),
        '',
        undoGroup === undefined ? undefined : `procedure.${undoGroup}`,
      ),
  };
  const top = (property: 'name' | 'description') => ({
    property,
    value: { vi: workflow[property] ?? '', en: textIn(procedure, property).en },
    change: ({ vi, en = '' }: Text, undoGroup: string) =>
      session.edit(
        (before) => withProcedure({ ...before, [property]: vi }, withTextIn(procedureOf(before), property, 'en', en)),
        '',
        undoGroup,
      ),
  });
  const start = at(own, 'start');
  const starting: Edits<JsonObject> = { value: objectOf(start.value), path: 'start', change: start.change };
  const list = (property: string) => ({
    value: objectsOf(procedure[property]),
    path: property,
    change: (next: readonly JsonObject[], undoGroup?: string) => at(own, property).change(next, undoGroup),
  });
  const general = problems.filter((problem) => problem.path === null || problem.path === '');
  const spans = list('spans');
  const interrupts = list('interrupts');
  const dossier = list('dossier');
  const papers = list('papers');
  return (
    <div className="inspector-body">
      <p className="kind-line">
        <Icon name="workflow" size={16} />
        {t('Quy trình', 'Procedure')}
        <small>{t('Bấm vào một bước để xem thuộc tính của bước.', 'Click a step to see its properties.')}</small>
      </p>
      {general.length > 0 && (
        <ul className="general">
          {general.map((problem, index) => (
            <li key={index} className={problem.severity}>
              <Icon name="triangleAlert" size={15} />
              {localise(problem.text)}
            </li>
          ))}
        </ul>
      )}
      <SplitText label={t('Tên quy trình', 'Procedure name')} {...top('name')} />
      <SplitText label={t('Mô tả', 'Description')} control={AreaField} {...top('description')} />
      <TextField
        label={t('Ký hiệu hồ sơ', 'Case number prefix')}
        help={t('Đứng trước số hồ sơ: KN 2026/0147.', 'Appears before the number: KN 2026/0147.')}
        edits={at(own, 'prefix')}
      />
      <SelectField
        label={t('Hồ sơ về', 'Case subject')}
        edits={{ ...at(own, 'subject'), change: (next) => session.edit(withSubject(stringOf(next))) }}
        options={subjects}
      />
      <PathField
        label={t('Gọi hồ sơ theo trường', 'Case title')}
        help={t('Để trống: theo tên đối tượng.', 'Leave empty to use the subject’s name.')}
        edits={at(own, 'title')}
        wants={fitsInSentence}
      />
      <ClassField label={t('Mức bảo mật', 'Confidentiality')} edits={at(own, 'class')} options={vocabulary.classes} />
      <SelectField
        label={t('Việc theo bảng thẩm quyền', 'Matter in the competence table')}
        help={t(
          'Bảng thẩm quyền cho biết cấp nào đề nghị, cấp nào quyết định việc này.',
          'The competence table says who proposes and who decides in this matter.',
        )}
        edits={{
          ...at(own, 'matter'),
          value: vocabulary.matters.some((matter) => matter.id === matterOf(workflow))
            ? matterOf(workflow)
            : procedure['matter'],
        }}
        options={vocabulary.matters}
        empty={t('Không theo bảng thẩm quyền', 'Do not use the competence table')}
      />
      <PathField
        label={t('Xét thẩm quyền theo tổ chức ở trường', 'Determine competence for the organisation in')}
        help={t('Để trống: tổ chức của hồ sơ.', 'Leave empty to use the case’s organisation.')}
        edits={at(own, 'matterAt')}
        wants={(type) => type === 'organisation'}
      />
      <FeedEditor edits={at(own, 'feeds')} />
      <SelectField
        label={t('Nhóm quy trình', 'Topic')}
        edits={at(own, 'topic')}
        options={vocabulary.topics}
        empty={t('Chưa chọn', 'None')}
      />
      <SituationsEditor edits={at(own, 'situations')} />
      <Section
        title={t('Ai bắt đầu', 'Who can open a case')}
        summary={describeAssignees(starting.value?.['who'], vocabulary)}
        path="start"
      >
        <AssigneeEditor edits={at(starting, 'who')} name={t('Ai bắt đầu', 'Who can open a case')} />
        <CheckField
          label={t('Một đối tượng có thể có nhiều hồ sơ cùng lúc', 'Allow several open cases per subject')}
          edits={{
            value: starting.value?.['single'] === false,
            path: 'start.single',
            change: (next) => at(starting, 'single').change(next === true ? false : undefined),
          }}
        />
        {procedure['subject'] !== 'applicant' && (
          <OfferedKinds edits={at(starting, 'for')} of={stringOf(procedure['subject'])} />
        )}
        <CheckField
          label={t('Chỉ dùng sau khi có quyết định cho phép', 'Disabled until authorised by a decision')}
          edits={at(starting, 'byOrder')}
        />
        <SelectField
          label={t('Mỗi kỳ chỉ một hồ sơ', 'One case per period')}
          edits={at(starting, 'every')}
          options={periods}
          empty={t('Không đặt', 'Not set')}
        />
        {procedure['subject'] === 'applicant' && (
          <TextObject
            label={t('Câu hỏi họ tên người mới', 'Label for a new person’s name')}
            help={t('Để trống: “Họ và tên người xin vào Đảng”.', 'Leave empty to ask for the applicant’s name.')}
            edits={at(starting, 'asks')}
          />
        )}
        <CheckField
          label={t('Được hủy hồ sơ lập nhầm', 'Allow discarding a case opened by mistake')}
          edits={discardingOf(own)}
        />
        <Daily edits={at(starting, 'daily')} />
        <div className="f">
          <span className="label">{t('Tự mở theo kỳ', 'Recurring cases')}</span>
          <OpeningsEditor edits={at(starting, 'openings')} name={t('Tự mở theo kỳ', 'Recurring cases')} />
        </div>
      </Section>
      <AccessEditor edits={at(own, 'circle')} />
      <Section
        title={t('Danh mục giấy tờ', 'Dossier')}
        summary={countSummary(dossier.value, 'giấy tờ', 'paper')}
        path="dossier"
      >
        <ListEditor
          {...dossier}
          name={t('Danh mục giấy tờ', 'Dossier')}
          summary={(line) => `${stringOf(line['code'])} – ${localise(textOf(line))}`}
          detail={(line) =>
            [
              line['required'] === true ? t('phải có', 'required') : t('nếu có', 'optional'),
              line['when'] === undefined ? '' : describeCondition(line['when'], { paths, vocabulary }),
            ]
              .filter(Boolean)
              .join(' · ')
          }
          initial={() => ({
            code: uniqueId('GT', new Set(dossier.value.map((line) => stringOf(line['code'])))),
            vi: '',
            required: true,
          })}
          addLabel={t('Thêm giấy tờ', 'Add a paper')}
          empty={t('Chưa có giấy tờ nào.', 'No papers yet.')}
          body={(item) => (
            <>
              <TextPair label={t('Tên giấy tờ', 'Name')} edits={item} />
              <TextField label={t('Mẫu số', 'Code')} edits={at(item, 'code')} />
              <CheckField
                label={t('Phải có', 'Required')}
                edits={{ ...at(item, 'required'), change: (value) => at(item, 'required').change(value === true) }}
              />
              <ConditionField label={t('Chỉ đòi khi', 'Required only when')} edits={at(item, 'when')} />
              <BasisField label={t('Căn cứ', 'Legal basis')} edits={at(item, 'basis')} />
              <SelectField
                label={t('Mức bảo mật', 'Confidentiality')}
                edits={at(item, 'class')}
                options={vocabulary.classes}
                empty={t('Như hồ sơ', 'Same as the case')}
              />
            </>
          )}
        />
      </Section>
      <Section
        title={t('Văn bản in ra', 'Printed papers')}
        summary={countSummary(papers.value, 'văn bản', 'paper')}
        path="papers"
      >
        <ListEditor
          {...papers}
          change={(next, undoGroup) => papers.change(next, undoGroup)}
          name={t('Văn bản in ra', 'Printed papers')}
          summary={(paper) => `${stringOf(paper['code'])} – ${localise(textOf(paper))}`}
          initial={() => ({
            code: uniqueId('VB', new Set(papers.value.map((paper) => stringOf(paper['code'])))),
            vi: '',
            of: [],
            issuer: 'handler',
          })}
          addLabel={t('Thêm văn bản', 'Add a paper')}
          empty={t('Chưa có văn bản nào in từ các bước.', 'None yet.')}
          body={(item, paper) => (
            <>
              <TextPair label={t('Tên văn bản', 'Name')} edits={item} />
              <TextField label={t('Mẫu số', 'Code')} edits={at(item, 'code')} />
              <StepField
                label={t('In từ bước, sự việc', 'Source steps or interrupts')}
                edits={{ ...at(item, 'of'), change: (value) => at(item, 'of').change(value ?? []) }}
                many
                interrupts={interrupts.value}
              />
              <ManyField
                label={t('Chỉ với kết quả', 'Only for these outcomes')}
                edits={at(item, 'outcomes')}
                options={paperOutcomes(paper, inspector)}
              />
              <TextField label={t('Ký hiệu', 'Series')} edits={at(item, 'series')} />
              <SelectField
                label={t('Nơi ban hành', 'Issued by')}
                edits={at(item, 'issuer')}
                options={[
                  { id: 'handler', label: { vi: 'Tổ chức của người xử lý', en: 'The assignee’s organisation' } },
                  {
                    id: 'body',
                    label: { vi: 'Tổ chức có tập thể biểu quyết', en: 'The organisation whose body voted' },
                  },
                  ...vocabulary.places.filter((place) => place.id !== 'handler'),
                ]}
              />
              <NamedField
                label={t('Số lấy từ trường', 'Number field')}
                help={t('Để trống: ghi số bằng tay.', 'Leave empty to write the number by hand.')}
                edits={at(item, 'numberField')}
                options={paperNumbers(paper, paths)}
              />
              <NamedField
                label={t('Ngày lấy từ trường', 'Date field')}
                help={t('Để trống: ngày thực hiện của bước.', 'Leave empty to use the step’s event date.')}
                edits={at(item, 'dateField')}
                options={paperDates(paper, paths)}
              />
              <Printed edits={item} />
            </>
          )}
        />
        <PaperButtons problemIndex={problemIndex} />
      </Section>
      <Section
        title={t('Thời hạn nhiều bước', 'Multi-step deadlines')}
        summary={countSummary(spans.value, 'thời hạn', 'deadline')}
        path="spans"
      >
        <ListEditor
          {...spans}
          name={t('Thời hạn nhiều bước', 'Multi-step deadlines')}
          summary={(span) => localise(textOf(span))}
          detail={(span) => describeDeadline(span, vocabulary)}
          initial={() => ({
            id: uniqueId('thoi-han', new Set(spans.value.map((span) => stringOf(span['id'])))),
            vi: '',
            rule: '',
            statutory: true,
            from: 'case.today',
            startsAt: null,
            until: null,
            who: [],
            ladder: 'ladder.statutory',
          })}
          addLabel={t('Thêm thời hạn', 'Add a deadline')}
          empty={t('Chưa có thời hạn nào qua nhiều bước.', 'None yet.')}
          body={(item, span) => (
            <>
              <TextPair label={t('Tên thời hạn', 'Name')} edits={item} />
              <RuleField label={t('Thời gian', 'Duration')} edits={at(item, 'rule')} kinds={['duration', 'deadline']} />
              <TermField label={t('Tính từ', 'Counted from')} edits={at(item, 'from')} />
              <TermField label={t('Hoặc đến ngày đã định', 'Or a fixed due date')} edits={fixedDayOf(item)} />
              <StepField
                label={t('Bắt đầu khi xong bước', 'Starts when this step is done')}
                help={t('Để trống: từ khi mở hồ sơ.', 'Leave empty to start when the case opens.')}
                edits={{ ...at(item, 'startsAt'), change: (value) => at(item, 'startsAt').change(value ?? null) }}
              />
              <StepField
                label={t('Kết thúc khi xong bước', 'Ends when one of these is done')}
                edits={{
                  ...at(item, 'until'),
                  change: (value) =>
                    at(item, 'until').change(
                      Array.isArray(value) && value.length === 1 ? (value[0] as Json) : (value ?? null),
                    ),
                }}
                many
                outcomes
              />
              <StepField label={t('Không tính các bước', 'Excluded steps')} edits={at(item, 'without')} many />
              <div className="f">
                <span className="label">{t('Ai chịu trách nhiệm', 'Assignees')}</span>
                <AssigneeEditor edits={at(item, 'who')} name={t('Ai chịu trách nhiệm', 'Assignees')} />
              </div>
              <CheckField
                label={t('Thời hạn pháp định', 'Statutory')}
                edits={{ ...at(item, 'statutory'), change: (value) => at(item, 'statutory').change(value === true) }}
              />
              <CheckField
                label={t('Chỉ để nhắc, không tính quá hạn', 'Reminder only, never overdue')}
                edits={at(item, 'watch')}
              />
              <ScheduleEditor edits={item} />
              <RuleField
                label={t('Gia hạn theo', 'Extension rule')}
                edits={at(item, 'extension')}
                kinds={['extension']}
              />
              <div className="f">
                <span className="label">{t('Ai được gia hạn', 'Who can extend it')}</span>
                <AssigneeEditor edits={at(item, 'extendedBy')} name={t('Ai được gia hạn', 'Who can extend it')} />
              </div>
              <NamedField
                label={t('Trường ghi lý do quá hạn', 'Field for the overdue reason')}
                edits={at(item, 'breachReason')}
                options={[stringOf(span['until']), ...stringsOf(span['until'])].flatMap((end) =>
                  columnOptions(paths, end.split('.')[0] ?? ''),
                )}
              />
              <TextField label={t('Mã', 'ID')} edits={at(item, 'id')} mono />
              <ExampleDates deadline={span} />
            </>
          )}
        />
      </Section>
      <Section
        title={t('Sự việc giữa chừng', 'Interrupts')}
        summary={interrupts.value.map((interrupt) => localise(textOf(interrupt))).join(' · ')}
        path="interrupts"
      >
        <ListEditor
          {...interrupts}
          name={t('Sự việc giữa chừng', 'Interrupts')}
          summary={(interrupt) => localise(textOf(interrupt))}
          detail={(interrupt) => localise(textOf(interrupt['consequence']))}
          initial={() => ({
            id: uniqueId('su-viec', new Set(interrupts.value.map((interrupt) => stringOf(interrupt['id'])))),
            command: 'event',
            vi: '',
            who: [],
          })}
          addLabel={t('Thêm sự việc', 'Add an interrupt')}
          empty={t(
            'Chưa có sự việc nào. Hồ sơ không rút đơn được khi chưa có sự việc “rút”.',
            'None yet. Add a withdrawal so that cases can be withdrawn.',
          )}
          body={(item, interrupt) => (
            <Interrupt interrupt={interrupt}>
              <TextPair label={t('Tên sự việc', 'Name')} edits={item} />
              <SelectField
                label={t('Loại', 'Type')}
                edits={at(item, 'command')}
                options={[
                  { id: 'withdraw', label: { vi: 'Rút đơn', en: 'Withdrawal' } },
                  { id: 'move', label: { vi: 'Chuyển nơi sinh hoạt', en: 'Transfer' } },
                  { id: 'event', label: { vi: 'Sự việc có tên riêng', en: 'Custom event' } },
                ]}
              />
              <TextObject
                label={t('Hệ quả, nói với người chọn', 'Consequence shown to the user')}
                edits={at(item, 'consequence')}
                control={AreaField}
              />
              <div className="f">
                <span className="label">{t('Ai được làm', 'Who can record it')}</span>
                <AssigneeEditor edits={at(item, 'who')} name={t('Ai được làm', 'Who can record it')} />
              </div>
              <StepField label={t('Chỉ khi đang ở bước', 'Only at these steps')} edits={at(item, 'at')} many />
              <StepField label={t('Sau khi xong bước', 'After step')} edits={at(item, 'after')} />
              <StepField label={t('Trước khi xong bước', 'Before step')} edits={at(item, 'before')} />
              <ConditionField label={t('Chỉ khi', 'Only when')} edits={at(item, 'when')} />
              <StepField
                label={t('Chuyển đến bước', 'Go to step')}
                help={t('Để trống: chỉ ghi nhận.', 'Leave empty to only record the event.')}
                edits={at(item, 'goTo')}
              />
              <SelectField
                label={t('Đóng lại', 'Closes')}
                edits={at(item, 'scope')}
                options={[
                  { id: 'case', label: { vi: 'Mọi việc của hồ sơ', en: 'All tasks in the case' } },
                  { id: 'branch', label: { vi: 'Chỉ nhánh này', en: 'This branch only' } },
                ]}
                empty={t('Mọi việc của hồ sơ', 'All tasks in the case')}
              />
              <CheckField
                label={t('Cấp nêu sự việc trực tiếp xem xét', 'The level that records it takes over the case')}
                help={t(
                  'Từ đó cấp này, hoặc cấp trên có thẩm quyền, quyết định.',
                  'From then on, that level or the next competent level above it decides.',
                )}
                edits={at(item, 'takesOver')}
              />
              <ManyField
                label={t('Giấy tờ hết giá trị', 'Papers that become invalid')}
                edits={at(item, 'lapse')}
                options={papersOf(workflow)}
              />
              <TextField
                label={t('Mã mẫu văn bản gửi kèm', 'Code of the accompanying letter')}
                edits={at(item, 'document')}
              />
              <TermField
                label={t('Tạm dừng hồ sơ đến ngày', 'Suspend the case until')}
                help={t('Hồ sơ dừng tại chỗ, thời hạn dừng theo.', 'The case and its deadlines are paused.')}
                edits={at(item, 'suspendsUntil')}
              />
              <CheckField
                label={t('Tự ghi khi danh sách đảng viên thay đổi', 'Triggered by a change in the register')}
                help={t(
                  'Với hồ sơ của một đợt: khi đảng viên được miễn, bị đình chỉ hoặc không còn sinh hoạt.',
                  'For campaign cases: when the member is excused, is suspended or leaves.',
                )}
                edits={at(item, 'byRegister')}
              />
              <FollowUpCasesEditor edits={at(item, 'opens')} />
              <div className="f">
                <span className="label">
                  {t('Biểu mẫu (ngoài lý do và ngày)', 'Form (in addition to reason and date)')}
                </span>
                <FormEditor edits={at(item, 'fields')} name={t('Biểu mẫu', 'Form')} />
              </div>
              <div className="f">
                <span className="label">{t('Cập nhật danh sách', 'Register changes')}</span>
                <EffectsEditor
                  edits={at(item, 'effects')}
                  name={t('Cập nhật danh sách', 'Register changes')}
                  human={false}
                />
              </div>
              <TextField label={t('Mã', 'ID')} edits={at(item, 'id')} mono />
            </Interrupt>
          )}
        />
      </Section>
      <Section
        title={t('Giá trị tính sẵn', 'Named values')}
        summary={countSummary(Object.keys(objectOf(procedure['terms'])), 'giá trị', 'value')}
        path="terms"
      >
        <Terms procedure={own} />
      </Section>
      <RelatedEditor edits={at(own, 'related')} />
      <RulesOnEditor edits={at(own, 'rulesOn')} />
      {procedure['overrides'] !== undefined && (
        <Section title={t('Quy định nhập kèm', 'Imported rules')} path="overrides">
          <p className="hint">
            {t('Trang “Công bố” nêu những quy định còn chờ thay.', 'The Publish page lists the pending rule changes.')}
          </p>
          <button
            type="button"
            className="pick small"
            disabled={inspector.locked}
            onClick={() => session.edit(withoutOverrides)}
          >
            {t('Không thay các quy định còn chờ', 'Discard pending rule changes')}
          </button>
        </Section>
      )}
      <Section title={t('Bản ghi JSON', 'JSON')} whileOpen>
        <JsonEditor
          label={t('Thuộc tính của quy trình', 'Procedure properties')}
          edits={{
            value: procedure,
            path: '',
            change: (value) => {
              if (isObject(value)) own.change(value);
            },
          }}
        />
      </Section>
    </div>
  );
}

/** The file holds `discard` only where it differs from the default of the procedure's class. */
function discardingOf(procedure: Edits<JsonObject>): Edits {
  const secrecy = procedure.value?.['class'];
  const byDefault = (objectOf(secrecy)['is'] ?? secrecy) !== 'C';
  const discard = at(procedure, 'discard');
  return {
    ...discard,
    value: discard.value ?? byDefault,
    change: (next) => discard.change((next === true) === byDefault ? undefined : !byDefault),
  };
}

/** A span that ends on a fixed date is not counted by a rule. */
function fixedDayOf(span: Edits<JsonObject>): Edits {
  const { rule: _rule, from: _from, ...rest } = span.value ?? {};
  return at({ ...span, value: rest }, 'due');
}
