import { storedChecksumOf } from './arranged';
import { renameStep, resultsFollow } from './edits';
import type { Json, JsonObject } from './json';
import { isList, isObject, objectOf, objectsOf, same, stringOf, withValueAt } from './json';
import type { Seen, Side } from './mergeLines';
import { mergedLines } from './mergeLines';
import { free } from './text';
import type { Activity, Workflow } from './workflow';
import { activitiesOf, activityOf, connectionsOf } from './workflow';

/** A place that both have changed, each in another way. `undefined`: it is not there any more. */
export interface Question {
  readonly key: string;
  /** From the procedure down: `['name']`, `['steps', 'review', 'fields', 'day', 'vi']`, `['ways', 'review', 'done']`. */
  readonly path: readonly string[];
  readonly mine: Json | undefined;
  readonly theirs: Json | undefined;
}

interface Merged {
  readonly workflow: Workflow;
  readonly questions: readonly Question[];
  /** Ids that new steps of ours had to give away, and what they are called now. */
  readonly renamed: ReadonlyMap<string, string>;
}

/** One thing in the four drawings: as it was on either side, and as it is. */
interface Four {
  readonly sent: Json | undefined;
  readonly stored: Json | undefined;
  readonly mine: Json | undefined;
  readonly theirs: Json | undefined;
}

/** Objects that hold several things side by side. Any other (a condition, a term, who handles a step) says one thing and is taken whole. */
const holders = new Set([
  'metadata',
  'ports',
  'en',
  'mail',
  'document',
  'start',
  'terms',
  'termNames',
  'together',
  'procedure',
  'customProperties',
]);
/** Where things stand, and what programs keep for themselves: nobody is asked about it. */
const isUnasked = ([where, , property, inside]: readonly string[]): boolean =>
  where === 'root' ||
  (where === 'steps' &&
    (property === 'nodeId' || (property === 'metadata' && (inside === 'designer' || inside === 'original'))));
const ofTheVersion = new Set([
  'id',
  'version',
  'isLatest',
  'isPublished',
  'createdAt',
  'toolVersion',
  'root',
  'outcomes',
]);

/**
 * Both drafts in one: what only one of them has changed is so, and where both changed the same thing the answer says whose it is (ours until somebody has answered).
 * Without a common beginning everything that differs is asked.
 */
export function merged(
  seen: Seen | undefined,
  here: Workflow,
  theirs: Workflow,
  answer: (question: Question) => Side = () => 'mine',
): Merged {
  const renamed = seen === undefined ? new Map<string, string>() : doubled(seen, here, theirs);
  const mine = [...renamed].reduce((drawing, [from, to]) => renameStep(from, to)(drawing), here);
  const questions: Question[] = [];
  // positions that a person chose go before those of the automatic layout
  const placer: Side =
    storedChecksumOf(mine) !== undefined && storedChecksumOf(theirs) === undefined ? 'theirs' : 'mine';
  const ask = (path: readonly string[], ours: Json | undefined, other: Json | undefined): Side => {
    if (isUnasked(path)) return placer;
    const question: Question = { key: path.join(' / '), path, mine: ours, theirs: other };
    questions.push(question);
    return answer(question);
  };

  const value = (four: Four, path: readonly string[]): Json | undefined => {
    if (same(four.stored, four.theirs)) return four.mine;
    if (same(four.sent, four.mine) || same(four.mine, four.theirs)) return four.theirs;
    const inside = path.at(-1) ?? '';
    if (inside === 'comments' && path[2] === 'metadata') return comments(four);
    if (isObject(four.mine) && isObject(four.theirs) && (holders.has(inside) || isItem(four.mine)))
      return properties(four, path);
    const keys = [four.sent, four.stored, four.mine, four.theirs].map(keysOf);
    if (isList(four.mine) && isList(four.theirs) && keys.every((each) => each !== undefined))
      return items(four, keys, path);
    return ask(path, four.mine, four.theirs) === 'mine' ? four.mine : four.theirs;
  };

  const properties = (four: Four, path: readonly string[]): JsonObject => {
    const [sent, stored, ours, other] = [
      objectOf(four.sent),
      objectOf(four.stored),
      objectOf(four.mine),
      objectOf(four.theirs),
    ];
    return Object.fromEntries(
      [...new Set([...Object.keys(ours), ...Object.keys(other)])].flatMap((name) => {
        const found = value({ sent: sent[name], stored: stored[name], mine: ours[name], theirs: other[name] }, [
          ...path,
          name,
        ]);
        return found === undefined ? [] : [[name, found]];
      }),
    );
  };

  const items = (
    four: Four,
    [sent = [], , ours = [], other = []]: readonly (readonly string[])[],
    path: readonly string[],
  ): readonly Json[] =>
    inOrder(sent, ours, other).flatMap((key) => {
      const found = value(
        {
          sent: itemOf(four.sent, key),
          stored: itemOf(four.stored, key),
          mine: itemOf(four.mine, key),
          theirs: itemOf(four.theirs, key),
        },
        [...path, key],
      );
      return found === undefined ? [] : [found];
    });

  // steps: who removes one that the other has worked on in the meantime is asked
  const settled = new Map<string, Side>();
  const wired = { mine: newlyWired(seen?.sent, mine), theirs: newlyWired(seen?.stored, theirs) };
  const step = (id: string): Activity | undefined => {
    const [sent, stored] = [
      seen === undefined ? undefined : activityOf(seen.sent, id),
      seen === undefined ? undefined : activityOf(seen.stored, id),
    ];
    const [ours, other] = [activityOf(mine, id), activityOf(theirs, id)];
    if (ours !== undefined && other !== undefined)
      return value({ sent, stored, mine: ours, theirs: other }, ['steps', id]) as unknown as Activity;
    const [keeps, was, kept]: readonly [Side, Activity | undefined, Activity | undefined] =
      ours === undefined ? ['theirs', stored, other] : ['mine', sent, ours];
    if (was === undefined || kept === undefined) return kept;
    if (same(still(was), still(kept)) && !wired[keeps].has(id)) return undefined;
    const side = ask(['steps', id], ours, other);
    settled.set(id, side);
    return side === keeps ? kept : undefined;
  };

  const ids = inOrder(
    seen === undefined ? [] : activitiesOf(seen.sent).map((each) => each.id),
    activitiesOf(mine).map((each) => each.id),
    activitiesOf(theirs).map((each) => each.id),
  );
  const activities = ids.flatMap((id) => step(id) ?? []);
  const connections = mergedLines(seen, mine, theirs, new Set(activities.map((each) => each.id)), settled, ask);
  const top = [...new Set([...Object.keys(mine), ...Object.keys(theirs)])]
    .filter((name) => !ofTheVersion.has(name))
    .flatMap((name): readonly (readonly [string, Json])[] => {
      const found = value(
        { sent: seen?.sent[name], stored: seen?.stored[name], mine: mine[name], theirs: theirs[name] },
        [name],
      );
      return found === undefined ? [] : [[name, found]];
    });
  const root = properties(
    { sent: bare(seen?.sent), stored: bare(seen?.stored), mine: bare(mine), theirs: bare(theirs) },
    ['root'],
  );
  const version = Object.fromEntries(
    [...ofTheVersion]
      .filter((name) => name !== 'root' && theirs[name] !== undefined)
      .map((name) => [name, theirs[name]]),
  );
  const whole = {
    ...version,
    ...Object.fromEntries(top),
    root: { ...root, activities, connections },
  } as unknown as Workflow;
  return { workflow: resultsFollow(() => whole)(theirs), questions, renamed };
}

/** A step without the place where it stands: whoever only moved it has not worked on it. */
const still = (step: Activity): Json =>
  withValueAt(withValueAt(step as JsonObject, ['metadata', 'designer'], undefined), ['nodeId'], undefined);
const bare = (workflow: Workflow | undefined): JsonObject => {
  const { activities: _, connections: __, ...others } = workflow?.root ?? {};
  return others;
};

/** Two new steps that happen to have one id (both drew a “Thực hiện”) are two: ours gets another. */
function doubled(seen: Seen, mine: Workflow, theirs: Workflow): ReadonlyMap<string, string> {
  const taken = new Set([...activitiesOf(mine), ...activitiesOf(theirs)].map((each) => each.id));
  const renamed = new Map<string, string>();
  for (const step of activitiesOf(mine)) {
    const other = activityOf(theirs, step.id);
    if (
      other === undefined ||
      activityOf(seen.sent, step.id) !== undefined ||
      activityOf(seen.stored, step.id) !== undefined ||
      same(step, other)
    )
      continue;
    const id = free(step.id, taken);
    taken.add(id);
    renamed.set(step.id, id);
  }
  return renamed;
}

/** Steps to or from which somebody has drawn a line since. */
function newlyWired(was: Workflow | undefined, is: Workflow): ReadonlySet<string> {
  const key = (line: ReturnType<typeof connectionsOf>[number]): string =>
    `${line.source.activity}:${line.source.port ?? ''}>${line.target.activity}`;
  const known = new Set(was === undefined ? [] : connectionsOf(was).map(key));
  return new Set(
    connectionsOf(is)
      .filter((line) => !known.has(key(line)))
      .flatMap((line) => [line.source.activity, line.target.activity]),
  );
}

/** Comments are only ever added and removed: everybody's stay. */
function comments({ stored, mine, theirs }: Four): readonly Json[] {
  const has = (list: Json | undefined, one: Json): boolean => objectsOf(list).some((each) => same(each, one));
  return [
    ...objectsOf(mine).filter((one) => has(theirs, one) || !has(stored, one)),
    ...objectsOf(theirs).filter((one) => !has(mine, one) && !has(stored, one)),
  ];
}

/** An item of a list is known by its id or code; a list in which one is missing or doubled is one thing. */
const keyOf = (item: Json): string =>
  isObject(item) ? stringOf(item['id']) || stringOf(item['code']) || stringOf(item['label']) : '';
const isItem = (item: JsonObject): boolean => keyOf(item) !== '';
function keysOf(list: Json | undefined): readonly string[] | undefined {
  if (list === undefined) return [];
  if (!isList(list)) return undefined;
  const keys = list.map(keyOf);
  return keys.some((key) => key === '') || new Set(keys).size < keys.length ? undefined : keys;
}
const itemOf = (list: Json | undefined, key: string): Json | undefined =>
  isList(list) ? list.find((item) => keyOf(item) === key) : undefined;

/** Everything that either has, in the order of whoever changed the order; what only the other has stands behind what it stood behind there. */
function inOrder(was: readonly string[], mine: readonly string[], theirs: readonly string[]): readonly string[] {
  const untouched = same(
    mine.filter((id) => was.includes(id)),
    was.filter((id) => mine.includes(id)),
  );
  const [lead, other] = untouched ? [theirs, mine] : [mine, theirs];
  const all = [...lead];
  other.forEach((id, index) => {
    if (all.includes(id)) return;
    const before = other[index - 1];
    all.splice(before === undefined ? 0 : all.indexOf(before) + 1, 0, id);
  });
  return all;
}
