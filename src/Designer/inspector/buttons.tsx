import type { ComponentProps } from 'react';
import { Icon } from '../icons/Icon';
import { t } from '../words/locale';
import type { Edits } from './context';

export const AddButton = ({ children, ...button }: ComponentProps<'button'>) => (
  <button type="button" className="pick small" {...button}>
    <Icon name="plus" size={14} />
    {children}
  </button>
);

export const RemoveButton = ({ label, remove }: { readonly label: string; readonly remove: () => void }) => (
  <button type="button" className="quiet" onClick={remove} aria-label={label}>
    <Icon name="x" size={16} />
  </button>
);

/** Empties the field that has this label. */
export const ClearButton = ({ label, edits }: { readonly label: string; readonly edits: Edits }) => (
  <RemoveButton label={t(`Bỏ ${label}`, `Clear ${label}`)} remove={() => edits.change(undefined)} />
);
