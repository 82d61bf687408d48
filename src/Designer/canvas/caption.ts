import type { Surroundings } from '../api/vocabulary';
import { isControl } from '../icons/kinds';
import type { Activity, Workflow } from '../model/workflow';
import { deadlineWords } from '../words/describe';
import { doneBy } from '../words/sentences';

/** What stands under the name of a step. Either part may be empty. */
export interface Caption {
  /** The handler of the step, or the condition of a decision. */
  readonly who: string;
  readonly time: string;
}

export function captionOf(step: Activity, workflow: Workflow, { kinds, vocabulary }: Surroundings): Caption {
  const isSilent = isControl(step.type) && step.type !== 'Elsa.FlowJoin' && step.type !== 'Elsa.FlowDecision';
  return {
    who: isSilent ? '' : doneBy(step, vocabulary, workflow, kinds),
    time: deadlineWords(step['deadline'], vocabulary),
  };
}
