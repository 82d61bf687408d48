import type { Node, NodeProps } from '@xyflow/react';
import { Handle, Position } from '@xyflow/react';
import type { CSSProperties, MouseEvent } from 'react';
import { memo } from 'react';
import { actors } from '../diagram/actors';
import type { Card } from '../diagram/cards';
import { IconSize } from '../diagram/cards';
import type { Exit } from '../diagram/exits';
import { outlineOf } from '../diagram/shapes';
import { FewSteps } from '../diagram/useFolding';
import { useSession } from '../session/context';
import { InspectorWidth } from '../session/panes';
import { workflowOf } from '../session/session';
import { Tool } from '../controls/Tool';
import { Icon } from '../icons/Icon';
import { activitiesOf } from '../model/workflow';
import { formatCount, t } from '../words/locale';
import { useActions } from './actions';
import { StepMime, useDrop } from './dropping';
import { NameInput } from './NameInput';
import { ChipButton, Plus } from './Outcomes';

export type StepNodeData = {
  readonly card: Omit<Card, 'x' | 'y'>;
  /** The exit whose arrow leaves the right side. */
  readonly onward: Exit | undefined;
  readonly tooltip: string;
  /** Its own problems, and those of the steps that are folded under it. */
  readonly problems: readonly string[];
  readonly worstSeverity: 'error' | 'warning' | undefined;
  readonly notes: number;
  readonly isRestricted: boolean;
  readonly isHighlighted: boolean;
  readonly hasToolbar: boolean;
  readonly isRenaming: boolean;
};
export type StepNodeType = Node<StepNodeData, 'step'>;

/** Milliseconds. */
const DoubleClickDelay = 300;

export const StepNode = memo(function StepNode({ id, data, selected }: NodeProps<StepNodeType>) {
  return <StepCard id={id} face={data} isSelected={selected} />;
});

/** React Flow renders a node again when it moves. This memoised part is not rendered again. */
const StepCard = memo(function StepCard({
  id,
  face,
  isSelected,
}: {
  readonly id: string;
  readonly face: StepNodeData;
  readonly isSelected: boolean;
}) {
  const session = useSession();
  const actions = useActions();
  const { card, onward } = face;
  const outline = outlineOf(card.shape, card.width, card.height);
  const next = onward ?? card.chips.find((chip) => chip.kind === 'free')?.exit;
  const drop = useDrop(next && { step: id, port: next.port.id });

  const select = (event: MouseEvent): void => {
    const others = session.state().selection.filter((step) => step !== id);
    actions.reveal([]);
    if (event.shiftKey || event.ctrlKey || event.metaKey) {
      session.select(isSelected ? others : [...others, id]);
      return;
    }
    session.select([id]);
    // before the second click of a double click, the inspector must neither cover the card nor make a small diagram wrap
    const isSmall = activitiesOf(workflowOf(session.state())).length <= FewSteps;
    const willWrap = isSmall && document.querySelector('.inspector') === null;
    if (willWrap || event.clientX > innerWidth - InspectorWidth)
      setTimeout(() => actions.showInspector(true), DoubleClickDelay);
    else actions.showInspector(true);
  };
  const openMenu = (event: MouseEvent): void => {
    event.preventDefault();
    if (!isSelected) session.select([id]);
    actions.openMenu({ x: event.clientX, y: event.clientY });
  };
  return (
    <>
      <div
        className="card"
        style={{ '--actor': actors[card.actor].colour } as CSSProperties}
        data-shape={card.shape}
        data-side={card.isException}
        data-selected={isSelected}
        data-highlighted={face.isHighlighted}
        data-problem={face.worstSeverity}
        title={face.tooltip}
        draggable
        onDragStart={(event) => event.dataTransfer.setData(StepMime, id)}
        onClick={select}
        onDoubleClick={() => actions.run('rename')}
        onContextMenu={openMenu}
        {...drop}
      >
        {outline !== undefined && (
          <svg className="card-outline" aria-hidden>
            <polygon points={outline} />
          </svg>
        )}
        <div className="card-name">
          <Icon name={card.icon} size={IconSize} />
          {card.number !== '' && <span className="card-number" data-number={card.number} />}
          {card.nameLines.join('\n')}
        </div>
        <div className="card-caption">{card.captionLines.join('\n')}</div>
        {card.conditionLines.length > 0 && <div className="card-condition">{card.conditionLines.join('\n')}</div>}
        {card.answer !== '' && <div className="card-answer">{card.answer}</div>}
        <Badges face={face} />
      </div>
      {face.isRenaming && <NameInput step={id} />}
      <Handle type="target" position={Position.Left} className="arrives" isConnectable={false} />
      {onward !== undefined && <Plus step={id} exit={onward} />}
      {card.chips.map((chip, index) => (
        <ChipButton key={index} step={id} chip={chip} />
      ))}
      {face.hasToolbar && (
        <div className="card-tools" role="toolbar" aria-label={t('Bước đang chọn', 'Selected step')}>
          <Tool icon="clipboardPen" label={t('Đổi tên', 'Rename')} keys="F2" onClick={() => actions.run('rename')} />
          <Tool icon="link" label={t('Nối', 'Connect')} keys="C" onClick={() => actions.run('connect')} />
          <Tool icon="trash" label={t('Xóa bước', 'Delete step')} keys="Del" onClick={() => actions.run('remove')} />
          <Tool icon="ellipsis" label={t('Thao tác khác', 'More actions')} onClick={openMenu} />
        </div>
      )}
    </>
  );
});

/** The badges are on the card's upper edge, where they cover no text. */
function Badges({ face: { problems, notes, isRestricted } }: { readonly face: StepNodeData }) {
  return (
    <div className="card-badges">
      {isRestricted && (
        <span title={t('Chỉ người cần biết mới được xem', 'Restricted')}>
          <Icon name="lock" size={11} />
        </span>
      )}
      {notes > 0 && (
        <span title={formatCount(notes, 'ghi chú', 'comment')}>
          <Icon name="messageSquare" size={11} />
        </span>
      )}
      {problems.length > 0 && (
        <span className="card-problems" title={problems.join('\n')}>
          <Icon name="triangleAlert" size={11} />
          {problems.length}
        </span>
      )}
    </div>
  );
}
