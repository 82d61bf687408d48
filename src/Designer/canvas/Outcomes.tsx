import { Handle, Position } from '@xyflow/react';
import type { MouseEvent } from 'react';
import type { PlacedChip } from '../diagram/cards';
import { outcomeName } from '../diagram/chips';
import type { Exit } from '../diagram/exits';
import { useSession, useSessionState } from '../session/context';
import { Icon } from '../icons/Icon';
import { pathOf } from '../model/json';
import { t } from '../words/locale';
import { useActions } from './actions';
import { useDrop } from './dropping';

/** The "+" of a line. A click inserts a step, and dragging it connects the outcome to another step. */
export function Plus({ step, exit }: { readonly step: string; readonly exit: Exit }) {
  const { askForStep } = useActions();
  const outlet = { step, port: exit.port.id };
  const drop = useDrop(outlet);
  const isSelected = useSessionState((state) => state.line === exit.line);
  const name = t(`Chèn bước sau “${outcomeName(exit)}”`, `Insert a step after “${outcomeName(exit)}”`);
  return (
    <Handle
      type="source"
      position={Position.Right}
      id={outlet.port}
      className="plus"
      data-selected={isSelected}
      {...drop}
    >
      <button type="button" tabIndex={-1} title={name} aria-label={name} onClick={() => askForStep(outlet)}>
        <Icon name="plus" size={14} />
      </button>
    </Handle>
  );
}

/** A chip of a card. If it names an outcome, the user can drag it to a step, or drop a step on it. */
export function ChipButton({ step, chip }: { readonly step: string; readonly chip: PlacedChip }) {
  const session = useSession();
  const actions = useActions();
  const { kind, exit } = chip;
  const targets = exit?.targets ?? [];
  // a return has no line; the inspector sets where it leads
  const isEditable = exit !== undefined && (kind === 'free' || exit.line !== undefined);
  const outlet = isEditable ? { step, port: exit.port.id } : undefined;
  const drop = useDrop(outlet);
  const isSelected = useSessionState((state) => state.line !== undefined && state.line === exit?.line);
  const folds = kind === 'fold' || kind === 'unfold';

  const press = (): void => {
    actions.reveal(targets);
    if (folds) actions.unfold(step, kind === 'unfold');
    else if (exit?.line !== undefined && kind !== 'free') session.selectLine(exit.line);
    else if (outlet !== undefined) actions.askForStep(outlet);
    else if (chip.field !== undefined) actions.openInspector(step, pathOf(chip.field));
  };
  const openMenu = (event: MouseEvent): void => {
    if (exit?.line === undefined) return;
    event.preventDefault();
    session.selectLine(exit.line);
    actions.openMenu({ x: event.clientX, y: event.clientY });
  };
  const button = (
    <button
      type="button"
      className="chip-text"
      tabIndex={-1}
      title={chip.details ?? chip.text}
      aria-expanded={folds ? kind === 'fold' : undefined}
      onClick={press}
      onContextMenu={openMenu}
      onMouseEnter={() => actions.highlight(targets)}
      onMouseLeave={() => actions.highlight([])}
    >
      {chip.lines.join('\n')}
    </button>
  );
  return (
    <div
      className="path-chip"
      data-kind={kind}
      data-selected={isSelected}
      style={{ left: chip.x, top: chip.y, width: chip.width, height: chip.height }}
    >
      {outlet === undefined ? (
        button
      ) : (
        <Handle type="source" position={Position.Right} id={outlet.port} {...drop}>
          {button}
        </Handle>
      )}
      {exit?.line !== undefined && kind !== 'free' && <Plus step={step} exit={exit} />}
    </div>
  );
}
