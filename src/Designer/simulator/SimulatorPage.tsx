import './simulator.css';
import { useCallback, useEffect, useId, useMemo, useRef, useState } from 'react';
import { loadCatalogue, openDraft } from '../api/definitions';
import type { Unit, Version } from '../api/designer';
import { versions as versionsOf } from '../api/designer';
import type { Coverage, Scenario, ScenarioStep, Simulation } from '../api/simulator';
import { simulate } from '../api/simulator';
import type { Catalogue } from '../api/vocabulary';
import { LoadFailure, Loading, errorMessageOf } from '../editor/states';
import { useLoaded } from '../editor/useLoaded';
import { ProcedureLayout } from '../editor/ProcedureLayout';
import { Icon } from '../icons/Icon';
import { UnitFinder } from '../inspector/AssigneeEditor';
import { stringOf } from '../model/json';
import { portsOf } from '../model/kinds';
import { plural } from '../model/text';
import type { Workflow } from '../model/workflow';
import { activitiesOf, activityOf, labelOf, procedureOf } from '../model/workflow';
import { DiagramView } from '../picture/DiagramView';
import type { Mark } from '../picture/svg';
import { formatDate, t, localise } from '../words/locale';
import type { Tab } from './ResultTabs';
import { ResultTabs } from './ResultTabs';
import { Interrupt } from './Interrupt';
import { RunTo } from './RunTo';
import { SavedScenarios } from './SavedScenarios';
import { branchCoverage, rememberScenario, recallScenario, rewound, withStep, describeScenarioStep } from './scenario';
import { TaskForm } from './TaskForm';

interface Opened {
  readonly workflow: Workflow;
  readonly catalogue: Catalogue;
  readonly versions: readonly Version[];
}

/** The rehearsal's “Show me” opens these. */
const linkedTabs = ['papers', 'history'] as const;

async function open(id: string): Promise<Opened> {
  const [{ workflow }, catalogue, versions] = await Promise.all([
    openDraft(id),
    loadCatalogue(),
    versionsOf(id).catch((): readonly Version[] => []),
  ]);
  return { workflow, catalogue, versions };
}

/** Simulates the draft with the real organisation and calendar. */
export function SimulatorPage({ id }: { readonly id: string }) {
  const { opened, failure, reload } = useLoaded(id, open, 'keep');
  if (failure !== undefined) return <LoadFailure failure={failure} reload={reload} />;
  if (opened === undefined) return <Loading what={t('Đang mở quy trình…', 'Opening the procedure…')} />;
  return (
    <ProcedureLayout id={id} workflow={opened.workflow} page="simulator">
      <Simulator id={id} {...opened} />
    </ProcedureLayout>
  );
}

function Simulator({ id, workflow, catalogue, versions }: Opened & { readonly id: string }) {
  const field = useId();
  const subjectKind = stringOf(procedureOf(workflow)['subject']);
  const [scenario, setScenario] = useState<Scenario>(() => recallScenario(id, catalogue.vocabulary.today));
  const [simulation, setSimulation] = useState<Simulation>();
  const [refused, setRefused] = useState<{
    readonly answer: NonNullable<Simulation['refused']>;
    readonly step: ScenarioStep | undefined;
  } | null>(null);
  const [error, setError] = useState<string>();
  const [busy, setBusy] = useState(false);
  const [unit, setUnit] = useState<Unit>();
  const [covered, setCovered] = useState<Coverage>();
  const [interrupt, setInterrupt] = useState<Simulation['interrupts'][number]>();
  const [until, setUntil] = useState('');
  const [tab, setTab] = useState<Tab>(linkedTabs.find((name) => location.hash === `#${name}`) ?? 'diagram');

  /** A refused step is not added to the scenario. The typed values stay, and the form shows the reason. */
  const applyResult = useCallback(
    (next: Scenario, answer: Simulation, adding: boolean) => {
      setSimulation(answer);
      setRefused(answer.refused === null ? null : { answer: answer.refused, step: next.steps[answer.refused.step] });
      if (adding && answer.refused?.step === next.steps.length - 1) return;
      setScenario(next);
      rememberScenario(id, next);
    },
    [id],
  );
  // a slow first answer must not undo what the user has chosen meanwhile
  const hasActed = useRef(false);
  const replay = (next: Scenario, adding: boolean): void => {
    hasActed.current = true;
    setBusy(true);
    setError(undefined);
    simulate(id, workflow.id, next)
      .then(
        (answer) => applyResult(next, answer, adding),
        (reason: unknown) => setError(errorMessageOf(reason)),
      )
      .finally(() => setBusy(false));
  };
  // replay the scenario of the last visit once; after that, each action replays the scenario
  const [first] = useState(scenario);
  useEffect(() => {
    let isCancelled = false;
    simulate(id, workflow.id, first).then(
      (answer) => {
        if (!isCancelled && !hasActed.current) applyResult(first, answer, false);
      },
      (reason: unknown) => {
        if (!isCancelled) setError(errorMessageOf(reason));
      },
    );
    return () => {
      isCancelled = true;
    };
  }, [id, workflow.id, first, applyResult]);

  const act = (step: ScenarioStep) => replay(withStep(scenario, step), true);
  const back = (steps: number) => replay(rewound(scenario, steps), false);
  const nameOf = useCallback(
    (step: string) => {
      const activity = activityOf(workflow, step);
      return activity === undefined ? step : localise(labelOf(activity));
    },
    [workflow],
  );
  const outcomeOf = useCallback(
    (step: string, outcome: string) => {
      const activity = activityOf(workflow, step);
      const port =
        activity === undefined
          ? undefined
          : portsOf(activity, catalogue.kinds.get(activity.type)).find((candidate) => candidate.id === outcome);
      return port === undefined ? outcome : localise(port.label) || outcome;
    },
    [workflow, catalogue],
  );

  const ports = useMemo(
    () =>
      activitiesOf(workflow).flatMap((activity) =>
        portsOf(activity, catalogue.kinds.get(activity.type))
          .filter((port) => port.kind !== 'overdue')
          .map((port) => `${activity.id}:${port.id}`),
      ),
    [workflow, catalogue],
  );
  const coverage = covered ?? simulation?.coverage;
  const branches = branchCoverage(ports, coverage?.ports ?? {});
  const waiting = simulation?.tokens[0]?.node;
  const marks = useMemo(() => {
    const found = new Map<string, Mark>();
    for (const [node, times] of Object.entries(coverage?.nodes ?? {}))
      found.set(node, { tone: 'passed', ...(times > 1 ? { note: `${times}×` } : {}) });
    if (covered !== undefined)
      for (const activity of activitiesOf(workflow))
        if (!found.has(activity.id)) found.set(activity.id, { tone: 'missed', note: t('chưa đi', 'not covered') });
    if (covered === undefined)
      for (const token of simulation?.tokens ?? [])
        found.set(token.node, {
          tone: 'now',
          note: token.fault === null ? t('đang chờ', 'current') : t('trục trặc', 'error'),
        });
    return found;
  }, [coverage, covered, simulation, workflow]);

  const real = scenario.given.unit !== undefined;
  const begin = ({ version: _, ...given }: Scenario['given']) => {
    setCovered(undefined);
    replay({ given, steps: [{ do: 'open' }] }, false);
  };
  const place = (chosen: Unit | undefined) => {
    setUnit(chosen);
    const { unit: _, scene: __, ...others } = scenario.given;
    begin(chosen === undefined ? others : { ...others, unit: chosen.id });
  };
  const now = simulation === undefined ? scenario.given.clock : simulation.now.slice(0, 10);
  return (
    <>
      <section className="sheet given" aria-label={t('Bắt đầu từ đâu', 'Simulation settings')}>
        <div className="field">
          <label htmlFor={`${field}-clock`}>{t('Ngày bắt đầu', 'Start date')}</label>
          <input
            id={`${field}-clock`}
            type="date"
            value={scenario.given.clock}
            onChange={(event) => {
              if (event.target.value !== '') begin({ ...scenario.given, clock: event.target.value });
            }}
          />
        </div>
        <div className="field">
          <span className="label">{t('Ở đâu', 'Organisation')}</span>
          <p>
            {real
              ? (unit?.name ?? simulation?.case?.organisation.name ?? t('đơn vị thật', 'a real unit'))
              : t('Tổ chức mẫu có sẵn', 'Sample organisation')}{' '}
            {real && (
              <button type="button" className="quiet" onClick={() => place(undefined)}>
                {t('Dùng tổ chức mẫu', 'Use the sample')}
              </button>
            )}
          </p>
          <UnitFinder unit={unit} shown={unit?.name ?? ''} choose={place} />
        </div>
        {subjectKind === 'member' ? (
          <SubjectMember real={real} scenario={scenario} begin={begin} />
        ) : (
          subjectKind === 'applicant' && (
            <div className="field">
              <label htmlFor={`${field}-name`}>{t('Người được xét', 'Applicant')}</label>
              <input
                id={`${field}-name`}
                defaultValue={stringOf(scenario.given.subject?.['name'])}
                placeholder={t('Người xin vào Đảng 001', 'Applicant 001')}
                onBlur={(event) => {
                  const name = event.target.value.trim();
                  if (name !== stringOf(scenario.given.subject?.['name']))
                    begin({ ...scenario.given, subject: name === '' ? {} : { name } });
                }}
              />
            </div>
          )
        )}
      </section>
      {error !== undefined && (
        <div className="note late" role="alert">
          <p>{error}</p>
        </div>
      )}
      {simulation === undefined ? (
        error === undefined && <Loading what={t('Đang chạy thử…', 'Simulating…')} />
      ) : (
        <div className="trial">
          <section className="sheet told" aria-labelledby={`${field}-told`}>
            <h2 id={`${field}-told`}>{t('Diễn biến', 'Scenario')}</h2>
            <ol>
              {scenario.steps.map((step, index) => (
                <li key={index} className={simulation.refused?.step === index ? 'wrong' : ''}>
                  <span>{localise(describeScenarioStep(step, nameOf, outcomeOf))}</span>
                  {index < scenario.steps.length - 1 && (
                    <button
                      type="button"
                      className="quiet"
                      disabled={busy}
                      onClick={() => back(index + 1)}
                      aria-label={t(`Quay lại sau bước ${index + 1}`, `Rewind to step ${index + 1}`)}
                      title={t('Quay lại đây', 'Rewind to here')}
                    >
                      <Icon name="undo" size={15} />
                    </button>
                  )}
                </li>
              ))}
            </ol>
            <button
              type="button"
              className="button small"
              disabled={busy || scenario.steps.length < 2}
              onClick={() => back(1)}
            >
              {t('Làm lại từ đầu', 'Restart')}
            </button>
          </section>
          <div className="stage-now">
            <section className="clock-bar" aria-label={t('Đồng hồ', 'Clock')}>
              <p>
                <Icon name="clock" size={18} />
                <strong>{formatDate(now)}</strong>
                {simulation.case !== null && (
                  <span className="soft">
                    {simulation.case.number} · {simulation.case.stateWords}
                  </span>
                )}
              </p>
              <div className="acts">
                <button
                  type="button"
                  className="button small"
                  disabled={busy}
                  onClick={() => act({ do: 'wait', until: 'task' })}
                >
                  {t('Đến việc tiếp theo', 'Skip to next task')}
                </button>
                <button type="button" className="button small" disabled={busy} onClick={() => act({ do: 'wait' })}>
                  {t('+1 ngày làm việc', '+1 working day')}
                </button>
                <button
                  type="button"
                  className="button small"
                  disabled={busy}
                  onClick={() => act({ do: 'wait', until: 'deadline' })}
                >
                  {t('Đến hạn', 'Skip to deadline')}
                </button>
                <button
                  type="button"
                  className="button small"
                  disabled={busy}
                  onClick={() => {
                    act({ do: 'wait', until: 'mail' });
                    setTab('mails');
                  }}
                >
                  {t('Đến thư tiếp theo', 'Skip to next email')}
                </button>
                <form
                  className="to-day"
                  onSubmit={(event) => {
                    event.preventDefault();
                    if (until !== '') act({ at: until });
                  }}
                >
                  <label className="unseen" htmlFor={`${field}-day`}>
                    {t('Đến ngày', 'Target date')}
                  </label>
                  <input
                    id={`${field}-day`}
                    type="date"
                    min={now}
                    value={until}
                    onChange={(event) => setUntil(event.target.value)}
                  />
                  <button type="submit" className="button small" disabled={busy || until === ''}>
                    {t('Đến ngày này', 'Skip to date')}
                  </button>
                </form>
              </div>
              <RunTo workflow={workflow} kinds={catalogue.kinds} simulation={simulation} busy={busy} act={act} />
            </section>
            {simulation.case !== null && simulation.case.state !== 'running' && (
              <div className="note">
                <p>
                  <strong>
                    {simulation.case.stateWords}
                    {simulation.case.outcomeWords === null ? '' : `: ${simulation.case.outcomeWords}`}
                  </strong>
                </p>
              </div>
            )}
            {simulation.case?.faults.map((fault) => (
              <div key={fault.step.id} className="note late" role="alert">
                <p>
                  <strong>{fault.step.name}</strong>: {fault.reason}
                </p>
              </div>
            ))}
            {simulation.workItems.map((item) => (
              <TaskForm
                key={`${scenario.steps.length} ${item.id}`}
                item={item}
                busy={busy}
                act={act}
                refused={refused?.step?.step === item.step ? (refused?.answer ?? null) : null}
              />
            ))}
            {refused !== null && !simulation.workItems.some((item) => item.step === refused.step?.step) && (
              <div className="errors" role="alert">
                <h3>{refused.answer.sentence}</h3>
              </div>
            )}
            {simulation.workItems.length === 0 &&
              simulation.case?.state === 'running' &&
              simulation.case.faults.length === 0 &&
              simulation.case.waiting.length > 0 && (
                <p className="sheet">
                  {t(
                    'Không ai phải làm gì lúc này. Cho đồng hồ chạy tiếp.',
                    'There are no open tasks. Move the clock forward.',
                  )}{' '}
                  {simulation.case.waiting.map((step) => step.name).join(', ')}
                </p>
              )}
            {simulation.interrupts.length > 0 && (
              <details className="more">
                <summary>
                  <Icon name="chevronRight" size={16} />
                  {t('Sự việc giữa chừng', 'Interrupts')}
                </summary>
                <p className="acts">
                  {simulation.interrupts.map((offered) => (
                    <button
                      key={offered.id}
                      type="button"
                      className="button small"
                      disabled={busy}
                      onClick={() => setInterrupt(offered)}
                    >
                      {offered.name}
                    </button>
                  ))}
                </p>
              </details>
            )}
          </div>
          <ResultTabs
            tab={tab}
            setTab={setTab}
            simulation={simulation}
            diagram={
              <>
                <p className="soft">
                  {t(
                    `Đã đi ${branches.covered}/${branches.all} nhánh.`,
                    `${branches.covered} of ${plural(branches.all, 'branch', 'branches')} covered.`,
                  )}{' '}
                  {covered !== undefined && (
                    <button type="button" className="quiet" onClick={() => setCovered(undefined)}>
                      {t('Chỉ lần chạy này', 'This run only')}
                    </button>
                  )}
                </p>
                {covered !== undefined && branches.missing.length > 0 && (
                  <details className="more">
                    <summary>
                      <Icon name="chevronRight" size={16} />
                      {t(
                        `${branches.missing.length} nhánh chưa kịch bản nào đi`,
                        `${plural(branches.missing.length, 'branch', 'branches')} not covered by any scenario`,
                      )}
                    </summary>
                    <ul>
                      {branches.missing.map((port) => {
                        const [step = '', outcome = ''] = port.split(':');
                        return (
                          <li key={port}>
                            {nameOf(step)}: {outcomeOf(step, outcome)}
                          </li>
                        );
                      })}
                    </ul>
                  </details>
                )}
                <DiagramView
                  workflow={workflow}
                  catalogue={catalogue}
                  marks={marks}
                  label={t('Sơ đồ với đường đã đi', 'Diagram with the path taken')}
                  show={covered === undefined ? waiting : undefined}
                />
              </>
            }
          />
        </div>
      )}
      {simulation !== undefined && (
        <SavedScenarios
          id={id}
          version={workflow.id}
          scenario={scenario}
          simulation={simulation}
          versions={versions}
          nameOf={nameOf}
          covered={setCovered}
          open={(read) => {
            setCovered(undefined);
            replay(read, false);
          }}
        />
      )}
      {interrupt !== undefined && (
        <Interrupt interrupt={interrupt} real={real} close={() => setInterrupt(undefined)} act={act} />
      )}
    </>
  );
}

/** Chooses the subject. In a real cell, it is a member of the register. In the sample, the user gives the day on which a probationary member joined. */
function SubjectMember({
  real,
  scenario,
  begin,
}: {
  readonly real: boolean;
  readonly scenario: Scenario;
  readonly begin: (given: Scenario['given']) => void;
}) {
  const field = useId();
  const person = scenario.given.subject?.['person'];
  const joined = stringOf(scenario.given.subject?.['joinDate']);
  return real ? (
    <div className="field">
      <label htmlFor={field}>{t('Số của đảng viên trong danh sách', 'Member’s register number')}</label>
      <input
        id={field}
        type="number"
        defaultValue={typeof person === 'number' ? person : ''}
        onBlur={(event) => {
          const id = Number(event.target.value);
          if (id > 0 && id !== person) begin({ ...scenario.given, subject: { person: id } });
        }}
      />
    </div>
  ) : (
    <div className="field">
      <label htmlFor={field}>{t('Đảng viên dự bị từ ngày', 'Probationary since')}</label>
      <input
        id={field}
        type="date"
        defaultValue={joined}
        onBlur={(event) => {
          if (event.target.value !== '' && event.target.value !== joined)
            begin({ ...scenario.given, subject: { joinDate: event.target.value } });
        }}
      />
    </div>
  );
}
