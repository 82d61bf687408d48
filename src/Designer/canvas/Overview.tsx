import { useReactFlow, useStore } from '@xyflow/react';
import type { WheelEvent } from 'react';
import { useSurroundings, useWorkflow } from '../editor/context';
import type { Found } from '../editor/problems';
import { Icon } from '../icons/Icon';
import { labelOf } from '../model/workflow';
import type { NumberedStep, Phase } from '../phases/order';
import { titleOf } from '../phases/order';
import { waysOf } from '../phases/ways';
import { t, words } from '../words/say';
import { topOf } from './card';
import { detailOf } from './detail';
import './overview.css';
import { StepTimes } from './StepTimes';

interface OverviewProps {
  readonly phases: readonly Phase[];
  readonly found: Found;
  readonly inspect: (step: string) => void;
}

/** From far away, the whole procedure stands in columns on one screen. A click or the wheel leads back to a step's card. */
export function Overview({ phases, found, inspect }: OverviewProps) {
  const workflow = useWorkflow();
  const { kinds } = useSurroundings();
  const flow = useReactFlow();
  if (useStore(detailOf) !== 'overview') return null;

  const steps = phases.flatMap((phase) => phase.steps);
  const approach = (step: NumberedStep, zoom: number): void => {
    const { x, y } = topOf(step.activity);
    void flow.setCenter(x, y, { zoom });
  };
  const open = (step: NumberedStep): void => {
    approach(step, 0.9);
    inspect(step.id);
  };
  const wheel = ({ deltaY, currentTarget, target }: WheelEvent<HTMLElement>): void => {
    if (deltaY >= 0 || currentTarget.scrollTop > 0) return;
    const pointed = (target as Element).closest('button')?.value;
    const step = steps.find((each) => each.id === pointed);
    if (step === undefined) void flow.zoomIn();
    else approach(step, 0.45);
  };
  /** The numbers of the steps to which a step leads, apart from the next one on its way. */
  const turnsOf = (step: NumberedStep): string => {
    const targets = new Set(waysOf(step.activity, workflow, kinds).map((way) => way.to));
    const turns = steps.filter((other) => targets.has(other.id) && other.id !== step.next && other !== step);
    return turns.length === 0 ? '' : `→\u00a0${turns.map((other) => other.number).join(', ')}`;
  };

  return (
    <section className="whole" aria-label={t('Toàn bộ quy trình', 'The whole procedure')} onWheel={wheel}>
      <div className="whole-columns">
        {phases.map((phase) => (
          <div key={phase.id}>
            <h2>{titleOf(phase)}</h2>
            {phase.steps.map((step) => (
              <button
                key={step.id}
                type="button"
                value={step.id}
                data-level={step.level}
                data-kind={step.activity.type}
                onClick={() => open(step)}
              >
                {found.of.has(step.id) && <Icon name="triangleAlert" size={13} />}
                <b>{step.number}</b> {words(labelOf(step.activity))} <small>{turnsOf(step)}</small>{' '}
                <StepTimes step={step.id} />
              </button>
            ))}
          </div>
        ))}
      </div>
    </section>
  );
}
