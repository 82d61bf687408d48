import { objectsOf, stringOf } from '../model/json';
import { free, textOf } from '../model/text';
import { t, words } from '../words/say';
import { firstFormOf } from './drawn';
import { NumberField, TextField, TextObject, TextPair } from './fields';
import type { Edits } from './frame';
import { at, useFrame } from './frame';
import { ListEditor } from './ListEditor';
import { Section } from './Section';
import { SituationAnswers } from './SituationAnswers';

/** The everyday words under which the start page offers a procedure. */
export function SituationsEditor({ edits }: { readonly edits: Edits }) {
  const { workflow, kinds } = useFrame();
  const situations = objectsOf(edits.value);
  const name = t('Tình huống', 'Situations');
  const withoutAny =
    edits.value === undefined
      ? t('Chưa có: quy trình hiện bằng tên và mô tả.', 'None yet: it shows under its name and description.')
      : t('Không có: quy trình chỉ hiện trong danh sách theo tên.', 'None: it shows only in the list of names.');
  return (
    <Section
      title={name}
      summary={situations.map((situation) => words(textOf(situation))).join(' · ')}
      path={edits.path}
    >
      <ListEditor
        {...edits}
        value={situations}
        name={name}
        summary={(situation) => words(textOf(situation))}
        fresh={() => ({
          id: free('tinh-huong', new Set(situations.map((situation) => stringOf(situation['id'])))),
          vi: '',
        })}
        addLabel={t('Thêm tình huống', 'Add a situation')}
        empty={withoutAny}
        body={(item) => (
          <>
            <TextPair label={t('Việc xảy ra', 'What has happened')} edits={item} />
            <TextObject label={t('Điều tiếp theo', 'What follows')} edits={at(item, 'follows')} />
            <TextObject label={t('Cần có sẵn', 'What to have at hand')} edits={at(item, 'needs')} />
            <TextField label={t('Từ để tìm', 'Search words')} edits={at(item, 'words')} />
            <NumberField
              label={t('Thứ tự', 'Order')}
              help={t('Số nhỏ đứng trước.', 'Lower numbers stand first.')}
              edits={at(item, 'order')}
            />
            <TextField label={t('Biểu tượng', 'Icon')} edits={at(item, 'icon')} mono />
            <TextField label={t('Mã', 'Id')} edits={at(item, 'id')} mono />
            <SituationAnswers fields={firstFormOf(workflow, kinds)} edits={at(item, 'data')} />
          </>
        )}
      />
    </Section>
  );
}
