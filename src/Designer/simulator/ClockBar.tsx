import type { ReactNode } from 'react';
import { useId, useState } from 'react';
import type { ScenarioStep, Simulation } from '../api/simulator';
import { Icon } from '../icons/Icon';
import { formatDate, t } from '../words/locale';
import type { SimulationRun } from './useSimulation';

interface ClockBarProps {
  readonly simulation: Simulation;
  readonly run: SimulationRun;
  readonly showEmails: () => void;
  readonly children: ReactNode;
}

/** The simulated date, and the controls that move it forward. */
export function ClockBar({ simulation, run, showEmails, children }: ClockBarProps) {
  const { busy, act } = run;
  const field = useId();
  const [until, setUntil] = useState('');
  const now = simulation.now.slice(0, 10);
  const skipButton = (label: string, step: ScenarioStep) => (
    <button type="button" className="button small" disabled={busy} onClick={() => act(step)}>
      {label}
    </button>
  );
  return (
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
        {skipButton(t('Đến việc tiếp theo', 'Skip to next task'), { do: 'wait', until: 'task' })}
        {skipButton(t('+1 ngày làm việc', '+1 working day'), { do: 'wait' })}
        {skipButton(t('Đến hạn', 'Skip to deadline'), { do: 'wait', until: 'deadline' })}
        <button
          type="button"
          className="button small"
          disabled={busy}
          onClick={() => {
            act({ do: 'wait', until: 'mail' });
            showEmails();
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
      {children}
    </section>
  );
}
