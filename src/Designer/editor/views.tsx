import { useCallback, useState } from 'react';
import { Icon } from '../icons/Icon';
import { t } from '../words/locale';

const views = [
  { id: 'canvas', icon: 'workflow', name: t('Sơ đồ', 'Diagram') },
  { id: 'outline', icon: 'listTree', name: t('Dàn ý', 'Outline') },
] as const;

export type View = (typeof views)[number]['id'];

const StorageKey = 'designer:chosen-view';

const firstView = (): View => (localStorage.getItem(StorageKey) === 'outline' ? 'outline' : 'canvas');

/** The browser remembers the view that somebody chooses. */
export function useView(): readonly [View, (view: View) => void] {
  const [view, setView] = useState(firstView);
  const choose = useCallback((next: View) => {
    localStorage.setItem(StorageKey, next);
    setView(next);
  }, []);
  return [view, choose];
}

export function ViewSwitch({ view, choose }: { readonly view: View; readonly choose: (view: View) => void }) {
  return (
    <span className="segments" role="group" aria-label={t('Cách xem', 'View')}>
      {views.map(({ id, icon, name }) => (
        <button key={id} type="button" aria-pressed={view === id} onClick={() => choose(id)} title={name}>
          <Icon name={icon} size={16} />
          <span>{name}</span>
        </button>
      ))}
    </span>
  );
}
