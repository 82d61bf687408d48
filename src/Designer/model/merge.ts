import { storedChecksumOf } from './arranged';
import { renameStep, resultsFollow } from './edits';
import type { Json, JsonObject } from './json';
import { isList, isObject, objectOf, objectsOf, same, stringOf, withValueAt } from './json';
import type { Seen, Side } from './mergeLines';
import { mergedLines } from './mergeLines';
import { free } from './text';
import type { Activity, Workflow } from './workflow';
import { activitiesOf, activityOf, connectionsOf } from './workflow';

/** A place that both people have changed in different ways. `undefined` means that this side has removed it. */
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
  /** Our new steps that had to change their id: the old id, and the new one. */
  readonly renamed: ReadonlyMap<string, string>;
}

/** One value in the four drawings: the base on each side, and the current value on each side. */
interface Four {
  readonly sent: Json | undefined;
  readonly stored: Json | undefined;
  readonly mine: Json | undefined;
  readonly theirs: Json | undefined;
}

/** These objects are merged property by property. Any other object, such as a condition, a term or a handler, is taken whole. */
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
/** The merge never asks about positions or technical properties. */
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
 * Merges two drafts. A change that only one side has made is taken. If both sides changed the same thing, `answer` decides, and ours wins
 * by default. Without a common base, every difference becomes a question.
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

  // steps: ask if one side has removed a step that the other has changed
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

/** A step without its position. Moving a step does not count as changing it. */
const still = (step: Activity): Json =>
  withValueAt(withValueAt(step as JsonObject, ['metadata', 'designer'], undefined), ['nodeId'], undefined);
const bare = (workflow: Workflow | undefined): JsonObject => {
  const { activities: _, connections: __, ...others } = workflow?.root ?? {};
  return others;
};

/** Both sides may add a step with the same id, such as “Thực hiện”. These are two steps, so ours gets a new id. */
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

/** The steps that have a new line to or from them. */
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

/** Comments are only added and removed, so the merge keeps those of both sides. */
function comments({ stored, mine, theirs }: Four): readonly Json[] {
  const has = (list: Json | undefined, comment: Json): boolean => objectsOf(list).some((each) => same(each, comment));
  return [
    ...objectsOf(mine).filter((comment) => has(theirs, comment) || !has(stored, comment)),
    ...objectsOf(theirs).filter((comment) => !has(mine, comment) && !has(stored, comment)),
  ];
}

/** Identifies an item by its id or code. A list with a missing or repeated key is merged as one value. */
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

/** Lists the items of both sides, in the order of the side that reordered them. An item of the other side stays behind its predecessor. */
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
