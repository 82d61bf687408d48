import type { Published } from '../api/publishing';
import { ErrorLine } from '../controls/states';
import { Icon } from '../icons/Icon';
import { plural } from '../model/text';
import { formatNumber, t } from '../words/locale';

const MaxNamedCases = 10;

function caseNumbers(stayed: Published['failed']): string {
  const named = stayed.slice(0, MaxNamedCases).map((failure) => failure.case);
  const others = formatNumber(stayed.length - named.length);
  return named.join(', ') + (stayed.length > named.length ? t(` và ${others} hồ sơ khác`, ` and ${others} more`) : '');
}

export function PublicationResult({
  id,
  done,
  error,
  busy,
  undo,
}: {
  readonly id: string;
  readonly done: Published;
  readonly error: string | undefined;
  readonly busy: boolean;
  readonly undo: () => void;
}) {
  return (
    <section className="sheet" role="status">
      <h2>
        <Icon name="circleCheck" />{' '}
        {t(`Đã công bố phiên bản ${done.versionNumber}`, `Version ${done.versionNumber} has been published`)}
      </h2>
      <p>
        {done.moved === 0
          ? t('Các hồ sơ đang chạy giữ bản của mình.', 'Running cases keep their version.')
          : t(
              `${formatNumber(done.moved)} hồ sơ đã chuyển sang bản mới.`,
              `${plural(done.moved, 'case')} moved to the new version.`,
            )}
      </p>
      {done.failed.length > 0 && (
        <div className="note late">
          <p>
            {t(
              `${done.failed.length} hồ sơ không chuyển được và giữ bản cũ:`,
              `${plural(done.failed.length, 'case')} could not be moved and will stay on the old version:`,
            )}
          </p>
          <ul>
            {[...new Set(done.failed.map((failure) => failure.sentence))].map((reason) => (
              <li key={reason}>
                {caseNumbers(done.failed.filter((failure) => failure.sentence === reason))}: {reason}
              </li>
            ))}
          </ul>
        </div>
      )}
      {done.undoUntil !== null && (
        <p>
          {t(
            'Còn thu hồi được cho tới khi có hồ sơ đầu tiên được xử lý theo bản này.',
            'You can undo this until a case is processed under this version.',
          )}
        </p>
      )}
      <ErrorLine text={error} />
      <p className="acts">
        <a className="button main" href={`/designer/${encodeURIComponent(id)}/versions`}>
          {t('Xem các phiên bản', 'View versions')}
        </a>
        {done.undoUntil !== null && (
          <button type="button" className="button" disabled={busy} onClick={undo}>
            <Icon name="undo" size={16} />
            {t('Thu hồi công bố', 'Undo publishing')}
          </button>
        )}
      </p>
    </section>
  );
}
