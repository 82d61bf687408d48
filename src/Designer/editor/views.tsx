import { useCallback, useState } from 'react';
import { Icon } from '../icons/Icon';
import { hasPhases } from '../model/phases';
import type { Workflow } from '../model/workflow';
import { t } from '../words/say';

const views = [
  { id: 'phases', icon: 'listChecks', name: t('Giai đoạn', 'Phases') },
  { id: 'canvas', icon: 'workflow', name: t('Sơ đồ', 'Flowchart') },
  { id: 'outline', icon: 'listTree', name: t('Dàn ý', 'Outline') },
  { id: 'both', icon: 'columns', name: t('Cả hai', 'Both') },
] as const;

export type View = (typeof views)[number]['id'];

const StorageKey = 'designer:chosen-view';

function firstView(workflow: Workflow): View {
  const chosen = views.find((view) => view.id === localStorage.getItem(StorageKey));
  if (chosen !== undefined) return chosen.id;
  if (hasPhases(workflow)) return 'phases';
  return matchMedia('(max-width: 800px)').matches ? 'outline' : 'canvas';
}

/** The browser remembers the view that somebody chooses. */
export function useView(workflow: Workflow): readonly [View, (view: View) => void] {
  const [view, setView] = useState(() => firstView(workflow));
  const choose = useCallback((next: View) => {
    localStorage.setItem(StorageKey, next);
    setView(next);
  }, []);
  return [view, choose];
}

export function ViewSwitch({ view, choose }: { readonly view: View; readonly choose: (view: View) => void }) {
  return (
    <span className="switch" role="group" aria-label={t('Cách xem', 'View')}>
      {views.map(({ id, icon, name }) => (
        <button
          key={id}
          type="button"
          className={id === 'both' ? 'wide-only' : undefined}
          aria-pressed={view === id}
          onClick={() => choose(id)}
          title={name}
        >
          <Icon name={icon} size={16} />
          <span>{name}</span>
        </button>
      ))}
    </span>
  );
}
