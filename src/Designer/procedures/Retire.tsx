import { useId, useState } from 'react';
import { retireProcedure } from '../api/designer';
import { Dialog } from '../editor/Dialog';
import { ErrorLine, errorMessageOf } from '../editor/states';
import { formatNumber, t } from '../words/locale';

/** Asks for confirmation before a procedure is retired, and says what happens to its running cases. */
export function Retire({
  id,
  name,
  running,
  close,
  done,
}: {
  readonly id: string;
  readonly name: string;
  readonly running: number | undefined;
  readonly close: () => void;
  readonly done: () => void;
}) {
  const [error, setError] = useState('');
  const [busy, setBusy] = useState(false);
  const [why, setWhy] = useState('');
  const field = useId();
  const stop = () => {
    setBusy(true);
    retireProcedure(id, why).then(done, (reason: unknown) => {
      setError(errorMessageOf(reason));
      setBusy(false);
    });
  };
  return (
    <Dialog title={t(`Thôi dùng “${name}”?`, `Stop using “${name}”?`)} close={close}>
      <ErrorLine text={error} />
      <p>
        {t(
          'Từ bây giờ không mở hồ sơ mới theo quy trình này, kể cả hồ sơ tự mở theo kỳ.',
          'No case begins by this procedure any more, nor does one open by itself.',
        )}{' '}
        {running === undefined || running === 0
          ? ''
          : t(
              `${formatNumber(running)} hồ sơ đang chạy vẫn đi tiếp. Sau bước này đồng chí có thể đóng cả loạt.`,
              `${formatNumber(running)} running cases go on. You can close them all afterwards.`,
            )}
      </p>
      <p>{t('Lúc nào cũng dùng lại được ở trang này.', 'It can be taken back into use on this page.')}</p>
      <div className="field">
        <label htmlFor={field}>{t('Lý do', 'Reason')}</label>
        <textarea id={field} rows={2} required value={why} onChange={(event) => setWhy(event.target.value)} />
      </div>
      <div className="acts">
        <button type="button" className="button main" disabled={busy} onClick={stop}>
          {t('Thôi dùng', 'Stop using it')}
        </button>
        <button type="button" className="button" onClick={close}>
          {t('Quay lại', 'Back')}
        </button>
      </div>
    </Dialog>
  );
}
