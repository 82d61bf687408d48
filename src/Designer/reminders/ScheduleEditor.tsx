import { useState } from 'react';
import { Dialog } from '../editor/Dialog';
import type { Edits } from '../inspector/frame';
import { useFrame } from '../inspector/frame';
import { RuleField } from '../inspector/picks';
import type { JsonObject } from '../model/json';
import { t } from '../words/say';
import { EmailPreview } from './EmailPreview';
import './reminders.css';
import { RowEditor } from './RowEditor';
import type { Rows } from './schedule';
import { hasOwnRows, rowsOf, withoutReminders } from './schedule';
import { Timeline } from './Timeline';

const own = { id: 'own', label: t('Lịch nhắc riêng', 'Custom schedule') };
const newRow: JsonObject = { offset: 1, unit: 'working-days', to: [] };

/** Edits the reminders of a deadline or a span. The first edit of a preset copies all its rows into the drawing. */
export function ScheduleEditor({ edits }: { readonly edits: Edits<JsonObject> }) {
  const { vocabulary } = useFrame();
  const [chosen, setChosen] = useState<number>();
  const deadline = edits.value ?? {};
  const rows = rowsOf(deadline, vocabulary);
  const path = `${edits.path}.${deadline['remind'] && !deadline['schedule'] ? 'remind' : 'schedule'}`;
  const bare = withoutReminders(deadline);

  const setRows = (schedule: Rows, burst?: string) => edits.change({ ...bare, schedule }, burst);
  const close = () => setChosen(undefined);
  const add = () => {
    setRows([...rows, newRow]);
    setChosen(rows.length);
  };
  const remove = (index: number) => {
    setRows(rows.toSpliced(index, 1));
    if (rows.length === 1) close();
    else if (chosen !== undefined && chosen >= index) setChosen(Math.max(0, chosen - 1));
  };
  const preset: Edits = {
    value: hasOwnRows(deadline) ? own.id : deadline['ladder'],
    path: `${edits.path}.ladder`,
    change: (ladder) => {
      if (ladder === own.id) setRows(rows);
      else edits.change(ladder === undefined ? bare : { ...bare, ladder });
    },
  };
  const editsOf = (index: number): Edits<JsonObject> => ({
    value: rows[index],
    path: `${path}[${index}]`,
    change: (row, burst) => setRows(rows.with(index, row ?? {}), burst && `schedule.${index}.${burst}`),
  });

  const timeline = <Timeline rows={rows} path={path} chosen={chosen} choose={setChosen} add={add} remove={remove} />;
  return (
    <>
      <RuleField
        label={t('Mốc nhắc', 'Reminders')}
        help={t(
          'Chọn lịch có sẵn, hoặc bấm một dòng bên dưới để sửa và xem thư.',
          'Choose a preset, or click a row below to edit it and see its email.',
        )}
        edits={preset}
        kinds={['ladder']}
        extra={[own]}
      />
      {timeline}
      {chosen !== undefined && chosen < rows.length && (
        <Dialog title={t('Lịch nhắc', 'Reminder schedule')} close={close} wide>
          <p className="hint">
            {t(
              'Lịch nhắc có hiệu lực khi công bố. Để áp dụng cho hồ sơ đang chạy, chọn chuyển các hồ sơ đó lúc công bố.',
              'The schedule applies once you publish. Running cases get it only if you choose to move them then.',
            )}
          </p>
          <div className="reminder-desk">
            <div>
              {timeline}
              <RowEditor key={`${chosen} of ${rows.length}`} edits={editsOf(chosen)} />
            </div>
            <EmailPreview deadline={deadline} row={chosen} />
          </div>
          <div className="acts">
            <button type="button" className="button main" onClick={close}>
              {t('Xong', 'Done')}
            </button>
          </div>
        </Dialog>
      )}
    </>
  );
}
