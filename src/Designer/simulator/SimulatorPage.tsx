import { useState } from 'react';
import { loadCatalogue, openDraft } from '../api/definitions';
import type { Version } from '../api/designer';
import { versions as versionsOf } from '../api/designer';
import type { Coverage, Scenario, Simulation } from '../api/simulator';
import type { Catalogue } from '../api/vocabulary';
import { stepName } from '../session/editActions';
import { ProcedureLayout } from '../controls/ProcedureLayout';
import { LoadFailure, Loading } from '../controls/states';
import { useLoaded } from '../controls/useLoaded';
import { portsOf } from '../model/kinds';
import type { Workflow } from '../model/workflow';
import { activityOf } from '../model/workflow';
import { localise, t } from '../words/locale';
import { ClockBar } from './ClockBar';
import { CoverageDiagram } from './CoverageDiagram';
import { CurrentTasks } from './CurrentTasks';
import { Interrupt } from './Interrupt';
import type { Tab } from './ResultTabs';
import { ResultTabs } from './ResultTabs';
import { RunTo } from './RunTo';
import { SavedScenarios } from './SavedScenarios';
import { describeScenarioStep } from '../scenarios/scenario';
import { ScenarioSteps } from './ScenarioSteps';
import { Settings } from './Settings';
import { useSimulation } from './useSimulation';
import './simulator.css';

interface Opened {
  readonly workflow: Workflow;
  readonly catalogue: Catalogue;
  readonly versions: readonly Version[];
}

/** The “Show me” button of the rehearsal can open these tabs through the URL hash. */
const linkedTabs = ['papers', 'history'] as const;

async function open(id: string): Promise<Opened> {
  const [{ workflow }, catalogue, versions] = await Promise.all([
    openDraft(id),
    loadCatalogue(),
    versionsOf(id).catch((): readonly Version[] => []),
  ]);
  return { workflow, catalogue, versions };
}

/** Simulates the draft in the sample organisation or a real one. */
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
  const run = useSimulation(id, workflow, catalogue);
  const { scenario, simulation, error, busy, replay, act } = run;
  const [covered, setCovered] = useState<Coverage>();
  const [interrupt, setInterrupt] = useState<Simulation['interrupts'][number]>();
  const [tab, setTab] = useState<Tab>(linkedTabs.find((name) => location.hash === `#${name}`) ?? 'diagram');

  const nameOf = (step: string): string => stepName(workflow, step);
  const outcomeOf = (step: string, outcome: string): string => {
    const activity = activityOf(workflow, step);
    const port =
      activity === undefined
        ? undefined
        : portsOf(activity, catalogue.kinds.get(activity.type)).find((candidate) => candidate.id === outcome);
    return port === undefined ? outcome : localise(port.label) || outcome;
  };
  const isRealUnit = scenario.given.unit !== undefined;
  const begin = ({ version: _, ...given }: Scenario['given']) => {
    setCovered(undefined);
    replay({ given, steps: [{ do: 'open' }] }, false);
  };
  return (
    <>
      <Settings workflow={workflow} run={run} begin={begin} />
      {error !== undefined && (
        <div className="note late" role="alert">
          <p>{error}</p>
        </div>
      )}
      {simulation === undefined ? (
        error === undefined && <Loading what={t('Đang chạy thử…', 'Simulating…')} />
      ) : (
        <div className="trial">
          <ScenarioSteps run={run} describe={(step) => describeScenarioStep(step, nameOf, outcomeOf)} />
          <div className="stage-now">
            <ClockBar simulation={simulation} run={run} showEmails={() => setTab('mails')}>
              <RunTo workflow={workflow} kinds={catalogue.kinds} simulation={simulation} busy={busy} act={act} />
            </ClockBar>
            <CurrentTasks simulation={simulation} run={run} setInterrupt={setInterrupt} />
          </div>
          <ResultTabs
            tab={tab}
            setTab={setTab}
            simulation={simulation}
            diagram={
              <CoverageDiagram
                workflow={workflow}
                catalogue={catalogue}
                simulation={simulation}
                covered={covered}
                showThisRun={() => setCovered(undefined)}
                describeBranch={(step, outcome) => `${nameOf(step)}: ${outcomeOf(step, outcome)}`}
              />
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
        <Interrupt interrupt={interrupt} isRealUnit={isRealUnit} close={() => setInterrupt(undefined)} act={act} />
      )}
    </>
  );
}
