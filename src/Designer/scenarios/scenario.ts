import type { FormField, Scenario, ScenarioStep, Simulation } from '../api/simulator';
import type { Json, JsonObject } from '../model/json';
import { objectOf, objectsOf, stringOf } from '../model/json';
import type { Text } from '../model/text';
import { plural, text } from '../model/text';

/** A scenario that begins on the given date, in the sample organisation. Its first step opens the case. */
export const newScenario = (clock: string): Scenario => ({ given: { clock }, steps: [{ do: 'open' }] });

const keyOf = (id: string) => `designer:story:${id}`;
/** The simulator opens with the scenario that was stored here last. */
export const rememberScenario = (id: string, scenario: Scenario): void =>
  sessionStorage.setItem(keyOf(id), JSON.stringify(scenario));

export function recallScenario(id: string, today: string): Scenario {
  try {
    const stored = JSON.parse(sessionStorage.getItem(keyOf(id)) ?? 'null') as Scenario | null;
    return stored?.given?.clock === undefined ? newScenario(today) : stored;
  } catch {
    return newScenario(today);
  }
}

export const withStep = (scenario: Scenario, step: ScenarioStep): Scenario => ({
  ...scenario,
  steps: [...scenario.steps, step],
});
/** Goes back by dropping the last steps of the scenario. */
export const rewound = (scenario: Scenario, steps: number): Scenario => ({
  ...scenario,
  steps: scenario.steps.slice(0, steps),
});

/** One variant of a saved scenario. */
export function variantOf(scenario: JsonObject, at = 0): Scenario | undefined {
  const variant = objectsOf(scenario['cases'])[at];
  const given = objectOf(variant?.['given']);
  if (variant === undefined || typeof given['clock'] !== 'string') return undefined;
  return { given: { ...given, clock: given['clock'] }, steps: objectsOf(variant['steps']) };
}

/** Ends a scenario with its present state as an expectation. A later run must reach the same state. */
export function withExpectation(scenario: Scenario, simulation: Simulation): Scenario {
  if (simulation.case === null) return scenario;
  const faulty = new Map(
    simulation.tokens.filter((token) => token.fault !== null).map((token) => [token.node, token.fault]),
  );
  const expect: JsonObject = {
    state: simulation.case.state,
    ...(faulty.size === 0 ? { waitsAt: [...new Set(simulation.case.waiting.map((step) => step.id))] } : {}),
  };
  return withStep(scenario, { expect });
}

/** The values that the user has changed. An emptied value is sent as null. */
export function changedIn(
  fields: readonly FormField[],
  values: Readonly<Record<string, Json | undefined>>,
): JsonObject {
  return Object.fromEntries(
    fields
      .filter(
        (field) =>
          field.id in values && JSON.stringify(values[field.id] ?? null) !== JSON.stringify(field.value ?? null),
      )
      .map((field) => [field.id, values[field.id] ?? null]),
  );
}

/** All values that the form has now. */
export function filledIn(fields: readonly FormField[], values: Readonly<Record<string, Json | undefined>>): JsonObject {
  return Object.fromEntries(
    fields
      .map((field): [string, Json | undefined] => [
        field.id,
        field.id in values ? values[field.id] : (field.value ?? undefined),
      ])
      .filter(([, value]) => value !== undefined && value !== null && value !== ''),
  );
}

export function describeScenarioStep(
  step: ScenarioStep,
  nameOf: (step: string) => string,
  outcomeOf: (step: string, outcome: string) => string,
): Text {
  const day = step.at === undefined ? '' : `${displayDate(step.at)}: `;
  const name = nameOf(stringOf(step.step) || stringOf(step['to']));
  const description = ((): Text => {
    switch (step.do) {
      case undefined:
        return step['expect'] === undefined
          ? text('chuyển đồng hồ', 'Move the clock')
          : text('kiểm tra kết quả', 'Check the result');
      case 'open':
        return text('Mở hồ sơ', 'Open the case');
      case 'complete':
        return step.outcome === undefined
          ? text(`${name}: hoàn thành`, `${name}: done`)
          : text(`${name}: ${outcomeOf(stringOf(step.step), step.outcome)}`);
      case 'go':
        return text(`Đi thẳng tới “${name}”`, `Run to “${name}”`);
      case 'wait':
        return step.until === 'task'
          ? text('Chờ tới việc tiếp theo', 'Wait for the next task')
          : step.until === 'mail'
            ? text('Chờ tới thư tiếp theo', 'Wait for the next email')
            : step.until === 'deadline'
              ? text('Chờ tới hạn gần nhất', 'Wait for the next due date')
              : text(`Thêm ${workingDaysOf(step)} ngày làm việc`, `Wait ${plural(workingDaysOf(step), 'working day')}`);
      case 'withdraw':
        return text('Rút hồ sơ', 'Withdraw the case');
      case 'move':
        return text('Chuyển hồ sơ đến đơn vị khác', 'Move the case to another organisation');
      case 'event':
        return text('Ghi nhận sự việc giữa chừng', 'Record an interrupt');
      case 'suspend':
        return text('Tạm dừng hồ sơ', 'Suspend the case');
      case 'resume':
        return text('Tiếp tục hồ sơ', 'Resume the case');
      case 'tick':
        return text(`Giấy tờ ${stringOf(step['code'])}`, `Paper ${stringOf(step['code'])}`);
      case 'extend':
        return text('Gia hạn', 'Extend a deadline');
      case 'take-back':
        return text('Lấy lại việc vừa làm', 'Undo the last action');
      case 'calendar':
        return text('Đổi lịch làm việc', 'Change the calendar');
      case 'migrate':
        return text('Chuyển hồ sơ sang bản mới', 'Move the case to the new version');
      case 'receive':
        return text('Chi bộ có thêm một đảng viên', 'Add a member to the cell');
      default:
        return text(step.do);
    }
  })();
  return { vi: day + description.vi, en: day + (description.en ?? description.vi) };
}

const workingDaysOf = (step: ScenarioStep): number =>
  typeof step['workingDays'] === 'number' ? step['workingDays'] : 1;
const displayDate = (iso: string): string => iso.split('-').reverse().join('/');

/** Compares the branches of the workflow ("id:port") with those that the scenarios have taken. */
export function branchCoverage(
  ports: readonly string[],
  covered: Readonly<Record<string, number>>,
): { readonly all: number; readonly covered: number; readonly missing: readonly string[] } {
  const missing = ports.filter((port) => covered[port] === undefined);
  return { all: ports.length, covered: ports.length - missing.length, missing };
}
