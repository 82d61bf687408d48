import type { Json, JsonObject } from '../model/json';
import { isList, isObject, objectOf, objectsOf, stringOf } from '../model/json';
import { kebab, text } from '../model/text';
import type { Text } from '../model/text';
import type { Workflow } from '../model/workflow';
import type { StepMapping } from './stepMapping';
import { readInput, shortType } from './reading';

/** A condition that only asks what somebody has answered: `getVariable("Decision") == "approved"`. */
interface AnswerComparison {
  readonly sourceStep: string;
  readonly value: string;
  readonly isNegated: boolean;
}

/**
 * Elsa keeps a person's answer in a variable, and a script compares it later. Here the answer is an outcome of the step, and a condition
 * reads it. A script that only compares an answer is converted automatically.
 */
interface Answers {
  /** Adds the outcomes that later steps ask for. */
  readonly withOutcomes: (activity: JsonObject, mapping: StepMapping) => StepMapping;
  /** Turns scripts into conditions, once the steps have their ids. Returns undefined if the scripts do more than compare answers. */
  readonly withConditions: (
    activity: JsonObject,
    mapping: StepMapping,
  ) =>
    | { readonly mapping: StepMapping; readonly properties: (ids: ReadonlyMap<string, string>) => JsonObject }
    | undefined;
}

const ComparisonScript =
  /^(?:return\s+)?\(?\s*(?:getVariable\(\s*["'](\w+)["']\s*\)|get(\w+)\(\)|variables\.(\w+))\s*(!==?|===?)\s*["']([^"']+)["']\s*\)?;?$/;
const yes = /^(approved?|accept(ed)?|yes|ok|agreed?)$/i;
const no = /^(reject(ed)?|refused?|declined?|denied|no)$/i;
const outcomeLabel = (value: string): Text =>
  yes.test(value) ? text('Đồng ý', 'Agreed') : no.test(value) ? text('Không đồng ý', 'Not agreed') : text(value, value);

export function answersIn(file: Workflow): Answers {
  const names = new Map(
    [...objectsOf(file['variables']), ...objectsOf(file.root['variables'])].map((variable) => [
      stringOf(variable['id']),
      stringOf(variable['name']),
    ]),
  );
  const all = activitiesIn(file.root);
  const stepsByVariable = new Map(
    all
      .filter((activity) => shortType(activity) === 'RunTask')
      .map((activity) => [
        names.get(stringOf(objectOf(objectOf(activity['result'])['memoryReference'])['id'])) ?? '',
        stringOf(activity['id']),
      ]),
  );
  stepsByVariable.delete('');
  const read = (script: string): AnswerComparison | undefined => {
    const [, first, second, third, sign, value = ''] = ComparisonScript.exec(script.trim()) ?? [];
    const sourceStep = stepsByVariable.get(first ?? second ?? third ?? '');
    return sourceStep === undefined || kebab(value) === ''
      ? undefined
      : { sourceStep, value, isNegated: sign?.startsWith('!') === true };
  };
  const scripts = (activity: JsonObject): readonly string[] => [
    readInput(activity, 'condition')?.words ?? '',
    ...objectsOf(activity['cases']).map((branch) => stringOf(objectOf(branch['condition'])['value'])),
  ];
  const values = new Map<string, readonly string[]>();
  for (const comparison of all.flatMap(scripts).map(read))
    if (comparison !== undefined)
      values.set(comparison.sourceStep, [...new Set([...(values.get(comparison.sourceStep) ?? []), comparison.value])]);

  const condition = (
    { sourceStep, value, isNegated }: AnswerComparison,
    ids: ReadonlyMap<string, string>,
  ): JsonObject => ({
    type: 'Condition',
    value: {
      field: `${ids.get(sourceStep) ?? sourceStep}.outcome`,
      op: isNegated ? 'is-not' : 'is',
      value: kebab(value),
    },
  });
  const markConverted = (mapping: StepMapping, script: string): StepMapping => {
    const { open: _, ...others } = mapping;
    return {
      ...others,
      originalBehaviour: text(
        `Trong tệp: so kết quả của một bước trước bằng mã “${script}”. Ở đây điều kiện xem kết quả của bước đó.`,
        `In the file: the script “${script}” checks the result of an earlier step. Here, a condition checks that step’s outcome.`,
      ),
    };
  };

  return {
    withOutcomes: (activity, mapping) => {
      const found = values.get(stringOf(activity['id'])) ?? [];
      if (found.length === 0 || mapping.type !== 'Procedures.Task' || mapping.properties['outcomes'] !== undefined)
        return mapping;
      const [only = ''] = found;
      const other =
        found.length > 1
          ? []
          : [
              {
                id: 'khac',
                ...(yes.test(only) ? text('Không đồng ý', 'Not agreed') : text('Kết quả khác', 'Another outcome')),
              },
            ];
      return {
        ...mapping,
        properties: {
          ...mapping.properties,
          outcomes: [...found.map((value) => ({ id: kebab(value), ...outcomeLabel(value) })), ...other],
        },
      };
    },
    withConditions: (activity, mapping) => {
      if (mapping.type === 'Elsa.FlowDecision') {
        const script = readInput(activity, 'condition');
        const found = script?.isScript === true ? read(script.words) : undefined;
        return found === undefined || script === undefined
          ? undefined
          : {
              mapping: markConverted(mapping, script.words),
              properties: (ids) => ({ condition: { typeName: 'Boolean', expression: condition(found, ids) } }),
            };
      }
      const cases = objectsOf(activity['cases']);
      const found = cases.map((switchCase) => read(stringOf(objectOf(switchCase['condition'])['value'])));
      if (
        mapping.type !== 'Elsa.FlowSwitch' ||
        cases.length === 0 ||
        found.some((comparison) => comparison === undefined)
      )
        return undefined;
      return {
        mapping: markConverted(mapping, scripts(activity).filter(Boolean).join('; ')),
        properties: (ids) => ({
          cases: cases.map((switchCase, index) => ({
            label: stringOf(switchCase['label']),
            condition: condition(found[index] as AnswerComparison, ids),
          })),
        }),
      };
    },
  };
}

/** Every activity of a workflow, however deep it is nested. */
function activitiesIn(value: Json | undefined): readonly JsonObject[] {
  if (isList(value)) return value.flatMap(activitiesIn);
  if (!isObject(value)) return [];
  const found = typeof value['type'] === 'string' && typeof value['id'] === 'string' ? [value] : [];
  return [...found, ...Object.values(value).flatMap(activitiesIn)];
}
