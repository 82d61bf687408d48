import type { Nearest } from '../elsa/nearest';
import { joining } from '../elsa/nearest';
import { Overdue } from '../model/kinds';
import type { Text } from '../model/text';
import { free, kebab, text } from '../model/text';
import { attributeOf, childOf, childrenOf, oneLine } from './xml';

/** A flow that leaves a node, or an event on the node's edge. */
export interface Exit {
  readonly id: string;
  readonly name: string;
  readonly isConditional: boolean;
  readonly boundary: Element | undefined;
}

/** A node that another tool has drawn. */
export interface ForeignNode {
  readonly element: Element;
  readonly lane: string;
  readonly entries: number;
  readonly exits: readonly Exit[];
  readonly isFirstStart: boolean;
  /** True if the process has parallel branches anywhere. */
  readonly mayRunBeside: boolean;
}

const plain = (type: string, own: Nearest['own'] = {}, port = 'Done'): Nearest => ({ type, own, port: () => port });

export const timerOf = (event: Element | undefined): Element | undefined => childOf(event, 'timerEventDefinition');

/** The step that is most like a node. Its `port` takes the id of a flow. */
export function nearestStep(node: ForeignNode): Nearest {
  const { element, exits } = node;
  const tag = element.localName;
  if (node.isFirstStart) return start(element);
  if (tag === 'endEvent') {
    const endsAll = !node.mayRunBeside || childOf(element, 'terminateEventDefinition') !== undefined;
    return plain(endsAll ? 'Elsa.Finish' : 'Elsa.End');
  }
  if (tag === 'parallelGateway' && node.entries < 2) return fork(exits);
  if (tag === 'parallelGateway' || (tag.endsWith('Gateway') && exits.length < 2)) return join(tag);
  if (tag === 'intermediateCatchEvent' && timerOf(element) !== undefined) return wait(element);
  if (tag === 'sendTask' && exits.length < 2) return notice(element);
  return task(node);
}

function start(event: Element): Nearest {
  const hasTrigger = childrenOf(event).some((child) => child.localName.endsWith('EventDefinition'));
  const did = text(
    'Trong tệp: bắt đầu theo một sự kiện. Ở đây có người mở hồ sơ.',
    'In the file an event starts it. Here somebody opens a case.',
  );
  return hasTrigger ? { ...plain('Elsa.Start'), did } : plain('Elsa.Start');
}

function join(tag: string): Nearest {
  const step = plain('Elsa.FlowJoin', joining('WaitAllActive'));
  const did = text('Ở đây bước này chờ mọi nhánh còn đang chạy.', 'Here it waits for all branches that still run.');
  return tag === 'parallelGateway' || tag === 'inclusiveGateway' ? step : { ...step, did };
}

export function fork(exits: readonly Exit[]): Nearest {
  const ports = portsFor(exits);
  const branches = { typeName: null, expression: { type: 'Object', value: JSON.stringify([...ports.values()]) } };
  return { type: 'Elsa.FlowFork', own: { branches }, port: (flow) => ports.get(flow) ?? '' };
}

function wait(event: Element): Nearest {
  const days = daysOf(event);
  if (days !== undefined) return plain('Procedures.Wait', { until: { addDays: ['today', days] } }, 'due');
  return {
    ...plain('Procedures.Wait', {}, 'due'),
    open: text('Cần chọn chờ đến ngày nào.', 'Choose the day to wait for.'),
  };
}

const notice = (element: Element): Nearest => ({
  ...plain('Procedures.Notice', { to: [], mail: { subject: { vi: attributeOf(element, 'name') }, text: { vi: '' } } }),
  open: text('Cần chọn gửi cho ai và viết nội dung thư.', 'Choose who gets the mail, and write it.'),
});

/** Makes a task for a person. A timer on the node's edge becomes the deadline. Choices and other events become outcomes. */
function task({ element, lane, exits }: ForeignNode): Nearest {
  const timer = exits.find((exit) => timerOf(exit.boundary) !== undefined)?.boundary;
  const overdue = exits.filter((exit) => timer !== undefined && exit.boundary === timer);
  const others = exits.filter((exit) => !overdue.includes(exit));
  const chooses = element.localName.endsWith('Gateway') || others.some((exit) => exit.isConditional);
  const choices = others.filter((exit) => chooses || exit.boundary !== undefined);
  const ports = portsFor(choices);
  const outcomes = [
    ...(chooses ? [] : [{ id: 'done', vi: 'Xong', en: 'Done' }]),
    ...choices.map((exit) => ({ id: ports.get(exit.id) ?? '', vi: exit.name })),
  ];
  for (const exit of overdue) ports.set(exit.id, Overdue);
  const days = daysOf(timer);
  const remarks = [
    lane === ''
      ? text('Cần chọn ai làm bước này.', 'Choose who does it.')
      : text(`Cần chọn chức danh ứng với “${lane}”.`, `Choose the post for “${lane}”.`),
    chooses
      ? text(
          'Người làm chọn đúng một lối đi; điều kiện trong tệp không được dùng.',
          'That person chooses exactly one way; conditions in the file are not used.',
        )
      : differenceOf(element.localName),
    timer &&
      text(
        'Cần xem lại thời hạn: khi quá hạn, bước này vẫn mở.',
        'Check the deadline: the step stays open when it is overdue.',
      ),
  ].filter((remark) => remark !== undefined);
  return {
    type: 'Procedures.Task',
    own: { who: [], outcomes, ...(days === undefined ? {} : { deadline: { lasts: { amount: days, unit: 'days' } } }) },
    port: (flow) => ports.get(flow) ?? 'done',
    open: text(remarks.map((remark) => remark.vi).join(' '), remarks.map((remark) => remark.en).join(' ')),
  };
}

function differenceOf(tag: string): Text | undefined {
  if (['task', 'userTask', 'manualTask'].includes(tag)) return undefined;
  if (tag.endsWith('Task')) return text('Trong tệp việc này do máy làm.', 'In the file a machine does it.');
  if (tag.endsWith('Event')) return text('Trong tệp đây là một sự kiện.', 'In the file it is an event.');
  return text('Các bước bên trong không được nhập.', 'The steps inside it were dropped.');
}

/** A port for each flow, named after it. */
function portsFor(exits: readonly Exit[]): Map<string, string> {
  const ports = new Map<string, string>();
  for (const exit of exits) ports.set(exit.id, free(idFor(exit.name), new Set(['done', Overdue, ...ports.values()])));
  return ports;
}

/** An id begins with a letter, and a name may begin with its number. */
export const idFor = (name: string): string => kebab(name).replace(/^[\d-]+/, '') || 'buoc';

/** The length of a timer, when it is given in whole days or weeks. */
function daysOf(event: Element | undefined): number | undefined {
  const duration = oneLine(childOf(timerOf(event), 'timeDuration')?.textContent ?? '');
  const found = /^P(\d{1,4})([DW])$/.exec(duration);
  if (found === null) return undefined;
  return Number(found[1]) * (found[2] === 'W' ? 7 : 1);
}
