import { createContext, useContext, useState } from 'react';
import type { StepTotal } from '../api/designer';
import { stepTotals } from '../api/designer';
import { ErrorLine, sentenceOf } from '../editor/states';
import { number, t } from '../words/say';

/** Undefined while the times are not laid over the flowchart. */
export type Times = readonly StepTotal[] | undefined;

export const TimesContext = createContext<Times>(undefined);

interface TimesSwitchProps {
  readonly procedure: string;
  readonly show: (times: Times) => void;
}

export function TimesSwitch({ procedure, show }: TimesSwitchProps) {
  const times = useContext(TimesContext);
  const [fault, setFault] = useState('');
  const toggle = (): void => {
    setFault('');
    if (times === undefined) stepTotals(procedure).then(show, (reason: unknown) => setFault(sentenceOf(reason)));
    else show(undefined);
  };
  return (
    <>
      <button type="button" className="button small" aria-pressed={times !== undefined} onClick={toggle}>
        {t('Thời gian xử lý', 'Step times')}
      </button>
      {times !== undefined && (
        <small role="status">
          {times.length === 0
            ? t('Chưa có số liệu. Hồ sơ hạn chế không được tính.', 'No figures yet. Restricted cases are not counted.')
            : t(
                'Số ngày làm việc thường mất, tính trên mọi hồ sơ không hạn chế.',
                'Median working days, over all cases that are not restricted.',
              )}
        </small>
      )}
      <ErrorLine text={fault} />
    </>
  );
}

/** How long a step usually takes, and how much work waits there. */
export function StepTimes({ step }: { readonly step: string }) {
  const total = useContext(TimesContext)?.find((each) => each.step === step);
  if (total === undefined) return null;
  const { medianWorkingDays: days, open, late } = total;
  const parts = [
    days !== null && t(`${days} ngày`, `${days} days`),
    open > 0 && t(`${number(open)} đang chờ`, `${number(open)} waiting`),
    late > 0 && t(`✖ ${number(late)} quá hạn`, `✖ ${number(late)} late`),
  ];
  return <span className={late > 0 ? 'step-times late-ink' : 'step-times'}>{parts.filter(Boolean).join(' · ')}</span>;
}
