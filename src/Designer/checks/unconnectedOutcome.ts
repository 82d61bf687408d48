import { objectsOf, stringOf, stringsOf } from '../model/json';
import { goesBack, isOptional, returnsToItself } from '../model/kinds';
import { text, textOf } from '../model/text';
import type { Text } from '../model/text';
import { check, error, nameOf } from './check';
import type { Step } from './graph';
import { inputOf, outcomeOf, outcomePath } from './graph';

/** An outcome, branch or answer from which the case cannot go on: no line leaves it and it returns to no step. */
export const unconnectedOutcome = check('unconnected-outcome', ({ steps, isConnected, hasStepBefore }) =>
  [...steps.values()].flatMap((step) =>
    step.ports
      .filter((port) => !isConnected(step.id, port))
      .flatMap((port) => {
        const outcome = step.isHuman ? outcomeOf(step, port) : undefined;
        // An outcome needs no line if it returns to a step, extends its host's deadline or suspends the case.
        if (
          outcome !== undefined &&
          (stringsOf(outcome['returnsTo']).length > 0 ||
            typeof outcome['returnsTo'] === 'string' ||
            outcome['extendsHost'] !== undefined ||
            outcome['suspendsUntil'] !== undefined)
        )
          return [];
        if (step.isHuman && returnsToItself(step.kind, port)) return [];
        if (outcome !== undefined && goesBack(step.kind, outcome) && hasStepBefore(step.id)) return [];
        if (
          step.isHuman &&
          isOptional(step.kind, port) &&
          step.ports.some((other) => isOptional(step.kind, other) && isConnected(step.id, other))
        )
          return [];
        const label = portLabel(step, port);
        return [
          error(
            step.id,
            path(step, port),
            `Kết quả “${label.vi}” của bước “${nameOf(step).vi}” chưa nối tới bước nào.`,
            `The outcome “${label.en ?? label.vi}” of the step “${nameOf(step).en}” is not connected.`,
          ),
        ];
      }),
  ),
);

function path(step: Step, port: string): string {
  if (step.isHuman) return outcomePath(step, port);
  switch (step.activity.type) {
    case 'Elsa.FlowSwitch': {
      const index = objectsOf(inputOf(step, 'cases')).findIndex((switchCase) => switchCase['label'] === port);
      return index < 0 ? 'cases' : `cases[${index}]`;
    }
    case 'Elsa.FlowFork':
      return 'branches';
    case 'Elsa.FlowDecision':
      return 'condition';
    default:
      return '';
  }
}

function portLabel(step: Step, port: string): Text {
  const outcome = step.isHuman ? outcomeOf(step, port) : undefined;
  if (outcome !== undefined) return stringOf(outcome['vi']) === '' ? text(port) : textOf(outcome);
  if (step.activity.type === 'Elsa.FlowDecision') return port === 'True' ? text('Đúng', 'Yes') : text('Không', 'No');
  if (step.activity.type === 'Elsa.FlowSwitch' && port === 'Default') return text('Còn lại', 'Otherwise');
  return step.activity.type === 'Elsa.FlowSwitch' || step.activity.type === 'Elsa.FlowFork'
    ? text(port)
    : text('Xong', 'Done');
}
