import { useEffect, useMemo, useRef, useState } from 'react';
import { useSession, useSessionState, useSurroundings, useWorkflow } from '../editor/context';
import { Icon } from '../icons/Icon';
import { hasPhases } from '../model/phases';
import { labelOf } from '../model/workflow';
import { t, words } from '../words/say';
import { stepsByPost } from './handlers';
import type { NumberedStep, Phase } from './order';
import { phasesOf, titleOf } from './order';
import './phases.css';
import type { PhaseActs } from './PhaseSteps';
import { PhaseSteps } from './PhaseSteps';
import { StepBox } from './StepBox';

/** A procedure with more steps opens folded. */
const FewSteps = 12;

/** Shows the procedure by phase or by handler. Which parts are folded is never saved. */
export function PhaseView(acts: PhaseActs) {
  const session = useSession();
  const { kinds } = useSurroundings();
  const workflow = useWorkflow();
  const chosen = useSessionState((state) => state.chosen[0]);
  const phases = useMemo(() => phasesOf(workflow, kinds), [workflow, kinds]);
  const all = phases.flatMap((phase) => phase.steps);
  const ids = phases.map((phase) => phase.id);
  const [folded, setFolded] = useState(all.length > FewSteps && hasPhases(workflow) ? ids : []);
  const [byPost, setByPost] = useState(false);
  const view = useRef<HTMLDivElement>(null);

  // a step that is chosen elsewhere unfolds its phase and comes into view
  const chosenPhase = phases.find((phase) => phase.steps.some((step) => step.id === chosen))?.id;
  if (chosenPhase !== undefined && folded.includes(chosenPhase)) setFolded(folded.filter((id) => id !== chosenPhase));
  useEffect(() => {
    view.current?.querySelector('[data-step][aria-pressed=true]')?.scrollIntoView({ block: 'nearest' });
  }, [chosen]);

  const fold = (next: string[]): void => {
    if (chosenPhase !== undefined && next.includes(chosenPhase)) session.choose([]);
    setFolded(next);
  };
  const toggle = ({ id }: Phase): void =>
    fold(folded.includes(id) ? folded.filter((each) => each !== id) : [...folded, id]);

  return (
    <div className="phase-view" ref={view}>
      <div className="phase-tools">
        <span className="switch">
          <button type="button" aria-pressed={!byPost} onClick={() => setByPost(false)}>
            {t('Trình tự', 'In order')}
          </button>
          <button type="button" aria-pressed={byPost} onClick={() => setByPost(true)}>
            {t('Ai làm gì', 'Who does what')}
          </button>
        </span>
        {!byPost && (
          <button type="button" className="button small" onClick={() => fold(folded.length > 0 ? [] : ids)}>
            {folded.length > 0 ? t('Mở tất cả', 'Unfold all') : t('Thu gọn', 'Fold all')}
          </button>
        )}
      </div>
      {!hasPhases(workflow) && (
        <p className="hint">
          {t(
            'Để chia giai đoạn: chọn bước đầu của giai đoạn, rồi đặt tên ở mục “Giai đoạn, lối chính”.',
            'To make a phase, choose its first step and name the phase under “Phase, main way”.',
          )}
        </p>
      )}
      {byPost ? (
        <Posts steps={all} acts={acts} />
      ) : (
        phases.map((phase) => (
          <section key={phase.id} className="phase">
            <PhaseHead phase={phase} isOpen={!folded.includes(phase.id)} acts={acts} toggle={toggle} />
            {!folded.includes(phase.id) && <PhaseSteps phase={phase} all={all} acts={acts} />}
          </section>
        ))
      )}
    </div>
  );
}

interface HeadProps {
  readonly phase: Phase;
  readonly isOpen: boolean;
  readonly acts: PhaseActs;
  readonly toggle: (phase: Phase) => void;
}

function PhaseHead({ phase, isOpen, acts, toggle }: HeadProps) {
  const main = phase.steps.filter((step) => step.level === 1);
  const beside = phase.steps.length - main.length;
  const problems = phase.steps.flatMap((step) => acts.found.of.get(step.id) ?? []).length;
  const summary = main.map((step) => `${step.number}\u00a0${words(labelOf(step.activity))}`).join(' → ');
  return (
    <h2>
      <button type="button" aria-expanded={isOpen} onClick={() => toggle(phase)}>
        <b>{titleOf(phase)}</b>
        <small>
          {t(`${main.length} bước`, `${main.length} steps`)}
          {beside > 0 && t(`, ${beside} bước phụ`, `, ${beside} beside`)}
          {problems > 0 && (
            <span className="late-ink"> · {t(`${problems} điểm cần xem`, `${problems} to look at`)}</span>
          )}
        </small>
        <Icon name={isOpen ? 'chevronUp' : 'chevronDown'} />
        {!isOpen && <small className="phase-summary">{summary}</small>}
      </button>
    </h2>
  );
}

function Posts({ steps, acts }: { readonly steps: readonly NumberedStep[]; readonly acts: PhaseActs }) {
  const { vocabulary } = useSurroundings();
  return [...stepsByPost(steps, vocabulary)].map(([post, own]) => (
    <section key={post} className="phase of-post" aria-label={post}>
      <h2>{post}</h2>
      {own.map((step) => (
        <StepBox key={step.id} step={step} found={acts.found} inspect={acts.inspect} />
      ))}
    </section>
  ));
}
