import { listOf, withValueAt } from '../model/json';
import { t } from '../words/locale';
import { AddButton } from './buttons';
import type { Edits } from './context';
import { useInspector } from './context';
import type { Control } from './fields';
import { addAbove } from './keyboard';
import { PathField } from './pickers';
import { TermField } from './TermEditor';

interface TermsFieldProps extends Control {
  /** Only paths are allowed, and no computations. */
  readonly pathsOnly?: boolean;
}

/** Edits a list of terms. Removing the last item removes the list. */
export function TermsField({ label, help, edits, pathsOnly = false }: TermsFieldProps) {
  const { locked } = useInspector();
  const terms = listOf(edits.value);
  const Item = pathsOnly ? PathField : TermField;
  const itemAt = (index: number): Edits => ({
    value: terms[index],
    path: `${edits.path}[${index}]`,
    change: (term, undoGroup) => {
      const next = withValueAt(terms, [index], term);
      edits.change(next.length === 0 ? undefined : next, undoGroup);
    },
  });
  return (
    <div className="f" role="group" aria-label={label} data-path={edits.path}>
      <span className="label">{label}</span>
      {help !== undefined && <small className="help">{help}</small>}
      {terms.map((_, index) => (
        <Item key={index} label={t(`Mục ${index + 1}`, `Item ${index + 1}`)} edits={itemAt(index)} />
      ))}
      <AddButton
        disabled={locked}
        aria-label={t(`${label}: thêm mục`, `${label}: add an item`)}
        onClick={(event) => addAbove(event.currentTarget, () => edits.change([...terms, '']))}
      >
        {t('Thêm mục', 'Add an item')}
      </AddButton>
    </div>
  );
}
