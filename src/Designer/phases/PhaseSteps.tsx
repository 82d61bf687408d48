import { useSession, useSessionState, useSurroundings, useWorkflow } from '../editor/context';
import type { Found } from '../editor/problems';
import { Icon } from '../icons/Icon';
import { connectionsOf, labelOf, lineId } from '../model/workflow';
import { t, words } from '../words/say';
import type { NumberedStep, Phase } from './order';
import { StepBox } from './StepBox';
import type { Way } from './ways';
import { waysOf } from './ways';

/** What the view by phase gets from the editor. */
export interface PhaseActs {
  readonly found: Found;
  readonly inspect: () => void;
  /** Asks where a port leads to. */
  readonly connect: (from: string, port: string) => void;
  /** Asks for a new step on a line. */
  readonly insert: (line: string) => void;
}

interface Shared {
  /** The steps of all phases, in reading order. */
  readonly all: readonly NumberedStep[];
  readonly acts: PhaseActs;
}

/** The main way runs straight down. Other ways stand to its right, and a far target is a link. */
export function PhaseSteps({ phase, all, acts }: Shared & { readonly phase: Phase }) {
  return (
    <ol className="main-way">
      {phase.steps
        .filter((step) => step.level === 1)
        .map((step) => (
          <MainStep key={step.id} step={step} all={all} acts={acts} />
        ))}
    </ol>
  );
}

function MainStep({ step, all, acts }: Shared & { readonly step: NumberedStep }) {
  const { kinds } = useSurroundings();
  const workflow = useWorkflow();
  const ways = waysOf(step.activity, workflow, kinds);
  const straight = ways.find((way) => way.to !== undefined && way.to === step.next);
  return (
    <li>
      <StepBox step={step} found={acts.found} inspect={acts.inspect} />
      <div className="side-ways">
        {ways
          .filter((way) => way !== straight)
          .map((way) => (
            <SideWay key={way.key} from={step} way={way} all={all} acts={acts} />
          ))}
      </div>
      {straight !== undefined && (
        <div className="straight-way">
          <WayName from={step} way={straight} acts={acts} />
        </div>
      )}
    </li>
  );
}

interface WayProps {
  readonly from: NumberedStep;
  readonly way: Way;
}

function SideWay({ from, way, all, acts }: Shared & WayProps) {
  const { kinds } = useSurroundings();
  const workflow = useWorkflow();
  const branch = branchOf(from, way, all);
  return (
    <div className="side-way">
      <p>
        <WayName from={from} way={way} acts={acts} />
        {branch.length === 0 && <Target from={from} way={way} all={all} acts={acts} />}
      </p>
      {branch.map((step) => (
        <StepBox key={step.id} step={step} found={acts.found} inspect={acts.inspect}>
          {waysOf(step.activity, workflow, kinds).map((onward) => (
            <p key={onward.key}>
              <WayName from={step} way={onward} acts={acts} />
              <Target from={step} way={onward} all={all} acts={acts} />
            </p>
          ))}
        </StepBox>
      ))}
    </div>
  );
}

const branchOf = (from: NumberedStep, way: Way, all: readonly NumberedStep[]): readonly NumberedStep[] =>
  all.filter(({ branch }) => branch?.from === from.id && branch.to === way.to);

/** The outcomes of a way. A click on one leads it elsewhere, and the plus inserts a step. */
function WayName({ from, way, acts }: WayProps & Pick<Shared, 'acts'>) {
  const locked = useSessionState((state) => state.heldBy) !== undefined;
  const lines = connectionsOf(useWorkflow()).map(lineId);
  return way.ports.map((port) => {
    const name = words(port.label) || port.id;
    const line = `${from.id}:${port.id}>${way.to}`;
    const isReturn = way.to !== undefined && !lines.includes(line);
    if (locked || isReturn)
      return (
        <span key={port.id} className="way-name">
          {name}
        </span>
      );
    const insertion = t(
      `Chèn bước sau “${name}” của bước ${from.number}`,
      `Insert a step after “${name}” of step ${from.number}`,
    );
    return (
      <span key={port.id} className="way-name">
        <button
          type="button"
          title={t('Nối đến bước khác', 'Connect to another step')}
          onClick={() => acts.connect(from.id, port.id)}
        >
          {name}
        </button>
        {way.to !== undefined && (
          <button
            type="button"
            className="plus"
            title={insertion}
            aria-label={insertion}
            onClick={() => acts.insert(line)}
          >
            <Icon name="plus" size={13} />
          </button>
        )}
      </span>
    );
  });
}

function Target({ from, way, all, acts }: Shared & WayProps) {
  const session = useSession();
  const to = all.find((step) => step.id === way.to);
  if (to === undefined)
    return (
      <button type="button" className="far-step missing" onClick={() => acts.connect(from.id, way.ports[0].id)}>
        {t('chưa nối đến bước nào', 'leads nowhere yet')}
      </button>
    );
  const goesBack = to === from || (to.level === 1 && all.indexOf(to) < all.indexOf(from));
  return (
    <button type="button" className={`far-step ${goesBack ? 'earlier' : ''}`} onClick={() => session.choose([to.id])}>
      {goesBack ? t('Về', 'Back to') : '→'} {to.number} · {words(labelOf(to.activity))}
    </button>
  );
}
