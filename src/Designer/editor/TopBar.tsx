import { Icon } from '../icons/Icon';
import { nameOf } from '../model/workflow';
import { localise, t } from '../words/locale';
import { useSession, useSessionState, useWorkflow } from '../session/context';
import { SaveStatus } from './SaveStatus';
import { Tool } from '../controls/Tool';
import type { Panes } from './usePanes';
import { ViewSwitch } from './views';

interface TopBarProps {
  readonly id: string;
  readonly panes: Panes;
  readonly run: (command: string) => void;
}

export function TopBar({ id, panes, run }: TopBarProps) {
  const session = useSession();
  const workflow = useWorkflow();
  const save = useSessionState((state) => state.save);
  const locked = useSessionState((state) => state.lockedBy !== undefined);
  const canUndo = useSessionState((state) => state.history.past.length > 0);
  const canRedo = useSessionState((state) => state.history.future.length > 0);
  const { view, switchView, setDialog, isPaletteOpen, setPaletteOpen, isInspectorOpen, setInspectorOpen } = panes;
  return (
    <header className="bar-top">
      <a className="back" href="/designer" aria-label={t('Về danh sách quy trình', 'Back to procedures')}>
        <Icon name="arrowLeft" />
      </a>
      <div className="title">
        <h1>{localise(nameOf(workflow))}</h1>
        <SaveStatus save={save} />
      </div>
      <div className="tools" role="toolbar" aria-label={t('Công cụ', 'Tools')}>
        <Tool
          icon="undo"
          label={t('Hoàn tác', 'Undo')}
          keys="Ctrl+Z"
          onClick={session.undo}
          disabled={locked || !canUndo}
        />
        <Tool
          icon="redo"
          label={t('Làm lại', 'Redo')}
          keys="Ctrl+Y"
          onClick={session.redo}
          disabled={locked || !canRedo}
        />
        <ViewSwitch view={view} choose={switchView} />
        <button
          type="button"
          className="button small toggle-palette"
          aria-expanded={isPaletteOpen}
          onClick={() => setPaletteOpen(!isPaletteOpen)}
        >
          <Icon name="plus" size={16} />
          {t('Thêm bước', 'Add step')}
        </button>
        <span className="add-step">
          <Tool
            icon="plus"
            label={t('Thêm bước', 'Add a step')}
            disabled={locked}
            onClick={() => setDialog({ kind: 'add' })}
          />
        </span>
        <Tool
          icon="search"
          label={t('Tìm bước', 'Find a step')}
          keys="Ctrl+F"
          onClick={() => setDialog({ kind: 'find' })}
        />
        <Tool
          icon="ellipsis"
          label={t('Mọi lệnh', 'All commands')}
          keys="Ctrl+K"
          onClick={() => setDialog({ kind: 'commands' })}
        />
        <Tool
          icon="settings"
          label={t('Bảng thuộc tính', 'Properties')}
          keys="Ctrl+I"
          onClick={() => setInspectorOpen(!isInspectorOpen)}
          aria-pressed={isInspectorOpen}
        />
      </div>
      <nav className="ways-on" aria-label={t('Quy trình này', 'This procedure')}>
        <a className="button small" href={`/designer/${encodeURIComponent(id)}/simulator`}>
          <Icon name="flask" size={16} />
          <span>{t('Chạy thử', 'Simulate')}</span>
        </a>
        <a className="button small" href={`/designer/${encodeURIComponent(id)}/versions`}>
          <Icon name="history" size={16} />
          <span>{t('Phiên bản', 'Versions')}</span>
        </a>
        <button type="button" className="button small" onClick={() => run('print')}>
          <Icon name="printer" size={16} />
          <span>{t('Bản in', 'Print')}</span>
        </button>
        <a
          className="button small main"
          href={`/designer/${encodeURIComponent(id)}/publish`}
          onClick={(event) => {
            if (save.kind !== 'saved') {
              event.preventDefault();
              run('publish');
            }
          }}
        >
          <Icon name="flag" size={16} />
          <span>{t('Công bố', 'Publish')}</span>
        </a>
      </nav>
    </header>
  );
}
