import type { JsonObject } from '../model/json';
import { isObject, listOf, objectOf, stringOf } from '../model/json';
import type { Kinds } from '../model/kinds';
import type { Text } from '../model/text';
import { kebab, plural, text } from '../model/text';
import { Day, daysOf, parseDuration } from './durations';
import { readInput, readItems, readStrings, shortType, withoutScripts } from './reading';

/** What a step of Elsa becomes here. */
export interface StepMapping {
  readonly type: string;
  /** The properties of the new step, apart from its name and position. */
  readonly properties: JsonObject;
  /** Gives our port for one of Elsa's ports. */
  readonly port: (port: string) => string;
  /** What the original step did. It is absent if the step runs here unchanged. */
  readonly originalBehaviour?: Text;
  /** What somebody has to decide before the procedure can be published. */
  readonly open?: Text;
  /** The original was a technical step. Here the case only passes through. */
  readonly idle?: true;
  /** The name for a step that has none. */
  readonly defaultName?: Text;
}

export const joinMode = (mode: 'WaitAny' | 'WaitAllActive'): JsonObject => ({
  mode: { typeName: null, expression: { type: 'Literal', value: mode } },
});

export const forkBranches = (ports: readonly string[]): JsonObject => ({
  branches: { typeName: null, expression: { type: 'Object', value: JSON.stringify(ports) } },
});

const samePort = (port: string): string => port;
const fixedPort = (port: string) => (): string => port;
const truncated = (content: string): string => {
  const line = content.replace(/\s+/g, ' ').trim();
  return line.length > 300 ? `${line.slice(0, 300)}…` : line;
};
const quoted = (content: string): string => (content === '' ? '' : ` “${truncated(content)}”`);

function withoutTags(html: string): string {
  const { body } = new DOMParser().parseFromString(html, 'text/html');
  body.querySelectorAll('style, script').forEach((element) => element.remove());
  body.querySelectorAll('p, div, li, tr, br, h1, h2, h3, h4, h5, h6').forEach((element) => element.after('\n'));
  return body.textContent ?? '';
}

/** Turns an email or message into plain text: it removes HTML tags, and leaves a gap for each inserted value. */
export const toPlainText = (content: string): string =>
  withoutTags(content)
    .replace(/\{%[\s\S]*?%\}/g, '')
    .replace(/\{\{[\s\S]*?\}\}/g, '…')
    .replace(/[{}]/g, '')
    .replace(/[ \t\u00a0]+/g, ' ')
    .replace(/ ?\n\s*/g, '\n')
    .trim();

/** Makes a task for a person. Each port becomes an outcome. */
function task(
  originalBehaviour: Text,
  ports: readonly string[],
  open: Text = text(
    'Cần chọn ai làm bước này, hoặc xóa bước nếu không cần.',
    'Choose an assignee, or delete the step if it is not needed.',
  ),
  labelOf: (port: string) => string = samePort,
): StepMapping {
  const several = ports.some((port) => port !== 'Done');
  const id = (port: string): string => kebab(port) || 'khac';
  return {
    type: 'Procedures.Task',
    originalBehaviour,
    open,
    port: several ? id : fixedPort('done'),
    properties: {
      who: [],
      ...(several
        ? {
            outcomes: [...new Set(ports)].map((port) => ({
              id: id(port),
              vi: port === 'Done' ? 'Xong' : labelOf(port),
            })),
          }
        : {}),
    },
  };
}

function mail(originalBehaviour: Text, subject: string, body: string, rewrite: boolean): StepMapping {
  return {
    type: 'Procedures.Notice',
    properties: { to: [], mail: { subject: { vi: subject }, text: { vi: body } } },
    port: fixedPort('Done'),
    originalBehaviour,
    open: rewrite
      ? text('Cần chọn gửi cho ai và viết lại nội dung thư.', 'Choose the recipients and rewrite the email.')
      : text('Cần chọn gửi cho ai.', 'Choose the recipients.'),
  };
}

/** Replaces a technical step. Here nothing happens, and the case goes on. */
const noOp = (originalBehaviour: Text, defaultName: Text): StepMapping => ({
  type: 'Procedures.RegisterChange',
  properties: { effects: [] },
  port: fixedPort('Done'),
  originalBehaviour,
  defaultName,
  idle: true,
});

const ending = (originalBehaviour: Text, result: string): StepMapping => ({
  type: 'Elsa.Finish',
  properties: result === '' ? {} : { result },
  port: samePort,
  originalBehaviour,
});

function wait(activity: JsonObject): StepMapping {
  const value = readInput(activity, 'timeSpan', 'duration', 'interval', 'dateTime', 'cronExpression');
  const until = (term: JsonObject | string, originalBehaviour: Text): StepMapping => ({
    type: 'Procedures.Wait',
    properties: { until: term },
    port: fixedPort('due'),
    originalBehaviour,
  });
  const day = value?.words.match(/^\d{4}-\d{2}-\d{2}/)?.[0];
  if (value !== undefined && !value.isScript && day !== undefined)
    return until(
      { value: day },
      text(`Trong tệp: chờ đến${quoted(value.words)}.`, `In the file: waits until${quoted(value.words)}.`),
    );
  const length = value === undefined || value.isScript ? undefined : parseDuration(value.words);
  if (length === undefined)
    return {
      type: 'Procedures.Wait',
      properties: {},
      port: fixedPort('due'),
      originalBehaviour: text(
        `Trong tệp: chờ theo${quoted(value?.words ?? '')}.`,
        `In the file: waits according to${quoted(value?.words ?? '')}.`,
      ),
      open: text('Cần chọn chờ đến ngày nào.', 'Choose the date to wait until.'),
    };
  const days = daysOf(length);
  if (length.seconds === days * Day)
    return until(
      { addDays: ['today', days] },
      text(`Trong tệp: chờ ${length.words.vi}.`, `In the file: waits ${length.words.en ?? ''}.`),
    );
  return days === 0
    ? until(
        'today',
        text(
          `Trong tệp: chờ ${length.words.vi}. Ở đây tính theo ngày nên hồ sơ đi tiếp ngay.`,
          `In the file: waits ${length.words.en ?? ''}. Here, time is counted in days, so the case continues immediately.`,
        ),
      )
    : until(
        { addDays: ['today', days] },
        text(
          `Trong tệp: chờ ${length.words.vi}. Ở đây chờ ${days} ngày.`,
          `In the file: waits ${length.words.en ?? ''}. Here, it waits ${plural(days, 'day')}.`,
        ),
      );
}

/** Each action becomes an outcome. An action is a name, or an object with a key and a label. */
function userTask(activity: JsonObject, ports: readonly string[]): StepMapping {
  const actions = readItems(activity, 'actions').map((action) =>
    isObject(action)
      ? { key: stringOf(action['key']), label: stringOf(action['label']) }
      : { key: stringOf(action), label: '' },
  );
  const keys = actions.map((action) => action.key).filter(Boolean);
  const originalBehaviour = text('Trong tệp: một người chọn hành động.', 'In the file: a user chooses an action.');
  const open = text('Cần chọn ai làm bước này.', 'Choose an assignee.');
  const labelOf = (port: string): string => actions.find((action) => action.key === port)?.label || port;
  const title = readInput(activity, 'title');
  const defaultName = title === undefined || title.isScript ? {} : { defaultName: text(title.words) };
  // a single line leaves after any action, so the actions decide nothing
  const outcomes = ports.every((port) => port === 'Done') ? ports : [...keys, ...ports];
  return { ...task(originalBehaviour, outcomes, open, labelOf), ...defaultName };
}

type Converter = (activity: JsonObject, ports: readonly string[]) => StepMapping;
const script = (content: string): Text =>
  text(
    `Trong tệp có đoạn mã mà ở đây không chạy:${quoted(content)}.`,
    `The file has a script that does not run here:${quoted(content)}.`,
  );
const capital = (content: string): string => content.charAt(0).toUpperCase() + content.slice(1);
const asTask =
  (vi: string, en: string, ...names: readonly string[]): Converter =>
  (activity, ports) => {
    const found = quoted(readInput(activity, ...names)?.words ?? '');
    return {
      ...task(text(`Trong tệp: ${vi}${found}.`, `In the file: ${en}${found}.`), ports),
      defaultName: text(capital(vi), capital(en)),
    };
  };
const asNoOp =
  (vi: string, en: string, ...names: readonly string[]): Converter =>
  (activity) => {
    const found = quoted(readInput(activity, ...names)?.words ?? '');
    return noOp(
      text(
        `Trong tệp: máy ${vi}${found}. Ở đây hồ sơ đi qua, không làm gì; xóa bước cũng được.`,
        `In the file: the system ${en}${found}. Here, the step does nothing and can be deleted.`,
      ),
      text(capital(vi), capital(en)),
    );
  };

/** The conversion for each kind, by its short name. Any other kind becomes a task for a person. */
const converters: Readonly<Record<string, Converter>> = {
  SendEmail: (activity) => {
    const [subject, body, to] = [
      readInput(activity, 'subject'),
      readInput(activity, 'body'),
      readStrings(activity, 'to').join(', '),
    ];
    const hasScripts = [subject, body].some((part) => part?.isScript === true);
    // a script has no text to keep, but a template with placeholders does
    const plainTextOf = (part: typeof subject): string =>
      part === undefined || (part.isScript && !/\{[{%]/.test(part.words)) ? '' : toPlainText(part.words);
    return mail(
      text(
        `Trong tệp: gửi thư tới địa chỉ ${to || 'tính bằng mã'}. Ở đây thư gửi cho chức danh.`,
        `In the file: sends an email to ${to || 'an address computed by a script'}. Here, emails are addressed to posts.`,
      ),
      plainTextOf(subject),
      plainTextOf(body),
      hasScripts,
    );
  },
  WriteLine: (activity) => {
    const line = readInput(activity, 'text');
    return mail(
      text(
        `Trong tệp: máy chủ ghi một dòng chữ${quoted(line?.words ?? '')}. Ở đây thành thông báo.`,
        `In the file: the server writes a line${quoted(line?.words ?? '')}. Here it is a notice.`,
      ),
      '',
      line === undefined || line.isScript ? '' : toPlainText(line.words),
      line?.isScript === true,
    );
  },
  PublishEvent: (activity) => {
    const event = readInput(activity, 'eventName')?.words ?? '';
    return mail(
      text(
        `Trong tệp: báo sự kiện${quoted(event)} cho quy trình khác. Ở đây thành thông báo.`,
        `In the file: publishes the event${quoted(event)} to other workflows. Here it is a notice.`,
      ),
      event,
      '',
      true,
    );
  },
  UserTask: userTask,
  Delay: wait,
  StartAt: wait,
  Timer: wait,
  Cron: wait,
  SetVariable: (activity, ports) => {
    const name = stringOf(objectOf(activity['variable'])['name']);
    return asNoOp(
      `ghi giá trị${name === '' ? '' : ` ${name}`}`,
      `sets the value${name === '' ? '' : ` ${name}`}`,
      'value',
    )(activity, ports);
  },
  SetOutput: asNoOp('trả giá trị ra ngoài', 'sets the output', 'outputName'),
  SetName: asNoOp('đặt tên lượt chạy', 'names the run', 'value'),
  Correlate: asNoOp('gắn mã theo dõi', 'sets a tracking id', 'correlationId'),
  Log: asNoOp('ghi nhật ký', 'writes to its log', 'message'),
  WriteHttpResponse: asNoOp('trả lời hệ thống đã gọi đến', 'responds to the calling system', 'content'),
  WriteFileHttpResponse: asNoOp('gửi tệp cho hệ thống đã gọi đến', 'sends a file to the calling system'),
  RunJavaScript: (activity, ports) => task(script(readInput(activity, 'script')?.words ?? ''), ports),
  RunCSharp: (activity, ports) => task(script(readInput(activity, 'script')?.words ?? ''), ports),
  RunPython: (activity, ports) => task(script(readInput(activity, 'script')?.words ?? ''), ports),
  RunTask: asTask('giao việc cho hệ thống khác', 'gives another system the task', 'taskName'),
  Event: asTask('chờ sự kiện', 'waits for the event', 'eventName'),
  HttpEndpoint: asTask('chờ hệ thống khác gọi đến', 'waits for a request at', 'path'),
  SendHttpRequest: asTask('gọi hệ thống khác', 'calls another system', 'url'),
  FlowSendHttpRequest: asTask('gọi hệ thống khác', 'calls another system', 'url'),
  ExecuteWorkflow: asTask('chạy quy trình khác', 'runs another workflow', 'workflowDefinitionId'),
  DispatchWorkflow: asTask('chạy quy trình khác', 'runs another workflow', 'workflowDefinitionId'),
  BulkDispatchWorkflows: asTask(
    'chạy nhiều lượt quy trình khác',
    'runs another workflow many times',
    'workflowDefinitionId',
  ),
  Fault: (activity) =>
    ending(
      text(
        `Trong tệp: dừng vì lỗi${quoted(readInput(activity, 'message')?.words ?? '')}.`,
        `In the file: stops with an error${quoted(readInput(activity, 'message')?.words ?? '')}.`,
      ),
      'stopped',
    ),
  Complete: (activity) => {
    const outcome = readStrings(activity, 'outcomes')[0] ?? readInput(activity, 'outcomes')?.words ?? '';
    return ending(
      text(
        `Trong tệp: kết thúc với kết quả${quoted(outcome)}.`,
        `In the file: ends with the outcome${quoted(outcome)}.`,
      ),
      kebab(outcome),
    );
  },
};

/** Properties that only identify a step, and properties that hold nested steps. */
const structuralProperties = new Set([
  'id',
  'nodeId',
  'name',
  'type',
  'version',
  'metadata',
  'customProperties',
  'canStartWorkflow',
  'runAsynchronously',
  'source',
  'line',
  'displayName',
  'then',
  'else',
  'body',
  'default',
  'activities',
  'connections',
]);

/** Converts an activity, given the ports that its lines use. A kind that runs here stays, and loses only its scripts. */
export function mapActivity(activity: JsonObject, type: string, ports: readonly string[], kinds: Kinds): StepMapping {
  const kind = kinds.get(type);
  if (kind === undefined) {
    // a workflow that is used as a step carries its id
    const converter =
      converters[activity['workflowDefinitionId'] === undefined ? shortType(activity) : 'ExecuteWorkflow'];
    return converter === undefined
      ? task(
          text(
            `Trong tệp: loại bước${quoted(stringOf(activity['type']))} không có ở đây.`,
            `In the file: the step type${quoted(stringOf(activity['type']))}, which is not supported here.`,
          ),
          ports,
        )
      : converter(activity, ports);
  }
  const { activity: clean, scripts } = withoutScripts(
    Object.fromEntries(Object.entries(activity).filter(([name]) => !structuralProperties.has(name))),
  );
  // an input without an expression, and an output, hold nothing
  const isEmpty = (value: JsonObject[string]): boolean =>
    value === null || value === undefined || (isObject(value) && 'typeName' in value && !('expression' in value));
  const properties = Object.fromEntries(Object.entries(clean).filter(([, value]) => !isEmpty(value)));
  const cases =
    properties['cases'] === undefined
      ? {}
      : {
          cases: listOf(properties['cases']).map((switchCase) => {
            const { activity: _, ...item } = objectOf(switchCase);
            return item;
          }),
        };
  // a join without a mode takes the first branch in Elsa, and would wait for all here
  const mode = type === 'Elsa.FlowJoin' && properties['mode'] === undefined ? joinMode('WaitAny') : {};
  const missing = type === 'Elsa.FlowDecision' && properties['condition'] === undefined;
  return {
    type,
    properties: { ...properties, ...cases, ...mode },
    port: samePort,
    ...(scripts.length > 0 ? { originalBehaviour: script(scripts.join('; ')) } : {}),
    ...(scripts.length > 0 || missing
      ? {
          open: type.startsWith('Elsa.Flow')
            ? text(
                'Cần đặt lại điều kiện; hoặc xóa bước này và vẽ các kết quả ngay ở bước trước.',
                'Set the condition again, or delete this step and add outcomes to the previous step.',
              )
            : text('Cần điền lại chỗ đó.', 'Enter the value again.'),
        }
      : {}),
  };
}

/** Kinds of Elsa that start a run automatically. */
const triggers = new Set(['HttpEndpoint', 'Event', 'Timer', 'Cron', 'StartAt']);
export const isTrigger = (activity: JsonObject): boolean => triggers.has(shortType(activity));

/** Converts Elsa's trigger to the start. Here a person opens the case instead. */
export function mapTrigger(activity: JsonObject): StepMapping {
  const value = quoted(readInput(activity, 'path', 'eventName', 'interval', 'cronExpression', 'dateTime')?.words ?? '');
  const originalBehaviour = ((): Text => {
    switch (shortType(activity)) {
      case 'HttpEndpoint':
        return text(
          `Trong tệp: bắt đầu khi hệ thống khác gọi đến${value}.`,
          `In the file: begins when another system calls${value}.`,
        );
      case 'Event':
        return text(`Trong tệp: bắt đầu khi có sự kiện${value}.`, `In the file: begins with the event${value}.`);
      default:
        return text(`Trong tệp: bắt đầu theo lịch${value}.`, `In the file: starts on a schedule${value}.`);
    }
  })();
  return {
    type: 'Elsa.Start',
    properties: {},
    port: fixedPort('Done'),
    originalBehaviour: text(
      `${originalBehaviour.vi} Ở đây có người mở hồ sơ, hoặc hồ sơ mở theo kỳ.`,
      `${originalBehaviour.en ?? ''} Here, a user opens a case, or cases open on a schedule.`,
    ),
  };
}

const inFileRemark = (vi: string, en: string): Text => text(`Trong tệp ${vi}`, `In the file ${en}`);

/** Converts a step that contains other steps. These are drawn separately, each branch on its own. */
export function mapContainer(activity: JsonObject, kinds: Kinds): StepMapping {
  const bare = { type: '', ...(activity['condition'] === undefined ? {} : { condition: activity['condition'] }) };
  switch (shortType(activity)) {
    case 'Switch':
    case 'FlowSwitch': {
      const mapping = mapActivity(
        {
          ...bare,
          cases: activity['cases'] ?? [],
          ...(activity['mode'] === undefined ? {} : { mode: activity['mode'] }),
        },
        'Elsa.FlowSwitch',
        [],
        kinds,
      );
      return {
        ...mapping,
        originalBehaviour:
          mapping.originalBehaviour ??
          inFileRemark(
            'các bước nằm bên trong từng trường hợp; ở đây mỗi trường hợp là một lối đi.',
            'the steps are nested in each case; here, each case is a separate path.',
          ),
      };
    }
    case 'If': {
      const mapping = mapActivity(bare, 'Elsa.FlowDecision', [], kinds);
      return {
        ...mapping,
        originalBehaviour:
          mapping.originalBehaviour ??
          inFileRemark(
            'các bước nằm bên trong hai nhánh; ở đây là hai lối đi.',
            'the steps are nested in two branches; here, they are two separate paths.',
          ),
      };
    }
    case 'Fork':
    case 'Parallel':
      return {
        type: 'Elsa.FlowFork',
        properties: {},
        port: samePort,
        originalBehaviour: inFileRemark(
          'các nhánh song song nằm bên trong bước này; ở đây được vẽ ra.',
          'the branches are nested in this step; here, they are shown in the diagram.',
        ),
      };
    default: {
      const rows = quoted(readInput(activity, 'items', 'condition')?.words ?? '');
      return {
        type: 'Elsa.FlowDecision',
        properties: mapActivity(bare, 'Elsa.FlowDecision', [], kinds).properties,
        port: samePort,
        originalBehaviour: inFileRemark(
          `các bước bên trong được lặp lại theo${rows || ' một danh sách'}. Ở đây hồ sơ quay lại cho đến khi điều kiện không còn đúng.`,
          `the nested steps repeat for${rows || ' a list'}. Here, the case loops until the condition is no longer met.`,
        ),
        open: text('Cần đặt điều kiện: còn phải làm nữa không.', 'Set the condition: is there more to do?'),
      };
    }
  }
}
