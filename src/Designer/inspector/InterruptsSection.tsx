import { stringOf } from '../model/json';
import { textOf, uniqueId } from '../model/text';
import { localise, t } from '../words/locale';
import { AssigneesField } from './AssigneeEditor';
import { ConditionField } from './ConditionEditor';
import type { ListEdits } from './context';
import { at, useInspector } from './context';
import { AreaField, CheckField, ManyField, SelectField, TextField, TextObject, TextPair } from './fields';
import { FollowUpCasesEditor } from './FollowUpCasesEditor';
import { FormEditor } from './FormEditor';
import { ListEditor } from './ListEditor';
import { StepField } from './pickers';
import { Interrupt } from './procedureParts';
import { Section } from './Section';
import { ChecksEditor, EffectsEditor } from './stepLists';
import { papersOf } from './suggestions';
import { TermField } from './TermEditor';

export function InterruptsSection({ interrupts }: { readonly interrupts: ListEdits }) {
  const { workflow } = useInspector();
  return (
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
            <AssigneesField label={t('Ai được làm', 'Who can record it')} edits={at(item, 'who')} />
            <StepField label={t('Chỉ khi đang ở bước', 'Only at these steps')} edits={at(item, 'at')} many />
            <StepField
              label={t('Sau khi xong bước', 'After step')}
              edits={at(item, 'after')}
              interrupts={interrupts.value}
            />
            <StepField
              label={t('Trước khi xong bước', 'Before step')}
              edits={at(item, 'before')}
              interrupts={interrupts.value}
            />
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
              <span className="label">{t('Điều kiện phải đạt', 'Checks')}</span>
              <ChecksEditor edits={at(item, 'checks')} name={t('Điều kiện phải đạt', 'Checks')} ofInterrupt />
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
  );
}
