import { objectsOf, stringOf } from '../model/json';
import { uniqueId, text, textOf } from '../model/text';
import { t, localise } from '../words/locale';
import { firstFormOf } from './publishedWorkflows';
import { NumberField, SelectField, TextField, TextObject, TextPair } from './fields';
import type { Edits } from './context';
import { at, useInspector } from './context';
import { ListEditor } from './ListEditor';
import { Section } from './Section';
import { SituationAnswers } from './SituationAnswers';

/** Icons of the portal that suit a situation. */
const icons = [
  { id: 'arrow-right', label: text('Mũi tên', 'Arrow') },
  { id: 'book-open', label: text('Sách mở', 'Open book') },
  { id: 'briefcase', label: text('Cặp công tác', 'Briefcase') },
  { id: 'calendar-clock', label: text('Lịch', 'Calendar') },
  { id: 'circle-pause', label: text('Tạm dừng', 'Pause') },
  { id: 'circle-stop', label: text('Dừng', 'Stop') },
  { id: 'clipboard-pen', label: text('Ghi sổ', 'Clipboard') },
  { id: 'clock', label: text('Đồng hồ', 'Clock') },
  { id: 'file-text', label: text('Tờ giấy', 'Sheet of paper') },
  { id: 'flag', label: text('Lá cờ', 'Flag') },
  { id: 'heart-pulse', label: text('Sức khỏe', 'Health') },
  { id: 'id-card', label: text('Thẻ', 'Card') },
  { id: 'list-checks', label: text('Danh sách', 'List') },
  { id: 'log-in', label: text('Đi vào', 'Entry') },
  { id: 'log-out', label: text('Đi ra', 'Exit') },
  { id: 'mail', label: text('Phong thư', 'Envelope') },
  { id: 'merge', label: text('Nhập lại', 'Merge') },
  { id: 'message-square', label: text('Lời nhắn', 'Message') },
  { id: 'pencil', label: text('Bút chì', 'Pencil') },
  { id: 'scale', label: text('Cán cân', 'Scales') },
  { id: 'search', label: text('Kính lúp', 'Magnifier') },
  { id: 'split', label: text('Tách ra', 'Split') },
  { id: 'stamp', label: text('Con dấu', 'Stamp') },
  { id: 'star', label: text('Ngôi sao', 'Star') },
  { id: 'user-check', label: text('Người được công nhận', 'Person with a tick') },
  { id: 'user-plus', label: text('Thêm người', 'Person with a plus') },
  { id: 'user-x', label: text('Bớt người', 'Person with a cross') },
  { id: 'users', label: text('Nhóm người', 'People') },
  { id: 'vote', label: text('Hòm phiếu', 'Ballot box') },
];

/** The everyday words under which the start page offers a procedure. */
export function SituationsEditor({ edits }: { readonly edits: Edits }) {
  const { workflow, kinds } = useInspector();
  const situations = objectsOf(edits.value);
  const name = t('Tình huống', 'Situations');
  const withoutAny =
    edits.value === undefined
      ? t(
          'Chưa có: quy trình hiện bằng tên và mô tả.',
          'None yet. The procedure is listed by its name and description.',
        )
      : t(
          'Không có: quy trình chỉ hiện trong danh sách theo tên.',
          'None. The procedure appears only in the list by name.',
        );
  return (
    <Section
      title={name}
      summary={situations.map((situation) => localise(textOf(situation))).join(' · ')}
      path={edits.path}
    >
      <ListEditor
        {...edits}
        value={situations}
        name={name}
        summary={(situation) => localise(textOf(situation))}
        initial={() => ({
          id: uniqueId('tinh-huong', new Set(situations.map((situation) => stringOf(situation['id'])))),
          vi: '',
        })}
        addLabel={t('Thêm tình huống', 'Add a situation')}
        empty={withoutAny}
        body={(item) => (
          <>
            <TextPair label={t('Việc xảy ra', 'Situation')} edits={item} />
            <TextObject label={t('Điều tiếp theo', 'What happens next')} edits={at(item, 'follows')} />
            <TextObject label={t('Cần có sẵn', 'What you need')} edits={at(item, 'needs')} />
            <TextField label={t('Từ để tìm', 'Search keywords')} edits={at(item, 'words')} />
            <NumberField
              label={t('Thứ tự', 'Order')}
              help={t('Số nhỏ đứng trước.', 'Lower numbers appear first.')}
              edits={at(item, 'order')}
            />
            <SelectField
              label={t('Biểu tượng', 'Icon')}
              edits={at(item, 'icon')}
              options={icons}
              empty={t('Không đặt', 'Not set')}
            />
            <TextField label={t('Mã', 'ID')} edits={at(item, 'id')} mono />
            <SituationAnswers fields={firstFormOf(workflow, kinds)} edits={at(item, 'data')} />
          </>
        )}
      />
    </Section>
  );
}
