import { objectOf } from '../model/json';
import { t } from '../words/locale';
import { SelectField, TextField } from './fields';
import type { Edits } from './context';
import { at, useInspector } from './context';

/** The figure that the cases of a procedure feed, and the outcomes by which it counts them. */
export function FeedEditor({ edits }: { readonly edits: Edits }) {
  const { vocabulary } = useInspector();
  const feed = { ...edits, value: objectOf(edits.value) };
  const figure = at(feed, 'figure');
  const choose: Edits['change'] = (chosen) => edits.change(chosen === undefined ? undefined : { figure: chosen });
  return (
    <>
      <SelectField
        label={t('Tính vào số liệu', 'Counts towards')}
        edits={{ ...figure, change: choose }}
        options={vocabulary.feeds}
        empty={t('Chưa chọn', 'None')}
      />
      {figure.value === 'proposals' && (
        <>
          <TextField
            label={t('Mã kết quả “đã trả lời”', 'Outcome ID for “answered”')}
            edits={at(feed, 'counts')}
            mono
          />
          <TextField
            label={t('Mã kết quả hồ sơ không tính', 'Result ID to exclude')}
            edits={at(feed, 'leavesOut')}
            mono
          />
        </>
      )}
      {figure.value === 'tasks' && (
        <TextField label={t('Mã kết quả “đúng hạn”', 'Result ID for “on time”')} edits={at(feed, 'counts')} mono />
      )}
    </>
  );
}
