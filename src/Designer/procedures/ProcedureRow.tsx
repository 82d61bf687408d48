import { Icon } from '../icons/Icon';
import { formatDateTime, formatNumber, t } from '../words/locale';
import type { ListedProcedure } from './useProcedures';

interface ProcedureRowProps {
  readonly procedure: ListedProcedure;
  readonly download: () => void;
  readonly retire: () => void;
  readonly reactivate: () => void;
  readonly remove: () => void;
}

export function ProcedureRow({ procedure, download, retire, reactivate, remove }: ProcedureRowProps) {
  return (
    <tr>
      <td data-label={t('Tên', 'Name')}>
        <a className="procedure-name" href={`/designer/${encodeURIComponent(procedure.definitionId)}`}>
          {procedure.name || procedure.definitionId}
        </a>
        {procedure.description !== undefined && procedure.description !== '' && (
          <small className="soft">{procedure.description}</small>
        )}
      </td>
      <td data-label={t('Trạng thái', 'Status')}>
        {procedure.published !== undefined && (
          <span className="tag unbroken">
            {t(`Đã công bố, bản ${procedure.published}`, `Published, version ${procedure.published}`)}
          </span>
        )}{' '}
        {procedure.off && (
          <a className="tag soon" href="/administration/rollout">
            {t('Đang tắt, chờ quyết định', 'Disabled, awaiting authorisation')}
          </a>
        )}{' '}
        {procedure.retired && <span className="tag">{t('Thôi dùng', 'Retired')}</span>}{' '}
        {!procedure.isPublished && !(procedure.retired && procedure.version === 1) && (
          <span className="tag soon">{t(`Bản nháp ${procedure.version}`, `Draft ${procedure.version}`)}</span>
        )}
      </td>
      <td className="number" data-label={t('Hồ sơ đang chạy', 'Running cases')}>
        {procedure.running === undefined ? '–' : formatNumber(procedure.running)}
      </td>
      <td data-label={t('Sửa lần cuối', 'Last edited')}>
        <time dateTime={procedure.savedAt ?? procedure.createdAt}>
          {formatDateTime(procedure.savedAt ?? procedure.createdAt)}
        </time>
        {procedure.savedBy !== undefined && <small className="soft">{procedure.savedBy}</small>}
      </td>
      <td className="row-acts">
        <button
          type="button"
          className="quiet"
          onClick={download}
          title={t('Lưu thành tệp', 'Export')}
          aria-label={t(`Lưu ${procedure.name} thành tệp`, `Export ${procedure.name}`)}
        >
          <Icon name="download" />
        </button>
        <a
          className="quiet"
          href={`/designer/${encodeURIComponent(procedure.definitionId)}/versions`}
          title={t('Các phiên bản', 'Versions')}
          aria-label={t(`Các phiên bản của ${procedure.name}`, `Versions of ${procedure.name}`)}
        >
          <Icon name="history" />
        </a>
        {procedure.published !== undefined && (
          <button
            type="button"
            className="quiet"
            onClick={retire}
            title={t('Thôi dùng', 'Retire')}
            aria-label={t(`Thôi dùng ${procedure.name}`, `Retire ${procedure.name}`)}
          >
            <Icon name="circleStop" />
          </button>
        )}
        {procedure.retired && (
          <button
            type="button"
            className="quiet"
            onClick={reactivate}
            title={t('Dùng lại', 'Reactivate')}
            aria-label={t(`Dùng lại ${procedure.name}`, `Reactivate ${procedure.name}`)}
          >
            <Icon name="refresh" />
          </button>
        )}
        <button
          type="button"
          className="quiet"
          onClick={remove}
          title={t('Xóa', 'Delete')}
          aria-label={t(`Xóa ${procedure.name}`, `Delete ${procedure.name}`)}
        >
          <Icon name="trash" />
        </button>
      </td>
    </tr>
  );
}
