import type { Version } from '../api/designer';
import { t } from '../words/locale';

/** Warns that the latest version lacks a shipped update. Publishing it would leave the update's corrections out. */
export function UpdateNote({ id, versions }: { readonly id: string; readonly versions: readonly Version[] }) {
  if (versions[0]?.lacksUpdate !== true) return null;
  return (
    <div className="note soon" role="status">
      <p>
        {t(
          'Hệ thống có bản cập nhật của quy trình này. Bản của đơn vị chưa có các điểm đã sửa trong đó.',
          'There is an update for this procedure. Your version does not have its corrections yet.',
        )}{' '}
        <a href={`/administration/updates/${encodeURIComponent(id)}`}>{t('Xem và ghép', 'Review and merge')}</a>
      </p>
    </div>
  );
}
