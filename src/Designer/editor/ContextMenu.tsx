import type { MouseEvent } from 'react';
import { useLayoutEffect, useRef } from 'react';
import { Icon } from '../icons/Icon';
import type { Point } from '../model/workflow';
import { t } from '../words/locale';
import type { Command } from './commands';

const offered = ['rename', 'inspect', 'add', 'connect', 'phase', 'copy', 'cut', 'paste', 'duplicate', 'remove'];

interface ContextMenuProps {
  readonly at: Point;
  readonly commands: readonly Command[];
  readonly close: () => void;
}

/** The commands that apply to the selection, at the pointer. */
export function ContextMenu({ at, commands, close }: ContextMenuProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const menu = dialog.current;
    if (menu === null) return;
    menu.showModal();
    menu.style.left = `${Math.min(at.x, innerWidth - menu.offsetWidth)}px`;
    menu.style.top = `${Math.min(at.y, innerHeight - menu.offsetHeight)}px`;
  }, [at]);
  const dismiss = (event: MouseEvent): void => {
    event.preventDefault();
    if (event.target === event.currentTarget) close();
  };
  const run = (command: Command): void => {
    close();
    command.run();
  };
  const items = offered.flatMap((id) => commands.filter((command) => command.id === id && command.disabled !== true));
  return (
    <dialog
      ref={dialog}
      className="context-menu"
      aria-label={t('Thao tác', 'Actions')}
      onClose={close}
      onClick={dismiss}
      onContextMenu={dismiss}
    >
      {items.map((command) => (
        <button key={command.id} type="button" onClick={() => run(command)}>
          <Icon name={command.icon} size={16} />
          {command.label}
          {command.keys !== undefined && <kbd>{command.keys}</kbd>}
        </button>
      ))}
    </dialog>
  );
}
