import { useId, useState } from 'react';
import type { Unit } from '../api/designer';
import type { Scenario } from '../api/simulator';
import { UnitFinder } from '../inspector/AssigneeEditor';
import { stringOf } from '../model/json';
import type { Workflow } from '../model/workflow';
import { procedureOf } from '../model/workflow';
import { t } from '../words/locale';
import type { SimulationRun } from './useSimulation';

interface SettingsProps {
  readonly workflow: Workflow;
  readonly run: SimulationRun;
  readonly begin: (given: Scenario['given']) => void;
}

/** The start date, organisation and subject of a simulation. Changing one restarts it. */
export function Settings({ workflow, run, begin }: SettingsProps) {
  const { scenario, simulation } = run;
  const field = useId();
  const subjectKind = stringOf(procedureOf(workflow)['subject']);
  const [unit, setUnit] = useState<Unit>();
  const isRealUnit = scenario.given.unit !== undefined;
  const chooseUnit = (chosen: Unit | undefined) => {
    setUnit(chosen);
    const { unit: _, scene: __, ...others } = scenario.given;
    begin(chosen === undefined ? others : { ...others, unit: chosen.id });
  };
  return (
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
          {isRealUnit
            ? (unit?.name ?? simulation?.case?.organisation.name ?? t('đơn vị thật', 'a real unit'))
            : t('Tổ chức mẫu có sẵn', 'Sample organisation')}{' '}
          {isRealUnit && (
            <button type="button" className="quiet" onClick={() => chooseUnit(undefined)}>
              {t('Dùng tổ chức mẫu', 'Use the sample')}
            </button>
          )}
        </p>
        <UnitFinder unit={unit} shown={unit?.name ?? ''} choose={chooseUnit} />
      </div>
      {subjectKind === 'member' && <SubjectMember run={run} begin={begin} />}
      {subjectKind === 'applicant' && (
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
      )}
    </section>
  );
}

/** Chooses the subject. In a real cell, it is a member of the register. In the sample, the user gives the day on which a probationary member joined. */
function SubjectMember({ run: { scenario }, begin }: Omit<SettingsProps, 'workflow'>) {
  const isRealUnit = scenario.given.unit !== undefined;
  const field = useId();
  const person = scenario.given.subject?.['person'];
  const joined = stringOf(scenario.given.subject?.['joinDate']);
  return isRealUnit ? (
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
