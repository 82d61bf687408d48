import { t } from '../words/locale';

/** Tells a screen reader that the names from another workflow are loading. It takes no room, so nothing moves. */
export const Loading = () => (
  <span className="unseen" aria-busy>
    {t('Đang tải tên các trường', 'Loading field names')}
  </span>
);
