import type { Json, JsonObject } from '../model/json';
import { isList, isObject, objectOf, objectsOf, stringOf } from '../model/json';
import { kebab, text } from '../model/text';
import type { Text } from '../model/text';
import type { Workflow } from '../model/workflow';
import type { Nearest } from './nearest';
import { said, shortType } from './reading';

/** A condition that only asks what somebody has answered: `getVariable("Decision") == "approved"`. */
interface Asked {
  readonly giver: string;
  readonly value: string;
  readonly isNot: boolean;
}

/**
 * Elsa keeps a person's answer in a variable, and a script compares it later. Here the answer is an outcome of the step, and a condition
 * reads it. A script that only compares an answer is converted automatically.
 */
interface Answers {
  /** Adds the outcomes that later steps ask for. */
  readonly given: (activity: JsonObject, nearest: Nearest) => Nearest;
  /** Turns scripts into conditions, once the steps have their ids. Returns undefined if the scripts do more than compare answers. */
  readonly asked: (
    activity: JsonObject,
    nearest: Nearest,
  ) => { readonly nearest: Nearest; readonly own: (ids: ReadonlyMap<string, string>) => JsonObject } | undefined;
}

const comparison =
  /^(?:return\s+)?\(?\s*(?:getVariable\(\s*["'](\w+)["']\s*\)|get(\w+)\(\)|variables\.(\w+))\s*(!==?|===?)\s*["']([^"']+)["']\s*\)?;?$/;
const yes = /^(approved?|accept(ed)?|yes|ok|agreed?)$/i;
const no = /^(reject(ed)?|refused?|declined?|denied|no)$/i;
const words = (value: string): Text =>
  yes.test(value) ? text('Đồng ý', 'Agreed') : no.test(value) ? text('Không đồng ý', 'Not agreed') : text(value, value);

export function answersIn(file: Workflow): Answers {
  const names = new Map(
    [...objectsOf(file['variables']), ...objectsOf(file.root['variables'])].map((each) => [
      stringOf(each['id']),
      stringOf(each['name']),
    ]),
  );
  const all = activitiesIn(file.root);
  const givers = new Map(
    all
      .filter((each) => shortType(each) === 'RunTask')
      .map((each) => [
        names.get(stringOf(objectOf(objectOf(each['result'])['memoryReference'])['id'])) ?? '',
        stringOf(each['id']),
      ]),
  );
  givers.delete('');
  const read = (script: string): Asked | undefined => {
    const [, first, second, third, sign, value = ''] = comparison.exec(script.trim()) ?? [];
    const giver = givers.get(first ?? second ?? third ?? '');
    return giver === undefined || kebab(value) === ''
      ? undefined
      : { giver, value, isNot: sign?.startsWith('!') === true };
  };
  const scripts = (each: JsonObject): readonly string[] => [
    said(each, 'condition')?.words ?? '',
    ...objectsOf(each['cases']).map((branch) => stringOf(objectOf(branch['condition'])['value'])),
  ];
  const values = new Map<string, readonly string[]>();
  for (const asked of all.flatMap(scripts).map(read))
    if (asked !== undefined) values.set(asked.giver, [...new Set([...(values.get(asked.giver) ?? []), asked.value])]);

  const condition = ({ giver, value, isNot }: Asked, ids: ReadonlyMap<string, string>): JsonObject => ({
    type: 'Condition',
    value: { field: `${ids.get(giver) ?? giver}.outcome`, op: isNot ? 'is-not' : 'is', value: kebab(value) },
  });
  const followed = (nearest: Nearest, script: string): Nearest => {
    const { open: _, ...others } = nearest;
    return {
      ...others,
      did: text(
        `Trong tệp: so kết quả của một bước trước bằng mã “${script}”. Ở đây điều kiện xem kết quả của bước đó.`,
        `In the file: a script compares the answer of an earlier step, “${script}”. Here the condition looks at its outcome.`,
      ),
    };
  };

  return {
    given: (activity, nearest) => {
      const own = values.get(stringOf(activity['id'])) ?? [];
      if (own.length === 0 || nearest.type !== 'Procedures.Task' || nearest.own['outcomes'] !== undefined)
        return nearest;
      const [only = ''] = own;
      const other =
        own.length > 1
          ? []
          : [
              {
                id: 'khac',
                ...(yes.test(only) ? text('Không đồng ý', 'Not agreed') : text('Kết quả khác', 'Another outcome')),
              },
            ];
      return {
        ...nearest,
        own: { ...nearest.own, outcomes: [...own.map((value) => ({ id: kebab(value), ...words(value) })), ...other] },
      };
    },
    asked: (activity, nearest) => {
      if (nearest.type === 'Elsa.FlowDecision') {
        const script = said(activity, 'condition');
        const found = script?.isScript === true ? read(script.words) : undefined;
        return found === undefined || script === undefined
          ? undefined
          : {
              nearest: followed(nearest, script.words),
              own: (ids) => ({ condition: { typeName: 'Boolean', expression: condition(found, ids) } }),
            };
      }
      const cases = objectsOf(activity['cases']);
      const found = cases.map((each) => read(stringOf(objectOf(each['condition'])['value'])));
      if (nearest.type !== 'Elsa.FlowSwitch' || cases.length === 0 || found.some((each) => each === undefined))
        return undefined;
      return {
        nearest: followed(nearest, scripts(activity).filter(Boolean).join('; ')),
        own: (ids) => ({
          cases: cases.map((each, index) => ({
            label: stringOf(each['label']),
            condition: condition(found[index] as Asked, ids),
          })),
        }),
      };
    },
  };
}

/** Every activity of a drawing, however deep it is nested. */
function activitiesIn(value: Json | undefined): readonly JsonObject[] {
  if (isList(value)) return value.flatMap(activitiesIn);
  if (!isObject(value)) return [];
  const own = typeof value['type'] === 'string' && typeof value['id'] === 'string' ? [value] : [];
  return [...own, ...Object.values(value).flatMap(activitiesIn)];
}
