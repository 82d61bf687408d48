import { ViewportPortal } from '@xyflow/react';
import type { CSSProperties } from 'react';
import { useSession } from '../editor/context';
import type { Phase } from '../phases/order';
import { titleOf } from '../phases/order';
import { t } from '../words/say';
import type { StepNodeType } from './StepNode';

const Margin = 14;
const TitleWidth = 140;

/** A frame behind the cards of each phase. Its title chooses them all, so that they move together. */
export function PhaseFrames({
  phases,
  nodes,
}: {
  readonly phases: readonly Phase[];
  readonly nodes: readonly StepNodeType[];
}) {
  const session = useSession();
  return (
    <ViewportPortal>
      {phases.map((phase) => {
        const ids = phase.steps.map((step) => step.id);
        return (
          <div
            key={phase.id}
            className="phase-frame"
            style={frameAround(nodes.filter((node) => ids.includes(node.id)))}
          >
            <button
              type="button"
              className="nopan"
              tabIndex={-1}
              title={t('Chọn cả giai đoạn để dời hoặc chép', 'Choose the whole phase, to move or copy it')}
              onClick={() => session.choose(ids)}
            >
              {titleOf(phase)}
            </button>
          </div>
        );
      })}
    </ViewportPortal>
  );
}

function frameAround(nodes: readonly StepNodeType[]): CSSProperties {
  const left = Math.min(...nodes.map(({ position, data }) => position.x - data.card.width / 2)) - TitleWidth;
  const right = Math.max(...nodes.map(({ position, data }) => position.x + data.card.width / 2)) + Margin;
  const top = Math.min(...nodes.map(({ position }) => position.y)) - Margin;
  const bottom = Math.max(...nodes.map(({ position, data }) => position.y + data.card.height)) + Margin;
  return { left, top, width: right - left, height: bottom - top, '--title-width': `${TitleWidth}px` } as CSSProperties;
}
