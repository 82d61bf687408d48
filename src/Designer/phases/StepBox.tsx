import type { ReactNode } from 'react';
import { useMemo } from 'react';
import { captionOf } from '../canvas/caption';
import { useSession, useSessionState, useSurroundings, useWorkflow } from '../editor/context';
import type { Found } from '../editor/problems';
import { worstOf } from '../editor/problems';
import { Icon } from '../icons/Icon';
import { isControl } from '../icons/kinds';
import { labelOf } from '../model/workflow';
import { t, words } from '../words/say';
import type { NumberedStep } from './order';

interface StepBoxProps {
  readonly step: NumberedStep;
  readonly found: Found;
  /** Shows the properties of the chosen step. */
  readonly inspect: () => void;
  readonly children?: ReactNode;
}

/** A step with its number, name, handlers and deadline. It grows with its words. */
export function StepBox({ step, found, inspect, children }: StepBoxProps) {
  const session = useSession();
  const surroundings = useSurroundings();
  const workflow = useWorkflow();
  const isChosen = useSessionState((state) => state.chosen.includes(step.id));
  const { activity } = step;
  const { who, time } = useMemo(() => captionOf(activity, workflow, surroundings), [activity, workflow, surroundings]);
  const problems = found.of.get(step.id) ?? [];
  const choose = (): void => {
    session.choose([step.id]);
    inspect();
  };
  return (
    <div className={`step-box ${isControl(activity.type) ? 'control' : ''} ${step.level === 1 ? '' : 'lettered'}`}>
      <button type="button" data-step={step.id} aria-pressed={isChosen} onClick={choose}>
        <span className="step-number">{step.number}</span>
        <span>
          <b>{words(labelOf(activity))}</b>
          {activity.type === 'Elsa.Finish' && <small>{t('Hồ sơ kết thúc', 'The case ends')}</small>}
          {activity.type === 'Elsa.FlowFork' && (
            <small>{t('Các nhánh làm cùng lúc', 'The branches run side by side')}</small>
          )}
          {who !== '' && <small>{who}</small>}
          {time !== '' && (
            <small>
              <Icon name="clock" size={13} /> {time}
            </small>
          )}
          {problems.length > 0 && (
            <span className={`card-mark ${worstOf(problems) === 'error' ? 'late-ink' : 'soon-ink'}`}>
              <Icon name="triangleAlert" size={14} />
              {t(`${problems.length} điểm cần xem`, `${problems.length} to look at`)}
            </span>
          )}
        </span>
      </button>
      {children}
    </div>
  );
}
