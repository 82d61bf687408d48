import type { StepTotal } from '../api/designer';
import type { Surroundings } from '../api/vocabulary';
import { isControl } from '../icons/kinds';
import type { Activity, Workflow } from '../model/workflow';
import { deadlineWords } from '../words/describe';
import { number, t } from '../words/say';
import { doneBy } from '../words/sentences';
import { actorOf, actors } from './actors';

/** Gives the small print under the name of a step. */
export type Caption = (step: Activity) => string;

const joined = (...parts: readonly (string | false | undefined)[]): string => parts.filter(Boolean).join(' · ');

const kindWords: Readonly<Record<string, string>> = {
  'Procedures.Vote': t('biểu quyết', 'vote'),
  'Procedures.Document': t('văn bản', 'paper'),
  'Procedures.Notice': t('thư', 'email'),
  'Procedures.Wait': t('chờ', 'waits'),
  'Elsa.FlowFork': t('làm cùng lúc', 'at the same time'),
};

const actorName = (step: Activity): string => (isControl(step.type) ? '' : actors[actorOf(step)].name);

export const deadlineCaption =
  ({ vocabulary }: Surroundings): Caption =>
  (step) => {
    const time = deadlineWords(step['deadline'], vocabulary);
    const shortTime = time.replace('ngày làm việc', 'ngày LV').replace('working day', 'workday');
    return joined(actorName(step), shortTime || kindWords[step.type]);
  };

/** The exact posts of a step, or the condition of a decision. */
export const detailCaption =
  (workflow: Workflow, { kinds, vocabulary }: Surroundings): Caption =>
  (step) =>
    doneBy(step, vocabulary, workflow, kinds);

/** How long a step usually takes, and how much work waits there. */
export const timeCaption =
  (totals: readonly StepTotal[]): Caption =>
  (step) => {
    const total = totals.find((figures) => figures.step === step.id);
    if (total === undefined) return actorName(step);
    const { medianWorkingDays: days, open, late } = total;
    return joined(
      actorName(step),
      days !== null && t(`${days} ngày`, `${days} days`),
      open > 0 && t(`${number(open)} đang chờ`, `${number(open)} waiting`),
      late > 0 && t(`✖ ${number(late)} quá hạn`, `✖ ${number(late)} late`),
    );
  };
