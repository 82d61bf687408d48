import type { StepTotal } from '../api/designer';
import type { Catalogue, Vocabulary } from '../api/vocabulary';
import { inForce } from '../api/vocabulary';
import { isControl } from '../icons/kinds';
import type { Json, JsonObject } from '../model/json';
import { isList, isObject, objectOf, stringOf } from '../model/json';
import type { Activity, Workflow } from '../model/workflow';
import { unwrapped } from '../model/workflow';
import { describeDeadline, ruleOf } from '../words/describe';
import { formatCount, formatNumber, t } from '../words/locale';
import { describeCondition, stepSummary } from '../words/sentences';
import { pathsFor } from '../words/workflowPaths';
import { actorOf, actors } from './actors';

/** Gives the small print under the name of a step. */
export type Caption = (step: Activity) => string;

const joined = (...parts: readonly (string | false | undefined)[]): string => parts.filter(Boolean).join(' · ');

const kindWords: Readonly<Record<string, string>> = {
  'Procedures.Vote': t('biểu quyết', 'vote'),
  'Procedures.Document': t('văn bản', 'paper'),
  'Procedures.Notice': t('thư', 'email'),
  'Procedures.Wait': t('chờ', 'wait'),
};

const actorName = (step: Activity): string => (isControl(step.type) ? '' : actors[actorOf(step)].name);

export const deadlineCaption =
  ({ vocabulary }: Catalogue): Caption =>
  (step) => {
    const time = describeDeadline(step['deadline'], vocabulary);
    const shortTime = time.replace('ngày làm việc', 'ngày LV');
    return joined(
      actorName(step),
      time === '' ? kindWords[step.type] : signOf(objectOf(step['deadline']), vocabulary) + shortTime,
    );
  };

export const AssumedSign = '~';
export const StatutorySign = '§';

/**
 * Returns the sign that marks a deadline as statutory or as only assumed. A deadline that the office has set has no
 * sign.
 */
function signOf(deadline: JsonObject, vocabulary: Vocabulary): string {
  const rule = deadline['lasts'] === undefined ? ruleOf(vocabulary, stringOf(deadline['rule'])) : undefined;
  if (rule !== undefined && inForce(rule, vocabulary.today)?.state === 'assumed') return AssumedSign;
  return deadline['statutory'] === true ? `${StatutorySign}\u00a0` : '';
}

function onlyWhenOf(step: Activity): Json | undefined {
  const condition = unwrapped(step['onlyWhen']);
  const { all } = objectOf(condition);
  return isObject(condition) && !(isList(all) && all.length === 0) ? condition : undefined;
}

export const hasConditionCaption: Caption = (step) =>
  onlyWhenOf(step) === undefined ? '' : t('Chỉ khi cần', 'Conditional');

/** The condition under which a step is done. */
export const conditionCaption =
  (workflow: Workflow, { kinds, vocabulary }: Catalogue): Caption =>
  (step) => {
    const condition = onlyWhenOf(step);
    if (condition === undefined) return '';
    const words = describeCondition(condition, { paths: pathsFor(workflow, vocabulary, kinds, step.id), vocabulary });
    return t(`Chỉ khi ${words}`, `Only when ${words}`);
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
