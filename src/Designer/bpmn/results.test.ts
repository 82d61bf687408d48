import { expect, it } from 'vitest';
import { workflowGraphOf } from '../checks/graph';
import { activitiesOf, labelOf } from '../model/workflow';
import { shippedKinds as kinds } from '../test/shipped';
import { fromBpmn } from './fromBpmn';
import { Namespaces } from './xml';

/** A random diagram, both as XML and as a Petri net with BPMN's rules. The places of the net are the flows. */
class Diagram {
  readonly xml: string[] = [];
  readonly moves: { takes: number[]; gives: number[]; end?: string }[] = [];
  private readonly sources: string[] = [];
  private readonly open: number[] = [];

  constructor(
    private readonly random: (below: number) => number,
    isParallel: boolean,
  ) {
    this.leave(this.node('startEvent', []));
    const parts = ['choice', 'merge', 'event', 'link', 'end', ...(isParallel ? ['fork', 'join'] : [])];
    for (let left = 2 + random(7); left > 0; left--) this.add(parts[random(parts.length)]);
    while (this.open.length > 0) this.end();
  }

  private add(part: string | undefined) {
    const hasTwo = this.open.length > 1;
    if (part === 'end' && hasTwo) return this.end();
    const takes = this.take(hasTwo && (part === 'merge' || part === 'join') ? 2 : 1);
    const either = (...gives: number[]) => {
      for (const from of takes) for (const to of gives) this.moves.push({ takes: [from], gives: [to] });
    };
    if (part === 'fork' || part === 'join') {
      const gateway = this.node('parallelGateway', takes);
      this.moves.push({
        takes,
        gives: part === 'fork' ? [this.leave(gateway), this.leave(gateway)] : [this.leave(gateway)],
      });
    } else if (part === 'choice') {
      const gateway = this.node('exclusiveGateway', takes);
      either(this.leave(gateway), this.leave(gateway));
    } else if (part === 'link') {
      const link = `<linkEventDefinition name="${this.xml.length}"/>`;
      this.node('intermediateThrowEvent', takes, link);
      either(this.leave(this.node('intermediateCatchEvent', [], link)));
    } else if (part === 'event') {
      const task = this.node('task', takes);
      const trigger = this.random(2) === 0 ? '<timerEventDefinition/>' : '<errorEventDefinition/>';
      either(this.leave(task), this.leave(this.node('boundaryEvent', [], trigger, task)));
    } else either(this.leave(this.node('task', takes)));
  }

  private end() {
    const takes = this.take(1);
    this.moves.push({ takes, gives: [], end: this.node('endEvent', takes) });
  }

  private take = (count: number) =>
    Array.from({ length: count }).flatMap(() => this.open.splice(this.random(this.open.length), 1));

  private leave(node: string) {
    this.open.push(this.sources.length);
    return this.sources.push(node) - 1;
  }

  private node(tag: string, entries: number[], content = '', host = '') {
    const id = `n${this.xml.length}`;
    this.xml.push(`<${tag} id="${id}" name="${id}" attachedToRef="${host}">${content}</${tag}>`);
    for (const flow of entries) this.xml.push(`<sequenceFlow sourceRef="${this.sources[flow]}" targetRef="${id}"/>`);
    return id;
  }
}

/** Plays every run. Returns the ends that are reached, and those of them that can be reached while another token lives. */
function play({ moves }: Diagram) {
  const reached = new Set<string>();
  const accompanied = new Set<string>();
  const states = new Map([['0', [0]]]);
  for (const tokens of states.values())
    for (const { takes, gives, end } of moves.filter((move) => move.takes.every((flow) => tokens.includes(flow)))) {
      const rest = takes.reduce((left, flow) => left.toSpliced(left.indexOf(flow), 1), tokens);
      if (end !== undefined) reached.add(end);
      if (end !== undefined && rest.length > 0) accompanied.add(end);
      const next = [...rest, ...gives].sort();
      states.set(next.join(), next);
    }
  return { reached: [...reached].sort(), accompanied };
}

function* trials(isParallel: boolean) {
  let seed = 57;
  const random = (below: number) => (seed = (seed * 16807) % 2147483647) % below;
  for (let round = 0; round < 250; round++) {
    const diagram = new Diagram(random, isParallel);
    const xml = `<definitions xmlns="${Namespaces.bpmn}"><process>${diagram.xml.join('')}</process></definitions>`;
    const made = fromBpmn(xml, { fileName: 'a.bpmn', kinds, now: '' });
    if (typeof made === 'string') throw new Error(made);
    const { reachable } = workflowGraphOf(made.workflow, kinds);
    const ends = activitiesOf(made.workflow).filter((step) => step.type === 'Elsa.Finish' && reachable.has(step.id));
    const results = ends.map((step) => labelOf(step).vi).sort();
    yield {
      xml,
      results,
      differing: made.convertedSteps.filter((step) => step.originalBehaviour !== undefined),
      ...play(diagram),
    };
  }
}

it('keeps every result of a diagram with choices, boundary events and links', () => {
  for (const { xml, results, reached, differing } of trials(false)) {
    expect(results, xml).toEqual(reached);
    expect(differing, xml).toEqual([]);
  }
});

it('keeps the results of a diagram with parallel branches, or names the difference', () => {
  for (const { xml, results, reached, accompanied, differing } of trials(true)) {
    const named = differing.map((step) => step.name);
    const namesJoin = differing.some((step) => step.type === 'Elsa.FlowJoin');
    for (const lost of reached.filter((end) => !results.includes(end))) expect(named, xml).toContain(lost);
    // in the file a join can wait for ever, and here it goes on
    if (namesJoin) continue;
    expect(reached, xml).toEqual(expect.arrayContaining(results));
    for (const early of accompanied) expect(named, xml).toContain(early);
  }
});
