import type { Node, NodeProps } from '@xyflow/react';
import { Handle, Position, useStore } from '@xyflow/react';
import type { CSSProperties } from 'react';
import { memo } from 'react';
import type { IconName } from '../icons/Icon';
import { Icon } from '../icons/Icon';
import { isControl } from '../icons/kinds';
import { t, words } from '../words/say';
import type { Card } from './card';
import { isPlain } from './card';
import { detailOf } from './detail';
import { StepTimes } from './StepTimes';

/** What a card shows. The object stays the same while its content does, so React skips cards that have not changed. */
interface StepFace {
  readonly [key: string]: unknown;
  readonly type: string;
  readonly kind: string;
  readonly icon: IconName;
  readonly number: string;
  readonly name: string;
  readonly who: string;
  readonly time: string;
  readonly card: Card;
  readonly wired: ReadonlySet<string>;
  readonly problems: number;
  readonly worst: 'error' | 'warning' | undefined;
  readonly notes: number;
  readonly secret: boolean;
  readonly faulty: boolean;
}
export type StepNodeType = Node<StepFace, 'step'>;

export const StepNode = memo(function StepNode({ id, data, selected }: NodeProps<StepNodeType>) {
  const { card, wired } = data;
  const isFar = useStore(detailOf) !== 'cards';
  const control = isControl(data.type);
  return (
    <div
      className={`card ${isFar ? 'far' : ''} ${control ? 'control' : ''} ${selected ? 'chosen' : ''} ${data.worst === 'error' ? 'broken' : ''} ${data.faulty ? 'faulty' : ''}`}
      style={
        {
          '--w': `${card.width}px`,
          '--h': `${card.height}px`,
          '--ports': `${card.height - card.face}px`,
        } as CSSProperties
      }
      data-kind={data.type}
    >
      <Handle type="target" position={Position.Top} id="In" className="arrives" isConnectableStart={false} />
      <StepTimes step={id} />
      <div className="card-face">
        <div className="card-kind">
          {data.number !== '' && <b>{data.number}</b>}
          <Icon name={data.icon} size={15} />
          <span>{data.kind}</span>
          {data.secret && (
            <span className="card-mark" title={t('Chỉ người cần biết mới được xem', 'Need to know')}>
              <Icon name="lock" size={14} />
            </span>
          )}
          {data.notes > 0 && (
            <span className="card-mark" title={t(`${data.notes} ghi chú`, `${data.notes} comments`)}>
              <Icon name="messageSquare" size={14} />
              {data.notes}
            </span>
          )}
          {data.problems > 0 && (
            <span
              className={`card-mark ${data.worst === 'error' ? 'late-ink' : 'soon-ink'}`}
              title={t(`${data.problems} điểm cần xem`, `${data.problems} to look at`)}
            >
              <Icon name="triangleAlert" size={14} />
              {data.problems}
            </span>
          )}
        </div>
        <div className="card-name">{data.name}</div>
        <div className="card-who">
          {data.who || (control ? '' : t('Chưa chọn ai xử lý', 'Nobody chosen yet'))}
          <div className="card-time">{data.time}</div>
        </div>
      </div>
      {isPlain(card) && card.ports.length === 1 ? (
        <Handle
          type="source"
          position={Position.Bottom}
          id={card.ports[0]?.id ?? 'Done'}
          className={`dot ${wired.size > 0 ? 'wired' : ''}`}
        />
      ) : (
        card.ports.length > 0 && (
          <div className="ports">
            {card.ports.map((port) => (
              <Handle
                key={port.id}
                type="source"
                position={Position.Bottom}
                id={port.id}
                className={`port ${wired.has(port.id) ? 'wired' : port.needsLine ? 'open' : 'back'}`}
                title={words(port.label) || port.id}
              >
                {!port.needsLine && <Icon name="undo" size={11} />}
                <span>{words(port.label) || port.id}</span>
              </Handle>
            ))}
          </div>
        )
      )}
      {card.overdue && (
        <Handle
          type="source"
          position={Position.Right}
          id="overdue"
          className={`late ${wired.has('overdue') ? 'wired' : ''}`}
          title={t('Khi quá hạn', 'When overdue')}
        >
          <Icon name="clock" size={11} />
        </Handle>
      )}
    </div>
  );
});
