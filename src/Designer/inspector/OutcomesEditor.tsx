import { useState } from 'react';
import { describeStep } from '../model/edits';
import { isSingleChoice } from '../model/fieldTypes';
import type { JsonObject } from '../model/json';
import { objectsOf, stringOf } from '../model/json';
import type { StepKind } from '../model/kinds';
import { goesBack, outcomesOf } from '../model/kinds';
import { stepsBefore } from '../model/returns';
import { kebab, textOf, uniqueId } from '../model/text';
import { activityOf } from '../model/workflow';
import { localise, t } from '../words/locale';
import { ConditionField } from './ConditionEditor';
import type { Edits } from './context';
import { at, useInspector } from './context';
import { withDerivedId } from './derivedId';
import { AreaField, CheckField, ManyField, SelectField, TextField, TextObject, TextPair } from './fields';
import { FollowUpCasesEditor } from './FollowUpCasesEditor';
import { ListEditor } from './ListEditor';
import { PathField, StepField } from './pickers';
import { More } from './Section';
import { fieldsOfType, papersOf } from './suggestions';
import { TermField } from './TermEditor';

const basicSettings = ['id', 'vi', 'en', 'consequence', 'returnsTo', 'commentRequired'];

/** Edits the outcomes of a step. Each is a port of the card, and the first is the straight path. */
export function OutcomesEditor({
  edits,
  name,
  kind,
}: {
  readonly edits: Edits;
  readonly name: string;
  readonly kind: StepKind;
}) {
  const { workflow, step } = useInspector();
  const activity = step === undefined ? undefined : activityOf(workflow, step);
  const value = activity === undefined ? objectsOf(edits.value) : outcomesOf(activity, kind);
  const storedOutcomes = objectsOf(edits.value);
  const ids = new Set(value.map((outcome) => stringOf(outcome['id'])));
  // a fixed outcome is stored only if it adds something to what its kind defines
  const outcomesToStore = (next: readonly JsonObject[]): readonly JsonObject[] =>
    kind.drawsOutcomes
      ? next
      : next.filter(
          (outcome) =>
            storedOutcomes.some((stored) => stored['id'] === outcome['id']) ||
            Object.keys(outcome).some((name) => !['id', 'vi', 'en'].includes(name)) ||
            (['vi', 'en'] as const).some(
              (language) =>
                kind.outcomes.find((kindOutcome) => kindOutcome.id === outcome['id'])?.label[language] !==
                outcome[language],
            ),
        );
  return (
    <>
      {!kind.drawsOutcomes && (
        <p className="hint">
          {t(
            'Loại bước này có kết quả cố định; có thể đặt lời giải thích và hệ quả.',
            'This step type has fixed outcomes. You can edit their labels and descriptions.',
          )}
        </p>
      )}
      <ListEditor
        value={value}
        change={(next, undoGroup) =>
          edits.change(outcomesToStore(next).length === 0 ? undefined : outcomesToStore(next), undoGroup)
        }
        path={edits.path}
        name={name}
        fixed={!kind.drawsOutcomes}
        summary={(outcome) => localise(textOf(outcome))}
        detail={(outcome) => localise(textOf(outcome['consequence']))}
        initial={() => ({ id: uniqueId('ket-qua', ids), vi: '' })}
        addLabel={t('Thêm kết quả', 'Add an outcome')}
        body={(item, outcome) => (
          <OutcomeSettings
            edits={item}
            outcome={outcome}
            kind={kind}
            others={new Set([...ids].filter((id) => id !== outcome['id']))}
            fixed={!kind.drawsOutcomes}
          />
        )}
      />
    </>
  );
}

/** Applies the id when the user leaves the field, because a half-typed id means nothing. */
function OutcomeId({ edits, others }: { readonly edits: Edits; readonly others: ReadonlySet<string> }) {
  const [typed, setTyped] = useState<string>();
  const wanted = kebab(typed ?? stringOf(edits.value));
  const isInvalid = wanted === '' || others.has(wanted);
  return (
    <div
      onBlur={() => {
        if (typed !== undefined && !isInvalid && wanted !== edits.value) edits.change(wanted);
        setTyped(undefined);
      }}
    >
      <TextField
        label={t('Mã kết quả', 'Outcome ID')}
        mono
        edits={{ ...edits, value: typed ?? edits.value, change: (value) => setTyped(stringOf(value)) }}
        help={
          isInvalid
            ? t('Mã này trống hoặc kết quả khác đã dùng.', 'This ID is empty or already used by another outcome.')
            : t(
                'Chữ thường không dấu, nối bằng gạch. Đường nối đi theo mã.',
                'Use lower-case letters without accents, and hyphens. The connection is updated automatically.',
              )
        }
      />
    </div>
  );
}

function OutcomeSettings({
  edits,
  outcome,
  kind,
  others,
  fixed,
}: {
  readonly edits: Edits<JsonObject>;
  readonly outcome: JsonObject;
  readonly kind: StepKind;
  readonly others: ReadonlySet<string>;
  readonly fixed: boolean;
}) {
  const { workflow, vocabulary, fields, kinds, step } = useInspector();
  const before =
    step !== undefined && goesBack(kind, outcome)
      ? stepsBefore(workflow, step, kinds)
          .map((stepId) => localise(describeStep(workflow, stepId)))
          .join(', ')
      : '';
  const named = fixed ? edits : withDerivedId(edits, { workflow, placeholder: 'ket-qua', taken: others });
  return (
    <>
      <TextPair label={t('Tên kết quả', 'Label')} edits={named} />
      <TextObject
        label={t('Hệ quả, nói với người chọn', 'Consequence shown to the user')}
        edits={at(edits, 'consequence')}
        control={AreaField}
      />
      <StepField
        label={t('Trả về bước', 'Return to step')}
        help={
          before === ''
            ? t(
                'Không cần đường nối; chỉ bước đã qua mới được chọn.',
                'No connection is needed. Only completed steps are offered.',
              )
            : t(`Để trống thì về bước trước: ${before}.`, `Leave empty to return to the previous step: ${before}.`)
        }
        edits={at(edits, 'returnsTo')}
        many
        back
      />
      <CheckField label={t('Phải ghi ý kiến', 'Require a comment')} edits={at(edits, 'commentRequired')} />
      <More
        title={t('Thêm cho kết quả này', 'More outcome settings')}
        settings={Object.keys(outcome).filter((name) => !basicSettings.includes(name))}
      >
        <CheckField
          label={t('Yêu cầu bổ sung, xong quay thẳng về đây', 'Request more information, then return here')}
          help={t(
            'Thời hạn nội bộ của bước tạm dừng; biểu quyết đã có vẫn giữ.',
            'The step’s internal deadline is paused. Existing votes remain valid.',
          )}
          edits={at(edits, 'supplement')}
        />
        <CheckField
          label={t('Không cần điền hết biểu mẫu', 'Allow an incomplete form')}
          edits={at(edits, 'unfinished')}
        />
        <CheckField
          label={t('Việc không diễn ra', 'The event did not take place')}
          help={t(
            'Hồ sơ chỉ giữ các mục hỏi riêng cho kết quả này, như ngày hẹn mới.',
            'The case keeps only the fields for this outcome, such as a new date.',
          )}
          edits={at(edits, 'didNotHappen')}
        />
        <CheckField
          label={t('Hỏi lại một lần trước khi thực hiện', 'Ask for confirmation')}
          edits={at(edits, 'final')}
        />
        <ManyField
          label={t('Giấy tờ hết giá trị', 'Papers that become invalid')}
          edits={at(edits, 'lapse')}
          options={papersOf(workflow)}
        />
        <ConditionField label={t('Chỉ cho chọn khi', 'Available only when')} edits={at(edits, 'when')} />
        {outcome['when'] !== undefined && (
          <TextObject
            label={t('Câu nói khi chưa chọn được', 'Message when unavailable')}
            edits={at(edits, 'otherwise')}
          />
        )}
        <TextField
          label={t('Mã mẫu văn bản gửi kèm', 'Code of the accompanying letter')}
          edits={at(edits, 'document')}
        />
        <PathField
          label={t('Chuyển hồ sơ đến tổ chức ở trường', 'Transfer the case to the organisation in')}
          edits={at(edits, 'movesTo')}
          wants={(type) => type === 'organisation'}
        />
        <TermField label={t('Tạm dừng hồ sơ đến ngày', 'Suspend the case until')} edits={at(edits, 'suspendsUntil')} />
        <TermField label={t('Tự kết thúc như vậy vào ngày', 'Choose automatically on')} edits={at(edits, 'byItself')} />
        <FollowUpCasesEditor edits={at(edits, 'opens')} />
        <SelectField
          label={t('Gộp vào hồ sơ có số ở trường', 'Merge into the case named in')}
          edits={at(edits, 'joins')}
          options={fieldsOfType(fields, isSingleChoice)}
          empty={t('Không gộp', 'Do not merge')}
        />
        <CheckField
          label={t('Hồ sơ đã gộp vào đây cũng kết thúc bước như vậy', 'Apply this outcome to merged cases too')}
          edits={at(edits, 'forJoined')}
        />
        <CheckField
          label={t('Trên đường quá hạn: đóng bước chính', 'On an overdue path: close the original step')}
          edits={at(edits, 'closesHost')}
        />
        <TermField
          label={t('Trên đường quá hạn: gia hạn bước chính đến', 'On an overdue path: extend the original step until')}
          edits={at(edits, 'extendsHost')}
        />
        <SelectField
          label={t('Mức bảo mật', 'Confidentiality')}
          edits={at(edits, 'class')}
          options={vocabulary.classes}
          empty={t('Như bước', 'Same as the step')}
        />
        {outcome['class'] !== undefined && (
          <TextObject label={t('Người khác thấy', 'Text shown to others')} edits={at(edits, 'neutral')} />
        )}
        {!fixed && <OutcomeId edits={at(edits, 'id')} others={others} />}
      </More>
    </>
  );
}
