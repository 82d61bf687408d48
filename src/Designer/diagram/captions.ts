import type { StepTotal } from '../api/designer';
import type { Catalogue } from '../api/vocabulary';
import { isControl } from '../icons/kinds';
import type { Activity, Workflow } from '../model/workflow';
import { describeDeadline } from '../words/describe';
import { formatCount, formatNumber, t } from '../words/locale';
import { stepSummary } from '../words/sentences';
import { actorOf, actors } from './actors';

/** Gives the small print under the name of a step. */
export type Caption = (step: Activity) => string;

const joined = (...parts: readonly (string | false | undefined)[]): string => parts.filter(Boolean).join(' · ');

const kindWords: Readonly<Record<string, string>> = {
  'Procedures.Vote': t('biểu quyết', 'vote'),
  'Procedures.Document': t('văn bản', 'paper'),
  'Procedures.Notice': t('thư', 'email'),
  'Procedures.Wait': t('chờ', 'wait'),
  'Elsa.FlowFork': t('làm cùng lúc', 'in parallel'),
};

const actorName = (step: Activity): string => (isControl(step.type) ? '' : actors[actorOf(step)].name);

export const deadlineCaption =
  ({ vocabulary }: Catalogue): Caption =>
  (step) => {
    const time = describeDeadline(step['deadline'], vocabulary);
    const shortTime = time.replace('ngày làm việc', 'ngày LV');
    return joined(actorName(step), shortTime || kindWords[step.type]);
  };

/** The exact posts of a step, or the condition of a decision. */
export const detailCaption =
  (workflow: Workflow, { kinds, vocabulary }: Catalogue): Caption =>
  (step) =>
    stepSummary(step, vocabulary, workflow, kinds);

/** How long a step usually takes, and how much work waits there. */
export const timeCaption =
  (totals: readonly StepTotal[]): Caption =>
  (step) => {
    const total = totals.find((figures) => figures.step === step.id);
    if (total === undefined) return actorName(step);
    const { medianWorkingDays: days, open, late } = total;
    return joined(
      actorName(step),
      days !== null && formatCount(days, 'ngày', 'day'),
      open > 0 && t(`${formatNumber(open)} đang chờ`, `${formatNumber(open)} waiting`),
      late > 0 && t(`✖ ${formatNumber(late)} quá hạn`, `✖ ${formatNumber(late)} overdue`),
    );
  };
