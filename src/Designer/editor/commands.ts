import type { IconName } from '../icons/Icon';
import { t } from '../words/locale';

/** An action for the keyboard, the command list (Ctrl+K) and the help sheet. */
export interface Command {
  readonly id: string;
  readonly label: string;
  readonly icon: IconName;
  readonly group: string;
  /** As written on the help sheet: "Ctrl+K", "A". */
  readonly keys?: string;
  /** The shortcut is ignored while the user types, because text fields need it: for example, a letter or Ctrl+C. */
  readonly skippedWhileTyping?: boolean;
  readonly run: () => void;
  readonly disabled?: boolean;
}

const keyLabels: Readonly<Record<string, string>> = { Delete: 'Del', ArrowUp: '↑', ArrowDown: '↓' };

/** Describes a key press, such as "Ctrl+Shift+Z". The Command key of a Mac counts as Ctrl. */
function keysOf(event: Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'metaKey' | 'shiftKey' | 'altKey'>): string {
  const key = keyLabels[event.key] ?? (event.key.length === 1 ? event.key.toUpperCase() : event.key);
  const shift = event.shiftKey && (event.ctrlKey || event.metaKey || event.key.length > 1);
  return [event.ctrlKey || event.metaKey ? 'Ctrl' : '', event.altKey ? 'Alt' : '', shift ? 'Shift' : '', key]
    .filter(Boolean)
    .join('+');
}

/** True in text inputs and in the inspector. There, plain letters and Del belong to the focused control, not to the editor. */
export const isTyping = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement &&
  (target.closest('.inspector') !== null ||
    target.isContentEditable ||
    target instanceof HTMLTextAreaElement ||
    target instanceof HTMLSelectElement ||
    (target instanceof HTMLInputElement && !['checkbox', 'radio', 'button'].includes(target.type)));

/** Finds the enabled command for a key press. */
export function commandFor(
  commands: readonly Command[],
  event: Parameters<typeof keysOf>[0],
  typing: boolean,
): Command | undefined {
  const keys = keysOf(event);
  return commands.find(
    (command) =>
      command.disabled !== true &&
      command.keys?.split(' ').includes(keys) === true &&
      !(typing && command.skippedWhileTyping === true),
  );
}

export const groupLabels = {
  steps: t('Bước', 'Steps'),
  connections: t('Đường đi', 'Connections'),
  view: t('Xem', 'View'),
  edit: t('Sửa', 'Edit'),
  procedure: t('Quy trình', 'Procedure'),
};
