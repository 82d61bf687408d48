import { storedChecksumOf } from './arranged';
import { renameStep, resultsFollow } from './edits';
import type { Json, JsonObject } from './json';
import { isList, isObject, objectOf, objectsOf, deepEqual, stringOf, withValueAt } from './json';
import type { MergeBase, Side } from './mergeLines';
import { mergedLines } from './mergeLines';
import { uniqueId } from './text';
import type { Activity, Workflow } from './workflow';
import { activitiesOf, activityOf, connectionsOf } from './workflow';

/** A place that both people have changed in different ways. `undefined` means that this side has removed it. */
export interface Conflict {
  readonly key: string;
  /** From the procedure down: `['name']`, `['steps', 'review', 'fields', 'day', 'vi']`, `['connections', 'review', 'done']`. */
  readonly path: readonly string[];
  readonly mine: Json | undefined;
  readonly theirs: Json | undefined;
}

interface Merged {
  readonly workflow: Workflow;
  readonly conflicts: readonly Conflict[];
  /** Our new steps that had to change their id: the old id, and the new one. */
  readonly renamed: ReadonlyMap<string, string>;
}

/** One value in the four workflows: the base on each side, and the current value on each side. */
interface Versions {
  readonly sent: Json | undefined;
  readonly stored: Json | undefined;
  readonly mine: Json | undefined;
  readonly theirs: Json | undefined;
}

/** These objects are merged property by property. Any other object, such as a condition, a term or an assignee, is taken whole. */
const mergedByProperty = new Set([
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
const resolvesSilently = ([where, , property, inside]: readonly string[]): boolean =>
  where === 'root' ||
  (where === 'steps' &&
    (property === 'nodeId' || (property === 'metadata' && (inside === 'designer' || inside === 'original'))));
const versionProperties = new Set([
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
 * Merges two drafts. A change that only one side has made is taken. If both sides changed the same thing, `resolve`
 * decides, and ours wins by default. Without a common base, every difference is a conflict.
 */
export function mergeDrafts(
  base: MergeBase | undefined,
  localDraft: Workflow,
  theirs: Workflow,
  resolve: (conflict: Conflict) => Side = () => 'mine',
): Merged {
  const renamed = base === undefined ? new Map<string, string>() : renameDuplicates(base, localDraft, theirs);
  const mine = [...renamed].reduce((workflow, [from, to]) => renameStep(from, to)(workflow), localDraft);
  const conflicts: Conflict[] = [];
  // positions that a person chose have priority over those of the automatic layout
  const layoutSide: Side =
    storedChecksumOf(mine) !== undefined && storedChecksumOf(theirs) === undefined ? 'theirs' : 'mine';
  const resolveConflict = (path: readonly string[], ours: Json | undefined, other: Json | undefined): Side => {
    if (resolvesSilently(path)) return layoutSide;
    const conflict: Conflict = { key: path.join(' / '), path, mine: ours, theirs: other };
    conflicts.push(conflict);
    return resolve(conflict);
  };

  const mergeValue = (versions: Versions, path: readonly string[]): Json | undefined => {
    if (deepEqual(versions.stored, versions.theirs)) return versions.mine;
    if (deepEqual(versions.sent, versions.mine) || deepEqual(versions.mine, versions.theirs)) return versions.theirs;
    const inside = path.at(-1) ?? '';
    if (inside === 'comments' && path[2] === 'metadata') return mergeComments(versions);
    if (isObject(versions.mine) && isObject(versions.theirs) && (mergedByProperty.has(inside) || isItem(versions.mine)))
      return mergeProperties(versions, path);
    const keys = [versions.sent, versions.stored, versions.mine, versions.theirs].map(keysOf);
    if (isList(versions.mine) && isList(versions.theirs) && keys.every((sideKeys) => sideKeys !== undefined))
      return mergeItems(versions, keys, path);
    return resolveConflict(path, versions.mine, versions.theirs) === 'mine' ? versions.mine : versions.theirs;
  };

  const mergeProperties = (versions: Versions, path: readonly string[]): JsonObject => {
    const [sent, stored, ours, other] = [
      objectOf(versions.sent),
      objectOf(versions.stored),
      objectOf(versions.mine),
      objectOf(versions.theirs),
    ];
    return Object.fromEntries(
      [...new Set([...Object.keys(ours), ...Object.keys(other)])].flatMap((name) => {
        const found = mergeValue({ sent: sent[name], stored: stored[name], mine: ours[name], theirs: other[name] }, [
          ...path,
          name,
        ]);
        return found === undefined ? [] : [[name, found]];
      }),
    );
  };

  const mergeItems = (
    versions: Versions,
    [sent = [], , ours = [], other = []]: readonly (readonly string[])[],
    path: readonly string[],
  ): readonly Json[] =>
    inOrder(sent, ours, other).flatMap((key) => {
      const found = mergeValue(
        {
          sent: itemOf(versions.sent, key),
          stored: itemOf(versions.stored, key),
          mine: itemOf(versions.mine, key),
          theirs: itemOf(versions.theirs, key),
        },
        [...path, key],
      );
      return found === undefined ? [] : [found];
    });

  // steps: ask if one side has removed a step that the other has changed
  const settled = new Map<string, Side>();
  const wired = { mine: newlyWired(base?.sent, mine), theirs: newlyWired(base?.stored, theirs) };
  const step = (id: string): Activity | undefined => {
    const [sent, stored] = [
      base === undefined ? undefined : activityOf(base.sent, id),
      base === undefined ? undefined : activityOf(base.stored, id),
    ];
    const [ours, other] = [activityOf(mine, id), activityOf(theirs, id)];
    if (ours !== undefined && other !== undefined)
      return mergeValue({ sent, stored, mine: ours, theirs: other }, ['steps', id]) as unknown as Activity;
    const [survivingSide, was, survivor]: readonly [Side, Activity | undefined, Activity | undefined] =
      ours === undefined ? ['theirs', stored, other] : ['mine', sent, ours];
    if (was === undefined || survivor === undefined) return survivor;
    if (deepEqual(withoutPosition(was), withoutPosition(survivor)) && !wired[survivingSide].has(id)) return undefined;
    const side = resolveConflict(['steps', id], ours, other);
    settled.set(id, side);
    return side === survivingSide ? survivor : undefined;
  };

  const ids = inOrder(
    base === undefined ? [] : activitiesOf(base.sent).map((activity) => activity.id),
    activitiesOf(mine).map((activity) => activity.id),
    activitiesOf(theirs).map((activity) => activity.id),
  );
  const activities = ids.flatMap((id) => step(id) ?? []);
  const connections = mergedLines(
    base,
    mine,
    theirs,
    new Set(activities.map((activity) => activity.id)),
    settled,
    resolveConflict,
  );
  const top = [...new Set([...Object.keys(mine), ...Object.keys(theirs)])]
    .filter((name) => !versionProperties.has(name))
    .flatMap((name): readonly (readonly [string, Json])[] => {
      const found = mergeValue(
        { sent: base?.sent[name], stored: base?.stored[name], mine: mine[name], theirs: theirs[name] },
        [name],
      );
      return found === undefined ? [] : [[name, found]];
    });
  const root = mergeProperties(
    {
      sent: rootProperties(base?.sent),
      stored: rootProperties(base?.stored),
      mine: rootProperties(mine),
      theirs: rootProperties(theirs),
    },
    ['root'],
  );
  const version = Object.fromEntries(
    [...versionProperties]
      .filter((name) => name !== 'root' && theirs[name] !== undefined)
      .map((name) => [name, theirs[name]]),
  );
  const whole = {
    ...version,
    ...Object.fromEntries(top),
    root: { ...root, activities, connections },
  } as unknown as Workflow;
  return { workflow: resultsFollow(() => whole)(theirs), conflicts, renamed };
}

/** A step without its position. Moving a step does not count as changing it. */
const withoutPosition = (step: Activity): Json =>
  withValueAt(withValueAt(step as JsonObject, ['metadata', 'designer'], undefined), ['nodeId'], undefined);
const rootProperties = (workflow: Workflow | undefined): JsonObject => {
  const { activities: _, connections: __, ...others } = workflow?.root ?? {};
  return others;
};

/** Both sides may add a step with the same id, such as “Thực hiện”. These are two steps, so ours gets a new id. */
function renameDuplicates(base: MergeBase, mine: Workflow, theirs: Workflow): ReadonlyMap<string, string> {
  const taken = new Set([...activitiesOf(mine), ...activitiesOf(theirs)].map((step) => step.id));
  const renamed = new Map<string, string>();
  for (const step of activitiesOf(mine)) {
    const other = activityOf(theirs, step.id);
    if (
      other === undefined ||
      activityOf(base.sent, step.id) !== undefined ||
      activityOf(base.stored, step.id) !== undefined ||
      deepEqual(step, other)
    )
      continue;
    const id = uniqueId(step.id, taken);
    taken.add(id);
    renamed.set(step.id, id);
  }
  return renamed;
}

/** The steps that have a new line to or from them. */
function newlyWired(was: Workflow | undefined, current: Workflow): ReadonlySet<string> {
  const key = (line: ReturnType<typeof connectionsOf>[number]): string =>
    `${line.source.activity}:${line.source.port ?? ''}>${line.target.activity}`;
  const oldLines = new Set(was === undefined ? [] : connectionsOf(was).map(key));
  return new Set(
    connectionsOf(current)
      .filter((line) => !oldLines.has(key(line)))
      .flatMap((line) => [line.source.activity, line.target.activity]),
  );
}

/** Comments are only added and removed, so the merge keeps those of both sides. */
function mergeComments({ stored, mine, theirs }: Versions): readonly Json[] {
  const has = (list: Json | undefined, comment: Json): boolean =>
    objectsOf(list).some((existing) => deepEqual(existing, comment));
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

/** Lists the items of both sides, in the order of the side that reordered them. An item of the other side stays after its predecessor. */
function inOrder(was: readonly string[], mine: readonly string[], theirs: readonly string[]): readonly string[] {
  const untouched = deepEqual(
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
