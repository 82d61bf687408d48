import { useId } from 'react';
import type { ScenarioStep } from '../api/simulator';
import { Icon } from '../icons/Icon';
import type { Text } from '../model/text';
import { localise, t } from '../words/locale';
import type { SimulationRun } from './useSimulation';

interface ScenarioStepsProps {
  readonly run: SimulationRun;
  readonly describe: (step: ScenarioStep) => Text;
}

/** The steps so far. The user can rewind to any of them. */
export function ScenarioSteps({ run, describe }: ScenarioStepsProps) {
  const { scenario, simulation, busy, rewind } = run;
  const field = useId();
  return (
    <section className="sheet told" aria-labelledby={`${field}-told`}>
      <h2 id={`${field}-told`}>{t('Diễn biến', 'Scenario')}</h2>
      <ol>
        {scenario.steps.map((step, index) => (
          <li key={index} className={simulation?.refused?.step === index ? 'wrong' : ''}>
            <span>{localise(describe(step))}</span>
            {index < scenario.steps.length - 1 && (
              <button
                type="button"
                className="quiet"
                disabled={busy}
                onClick={() => rewind(index + 1)}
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
        onClick={() => rewind(1)}
      >
        {t('Làm lại từ đầu', 'Restart')}
      </button>
    </section>
  );
}
