import type { StepMapping } from '../elsa/stepMapping';
import { forkBranches, joinMode } from '../elsa/stepMapping';
import { Overdue } from '../model/kinds';
import type { Text } from '../model/text';
import { kebab, text, uniqueId } from '../model/text';
import { attributeOf, childOf, childrenOf, oneLine } from './xml';

/** A flow that leaves a node or one of the node's boundary events. */
export interface Exit {
  readonly id: string;
  readonly name: string;
  readonly isConditional: boolean;
  readonly boundary: Element | undefined;
}

/**
 * What else may be running when a case reaches a node: nothing, branches that wait for this one, or branches that have
 * their own ends.
 */
export type Concurrency = 'none' | 'awaited' | 'independent';

/** A node that another tool has drawn. */
export interface ForeignNode {
  readonly element: Element;
  readonly lane: string;
  readonly entryCount: number;
  readonly exits: readonly Exit[];
  readonly isFirstStart: boolean;
  readonly concurrency: Concurrency;
  readonly closesFork: boolean;
  /** The name of the flow, event or step before this node. An unnamed end takes its name from this. */
  readonly incomingName: string;
}

const simpleMapping = (type: string, properties: StepMapping['properties'] = {}, port = 'Done'): StepMapping => ({
  type,
  properties,
  port: () => port,
});

export const timerOf = (event: Element | undefined): Element | undefined => childOf(event, 'timerEventDefinition');

const interrupts = (event: Element): boolean => attributeOf(event, 'cancelActivity') !== 'false';

const eventsOf = (exits: readonly Exit[]): readonly Element[] => [
  ...new Set(exits.flatMap((exit) => exit.boundary ?? [])),
];

/** The timer that opens a side path while its task stays open. A step has one such path here. */
export const sideTimerOf = (exits: readonly Exit[]): Element | undefined =>
  eventsOf(exits).find((event) => timerOf(event) !== undefined && !interrupts(event));

export const isJoin = (node: Element, entryCount: number, exits: number): boolean =>
  node.localName === 'parallelGateway' ? entryCount > 1 : node.localName.endsWith('Gateway') && exits < 2;

/** True if a case takes only one of the node's own flows. */
export const takesOneFlow = (node: Element, exits: readonly Exit[]): boolean =>
  node.localName.endsWith('Gateway')
    ? node.localName !== 'parallelGateway'
    : exits.some((exit) => exit.isConditional && exit.boundary === undefined);

const joinRemarks = (remarks: readonly Text[]): Text =>
  text(remarks.map((remark) => remark.vi).join(' '), remarks.map((remark) => remark.en).join(' '));

const definitionsOf = (event: Element): readonly string[] =>
  childrenOf(event)
    .map((child) => child.localName)
    .filter((tag) => tag.endsWith('EventDefinition'));

/** The step that is most like a node. Its `port` takes the id of a flow. */
export function nearestStep(node: ForeignNode): StepMapping {
  const { element, exits } = node;
  const tag = element.localName;
  if (node.isFirstStart) return start(element);
  if (tag === 'endEvent') return end(node);
  if (isJoin(element, node.entryCount, exits.length)) return join(node);
  if (tag === 'parallelGateway') return fork(exits);
  if (tag === 'intermediateCatchEvent' && timerOf(element) !== undefined) return wait(element);
  if (tag === 'sendTask' && exits.length < 2) return notice(element);
  return task(node);
}

function start(event: Element): StepMapping {
  const hasTrigger = definitionsOf(event).length > 0;
  const originalBehaviour = text(
    'Trong tệp: bắt đầu theo một sự kiện. Ở đây có người mở hồ sơ.',
    'In the file, an event starts the process. Here, a user opens a case.',
  );
  return hasTrigger ? { ...simpleMapping('Elsa.Start'), originalBehaviour } : simpleMapping('Elsa.Start');
}

const Differences: Readonly<Record<Concurrency, readonly Text[]>> = {
  none: [],
  awaited: [
    text(
      'Ở đây hồ sơ kết thúc ngay với kết quả này, và các nhánh đang chạy đóng lại.',
      'Here the case ends at once with this result, and running branches are closed.',
    ),
  ],
  independent: [
    text(
      'Nhánh khác có thể còn chạy, nên chỉ nhánh này kết thúc và tên này không thành kết quả của hồ sơ.',
      'Another branch may still be running, so only this branch ends. Its name does not become the result of the case.',
    ),
  ],
};
const SendsNothing = text(
  'Trong tệp bước này còn phát đi một tin hoặc tín hiệu; ở đây thì không.',
  'In the file it also sends a message or signal; here it does not.',
);

/** An end becomes a result of the case, unless that would cut off a branch that has its own end. */
function end({ element, concurrency, incomingName }: ForeignNode): StepMapping {
  const defaultName =
    incomingName === '' ? {} : { defaultName: text(`Kết thúc: ${incomingName}`, `End: ${incomingName}`) };
  const definitions = definitionsOf(element);
  if (definitions.includes('terminateEventDefinition')) return { ...simpleMapping('Elsa.Finish'), ...defaultName };
  const step = { ...simpleMapping(concurrency === 'independent' ? 'Elsa.End' : 'Elsa.Finish'), ...defaultName };
  const remarks = [...Differences[concurrency], ...(definitions.length > 0 ? [SendsNothing] : [])];
  return remarks.length === 0 ? step : { ...step, originalBehaviour: joinRemarks(remarks) };
}

function join({ element, closesFork }: ForeignNode): StepMapping {
  const tag = element.localName;
  const step = simpleMapping('Elsa.FlowJoin', joinMode('WaitAllActive'));
  const originalBehaviour = text(
    'Ở đây bước này chờ mọi nhánh còn đang chạy.',
    'Here, this step waits for all running branches.',
  );
  return (tag === 'parallelGateway' && closesFork) || tag === 'inclusiveGateway'
    ? step
    : { ...step, originalBehaviour };
}

export function fork(exits: readonly Exit[]): StepMapping {
  const ports = portsFor(exits);
  return {
    type: 'Elsa.FlowFork',
    properties: forkBranches([...ports.values()]),
    port: (flow) => ports.get(flow) ?? '',
  };
}

function wait(event: Element): StepMapping {
  const days = daysOf(event);
  if (days !== undefined) return simpleMapping('Procedures.Wait', { until: { addDays: ['today', days] } }, 'due');
  return {
    ...simpleMapping('Procedures.Wait', {}, 'due'),
    open: text('Cần chọn chờ đến ngày nào.', 'Choose the date to wait until.'),
  };
}

const notice = (element: Element): StepMapping => ({
  ...simpleMapping('Procedures.Notice', {
    to: [],
    mail: { subject: { vi: attributeOf(element, 'name') }, text: { vi: '' } },
  }),
  open: text('Cần chọn gửi cho ai và viết nội dung thư.', 'Choose the recipients and write the email.'),
});

/** Makes a task for a person. A boundary timer becomes the deadline. Choices and other events become outcomes. */
function task({ element, lane, exits }: ForeignNode): StepMapping {
  const sideTimer = sideTimerOf(exits);
  const isChoice = takesOneFlow(element, exits);
  // all flows of one event share one outcome
  const firstOf = (exit: Exit): Exit =>
    (exit.boundary && exits.find((other) => other.boundary === exit.boundary)) ?? exit;
  const isOverdue = (exit: Exit): boolean => sideTimer !== undefined && exit.boundary === sideTimer;
  const choices = exits.filter(
    (exit) => (isChoice || exit.boundary !== undefined) && !isOverdue(exit) && firstOf(exit) === exit,
  );
  const ports = portsFor(choices);
  const outcomes = [
    ...(isChoice ? [] : [{ id: 'done', vi: 'Xong', en: 'Done' }]),
    ...choices.map((exit) => ({ id: ports.get(exit.id) ?? '', vi: exit.name })),
  ];
  for (const exit of exits) ports.set(exit.id, isOverdue(exit) ? Overdue : (ports.get(firstOf(exit).id) ?? 'done'));
  const days = daysOf(sideTimer ?? eventsOf(exits).find(timerOf));
  const events = exits.filter((exit) => exit.boundary !== undefined && firstOf(exit) === exit);
  const remarks = [
    lane === ''
      ? text('Cần chọn ai làm bước này.', 'Choose an assignee.')
      : text(`Cần chọn chức danh ứng với “${lane}”.`, `Choose the post for “${lane}”.`),
    isChoice
      ? text(
          'Người làm chọn đúng một lối đi; điều kiện trong tệp không được dùng.',
          'The assignee chooses exactly one path; the conditions in the file are ignored.',
        )
      : differenceOf(element.localName),
    ...events.map((exit) => eventRemark(exit, isOverdue(exit))),
  ].filter((remark) => remark !== undefined);
  return {
    type: 'Procedures.Task',
    properties: {
      who: [],
      outcomes,
      ...(days === undefined ? {} : { deadline: { lasts: { amount: days, unit: 'days' } } }),
    },
    port: (flow) => ports.get(flow) ?? 'done',
    open: joinRemarks(remarks),
  };
}

function eventRemark({ boundary, name: flowName }: Exit, isOverdue: boolean): Text {
  const name = attributeOf(boundary, 'name') || flowName;
  if (isOverdue)
    return text(
      `Cần xem lại thời hạn của “${name}”: nhánh quá hạn đóng lại khi bước này xong.`,
      `Check the deadline of “${name}”: its path closes when this step is done.`,
    );
  if (boundary !== undefined && !interrupts(boundary))
    return text(
      `Trong tệp, sự kiện “${name}” không dừng bước này; ở đây nó là một kết quả và kết thúc bước.`,
      `In the file the event “${name}” does not interrupt the step; here it is an outcome, and ends it.`,
    );
  return text(
    `Sự kiện “${name}” thành một kết quả do người làm chọn.`,
    `The event “${name}” became an outcome that the assignee can choose.`,
  );
}

function differenceOf(tag: string): Text | undefined {
  if (['task', 'userTask', 'manualTask'].includes(tag)) return undefined;
  if (tag.endsWith('Task')) return text('Trong tệp việc này do máy làm.', 'In the file, this step is automatic.');
  if (tag === 'startEvent')
    return text(
      'Trong tệp đây là một điểm bắt đầu khác; cần nối đến bước này.',
      'In the file it is a second start; connect a step to it.',
    );
  if (tag.endsWith('Event')) return text('Trong tệp đây là một sự kiện.', 'In the file it is an event.');
  return text('Các bước bên trong không được nhập.', 'The steps inside it were not imported.');
}

/** A port for each flow, named after it. */
function portsFor(exits: readonly Exit[]): Map<string, string> {
  const ports = new Map<string, string>();
  for (const exit of exits)
    ports.set(exit.id, uniqueId(idFor(exit.name), new Set(['done', Overdue, ...ports.values()])));
  return ports;
}

/** Makes an id from a name. It drops a leading number, because an id must begin with a letter. */
export const idFor = (name: string): string => kebab(name).replace(/^[\d-]+/, '') || 'buoc';

/** The length of a timer, when it is given in whole days or weeks. */
function daysOf(event: Element | undefined): number | undefined {
  const duration = oneLine(childOf(timerOf(event), 'timeDuration')?.textContent ?? '');
  const found = /^P(\d{1,4})([DW])$/.exec(duration);
  if (found === null) return undefined;
  return Number(found[1]) * (found[2] === 'W' ? 7 : 1);
}
