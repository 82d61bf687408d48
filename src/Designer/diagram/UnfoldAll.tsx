import { t } from '../words/locale';
import type { Folding } from './useFolding';

export const UnfoldAll = ({ folding: { areAllUnfolded, setAll } }: { readonly folding: Folding }) => (
  <button type="button" className="pick small" onClick={() => setAll(!areAllUnfolded)}>
    {areAllUnfolded ? t('Chỉ xem lối chính', 'Main path only') : t('Mở mọi lối khác', 'Expand all paths')}
  </button>
);
