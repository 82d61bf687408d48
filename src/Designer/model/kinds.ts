import type { Json, JsonObject } from './json';
import { objectOf, objectsOf, stringOf, stringsOf } from './json';
import type { Text } from './text';
import { textOf } from './text';
import type { Activity } from './workflow';
import { unwrapped } from './workflow';

/** How a property is edited. `json` is for what has no editor of its own. */
const editors = [
  'who',
  'text',
  'longText',
  'choice',
  'yesNo',
  'class',
  'form',
  'dossier',
  'outcomes',
  'checks',
  'deadline',
  'reminders',
  'effects',
  'body',
  'rule',
  'step',
  'document',
  'term',
  'condition',
  'cases',
  'branches',
  'mail',
  'words',
  'path',
  'place',
  'number',
  'list',
  'object',
  'procedure',
  'given',
  'fields',
  'json',
] as const;
export type Editor = (typeof editors)[number];

export interface Option {
  readonly id: string;
  readonly label: Text;
}

/** How a step of a kind may end. */
interface KindOutcome extends Option {
  /** If the outcome has no line, the case returns to the same step. */
  readonly returnsToItself: boolean;
  /** The outcome needs no line while another optional outcome has one. */
  readonly optional: boolean;
  /** Without a line or a return step, the case goes back to its previous assignee. */
  readonly goesBack: boolean;
  /** The default properties of the outcome. */
  readonly content: JsonObject;
}

/** An input of a kind: the activity's property, and how it is stored and edited. */
export interface Input {
  readonly property: string;
  readonly typeName: string;
  readonly editor: Editor;
  readonly label: Text;
  readonly help: Text;
  readonly options: readonly Option[];
  /** Stored as Elsa's `{typeName, expression: {type, value}}`. */
  readonly isWrapped: boolean;
  readonly syntax: string;
  readonly defaultValue: Json | undefined;
  /** For an object or a list of objects: the properties of each object. */
  readonly fields: readonly Input[];
  /** The list in the vocabulary that holds the options that an office has added. */
  readonly vocabularyList: 'roles' | 'bodies' | 'connections' | undefined;
  /** Each item has its own id and label. */
  readonly isNamed: boolean;
  /** Set if the property is not about this case, but about each subject in a scope, or about a sub-case. */
  readonly scope: InputScope | undefined;
}

const inputScopes = ['eachInScope', 'subCase'] as const;
export type InputScope = (typeof inputScopes)[number];

/** A value that a step of a kind produces. Terms read it as `step.path`. */
export interface StepOutput {
  readonly path: string;
  readonly type: string;
  readonly label: Text;
  /** Names a list of the step. The value exists once for each item, whose id and name replace `{id}` and `{name}`. */
  readonly eachOf: string;
  /** Only a list of rows has columns. */
  readonly columns: readonly StepOutput[];
}

/** A kind of step, as the host's descriptors define it. */
export interface StepKind {
  readonly type: string;
  readonly name: Text;
  readonly description: Text;
  readonly icon: string;
  readonly isHuman: boolean;
  /** What the step does without an assignee. If this is undefined, the step needs an assignee. */
  readonly unattended: Text | undefined;
  readonly isStart: boolean;
  readonly isTerminal: boolean;
  /** The palette offers it. */
  readonly isBrowsable: boolean;
  /** The author defines the step's outcomes. Otherwise the kind fixes them. */
  readonly drawsOutcomes: boolean;
  readonly outcomes: readonly KindOutcome[];
  readonly ports: readonly Option[];
  /** The parts in which such a step can be done. */
  readonly parts: readonly Option[];
  readonly inputs: readonly Input[];
  /** The values that terms may read from every such step, in addition to the fields of its form. */
  readonly paths: readonly StepOutput[];
  /** What a new step of the kind starts with. */
  readonly initial: JsonObject;
}

export type Kinds = ReadonlyMap<string, StepKind>;

/** Reads `GET /elsa/api/descriptors/activities`. */
export const kindsOf = (descriptors: readonly JsonObject[]): Kinds =>
  new Map(descriptors.map(kindOf).map((kind) => [kind.type, kind]));

function kindOf(descriptor: JsonObject): StepKind {
  const ours = objectOf(objectOf(descriptor['customProperties'])['procedures']);
  const english = objectOf(ours['en']);
  const ports =
    ours['ports'] === undefined
      ? objectsOf(descriptor['ports'])
          .filter((port) => port['type'] !== 'Embedded')
          .map((port) => ({ id: stringOf(port['name']), label: { vi: stringOf(port['displayName']) } }))
      : objectsOf(ours['ports']).map(optionOf);
  return {
    type: stringOf(descriptor['typeName']),
    name: { vi: stringOf(descriptor['displayName']), en: stringOf(english['displayName']) || undefined },
    description: { vi: stringOf(descriptor['description']), en: stringOf(english['description']) || undefined },
    icon: stringOf(ours['icon']),
    isHuman: ours['isHuman'] === true,
    unattended: ours['unattended'] === undefined ? undefined : textOf(ours['unattended']),
    isStart: descriptor['isStart'] === true,
    isTerminal: descriptor['isTerminal'] === true,
    isBrowsable: descriptor['isBrowsable'] !== false,
    drawsOutcomes: ours['drawsOutcomes'] === true,
    outcomes: objectsOf(ours['outcomes']).map((outcome) => ({
      ...optionOf(outcome),
      returnsToItself: outcome['returnsToItself'] === true,
      optional: outcome['optional'] === true,
      goesBack: outcome['goesBack'] === true,
      content:
        ours['drawsOutcomes'] === true
          ? Object.fromEntries(
              ['commentRequired', 'supplement'].filter((name) => outcome[name] === true).map((name) => [name, true]),
            )
          : {},
    })),
    ports,
    parts: objectsOf(ours['parts']).map(optionOf),
    inputs: objectsOf(descriptor['inputs'])
      .filter((input) => input['isBrowsable'] !== false)
      .map(inputOf),
    paths: objectsOf(ours['paths']).map(outputOf),
    initial: { ...(ours['isHuman'] === true ? { who: [] } : {}), ...objectOf(ours['fresh']) },
  };
}

const outputOf = (value: JsonObject): StepOutput => ({
  path: stringOf(value['path']),
  type: stringOf(value['type']),
  label: textOf(value['label']),
  eachOf: stringOf(value['eachOf']),
  columns: objectsOf(value['columns']).map(outputOf),
});

const optionOf = (value: JsonObject): Option => ({ id: stringOf(value['id']), label: textOf(value['label']) });

function inputOf(input: JsonObject): Input {
  const ours = objectOf(objectOf(input['uiSpecifications'])['procedures']);
  const name = stringOf(input['name']);
  const described = describedInput(ours, name.charAt(0).toLowerCase() + name.slice(1));
  return {
    ...described,
    typeName: stringOf(input['typeName']),
    label: ours['label'] === undefined ? { vi: stringOf(input['displayName']) } : described.label,
    help: ours['help'] === undefined ? { vi: stringOf(input['description']) } : described.help,
    isWrapped: input['isWrapped'] === true,
    syntax: stringOf(input['defaultSyntax']) || 'Literal',
    defaultValue: input['defaultValue'],
  };
}

/** Reads our own description of a property. A property inside a list or an object has no other description. */
const describedInput = (ours: JsonObject, property: string): Input => ({
  property,
  typeName: '',
  editor: editors.find((editor) => editor === ours['editor']) ?? 'json',
  label: textOf(ours['label']),
  help: textOf(ours['help']),
  options: objectsOf(ours['options']).map(optionOf),
  isWrapped: false,
  syntax: 'Literal',
  defaultValue: undefined,
  fields: objectsOf(ours['fields']).map((field) => describedInput(field, stringOf(field['property']))),
  vocabularyList: (['roles', 'bodies', 'connections'] as const).find((list) => list === ours['known']),
  isNamed: ours['isNamed'] === true,
  scope: inputScopes.find((scope) => scope === ours['asks']),
});

/** The values that a step of a workflow produces, including those for each of its motions, results and so on. */
export const outputsOf = (activity: Activity, kind: StepKind | undefined): readonly StepOutput[] =>
  (kind?.paths ?? []).flatMap((output) =>
    output.eachOf === ''
      ? [output]
      : objectsOf(unwrapped(activity[output.eachOf])).map((item) => {
          const [id, name] = [stringOf(item['id']), textOf(item)];
          const fillIn = (words: string, by: string): string =>
            words.replace('{id}', () => id).replace('{name}', () => by || id);
          return {
            ...output,
            path: fillIn(output.path, ''),
            label: {
              vi: fillIn(output.label.vi, name.vi),
              en: fillIn(output.label.en ?? output.label.vi, name.en ?? name.vi),
            },
          };
        }),
  );

/** The procedures that any property of a step names. */
export const proceduresOf = (owner: JsonObject, inputs: readonly Input[]): readonly string[] => [
  ...new Set(
    inputs.flatMap((input) => {
      const value = unwrapped(owner[input.property]);
      switch (input.editor) {
        case 'procedure':
          return stringOf(value) === '' ? [] : [stringOf(value)];
        case 'list':
          return objectsOf(value).flatMap((row) => proceduresOf(row, input.fields));
        case 'object':
          return proceduresOf(objectOf(value), input.fields);
        default:
          return [];
      }
    }),
  ),
];

/** A place on a step from which a line may leave. */
export interface Port extends Option {
  readonly kind: 'outcome' | 'overdue' | 'case' | 'otherwise' | 'branch' | 'yes' | 'no' | 'on';
  /** An outcome that goes back to an earlier step, to its own, or to the step that requested more information, needs no line. */
  readonly needsLine: boolean;
}

export const Overdue = 'overdue';

const port = (kind: Port['kind'], id: string, label: Text, needsLine = true): Port => ({ kind, id, label, needsLine });

/** The ports of a step. The port that leads straight on comes first. */
export function portsOf(activity: Activity, kind: StepKind | undefined): readonly Port[] {
  switch (activity.type) {
    case 'Elsa.FlowDecision':
      return [port('yes', 'True', { vi: 'Đúng', en: 'Yes' }), port('no', 'False', { vi: 'Không', en: 'No' })];
    case 'Elsa.FlowSwitch':
      return [
        ...objectsOf(unwrapped(activity['cases'])).map((switchCase) =>
          port('case', stringOf(switchCase['label']), caseLabelOf(activity, stringOf(switchCase['label']))),
        ),
        port(
          'otherwise',
          'Default',
          textOf(objectOf(activity.metadata?.['ports'])['Default'] ?? { vi: 'Còn lại', en: 'Otherwise' }),
        ),
      ];
    case 'Elsa.FlowFork':
      return stringsOf(unwrapped(activity['branches'])).map((branch) =>
        port('branch', branch, caseLabelOf(activity, branch)),
      );
    default:
  }
  if (kind === undefined) return [port('on', 'Done', { vi: 'Xong', en: 'Done' })];
  if (kind.isTerminal) return [];
  if (!kind.isHuman) return kind.ports.map((kindPort) => port('on', kindPort.id, kindPort.label));
  return [
    ...outcomesOf(activity, kind).map((outcome) => outcomePort(outcome, kind)),
    ...kind.ports.map((kindPort) =>
      port(kindPort.id === Overdue ? 'overdue' : 'on', kindPort.id, kindPort.label, false),
    ),
  ];
}

/** The name of a port of a switch or a fork, from `metadata.ports: { "<label>": {vi, en} }`. Defaults to the label. */
export function caseLabelOf(activity: Activity, label: string): Text {
  const named = objectOf(objectOf(activity.metadata)['ports'])[label];
  return named === undefined ? { vi: label } : textOf(named);
}

/** The outcomes that the author defined. If there are none, or the kind fixes them: the kind's, with the author's changes. */
export function outcomesOf(activity: Activity, kind: StepKind): readonly JsonObject[] {
  const stored = objectsOf(activity['outcomes']);
  if (kind.drawsOutcomes && stored.length > 0) return stored;
  return kind.outcomes.map((kindOutcome) => ({
    id: kindOutcome.id,
    vi: kindOutcome.label.vi,
    // an outcome that was renamed does not keep the English of its kind
    en: stored.some((outcome) => outcome['id'] === kindOutcome.id && 'vi' in outcome)
      ? undefined
      : kindOutcome.label.en,
    ...kindOutcome.content,
    ...stored.find((outcome) => outcome['id'] === kindOutcome.id),
  }));
}

/** Whether the kind lets this outcome return the case to the same step. */
export const returnsToItself = (kind: StepKind | undefined, outcome: string): boolean =>
  kind?.outcomes.some((kindOutcome) => kindOutcome.id === outcome && kindOutcome.returnsToItself) === true;

/** The outcome needs no line, because another outcome can replace it. */
export const isOptional = (kind: StepKind | undefined, outcome: string): boolean =>
  kind?.outcomes.some((kindOutcome) => kindOutcome.id === outcome && kindOutcome.optional) === true;

/** Whether this outcome returns the case to its previous assignee. It does not if the author set another action for it. */
export const goesBack = (kind: StepKind | undefined, outcome: JsonObject): boolean =>
  stringsOf(outcome['returnsTo']).length === 0 &&
  outcome['suspendsUntil'] === undefined &&
  outcome['extendsHost'] === undefined &&
  kind?.outcomes.some((kindOutcome) => kindOutcome.id === outcome['id'] && kindOutcome.goesBack) === true;

const outcomePort = (outcome: JsonObject, kind: StepKind): Port =>
  port(
    'outcome',
    stringOf(outcome['id']),
    textOf(outcome),
    !goesBack(kind, outcome) &&
      !returnsToItself(kind, stringOf(outcome['id'])) &&
      !isOptional(kind, stringOf(outcome['id'])) &&
      stringsOf(outcome['returnsTo']).length === 0 &&
      outcome['suspendsUntil'] === undefined &&
      outcome['closesHost'] !== true &&
      outcome['extendsHost'] === undefined,
  );
