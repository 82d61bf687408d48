import { useMemo } from 'react';
import type { Surroundings } from '../api/vocabulary';
import type { Json } from '../model/json';
import { same } from '../model/json';
import type { Workflow } from '../model/workflow';
import { activitiesOf, connectionsOf, labelOf } from '../model/workflow';
import { t, words } from '../words/say';
import { Drawing } from './Drawing';
import type { Mark } from './svg';

interface Side {
  readonly title: string;
  readonly workflow: Workflow;
}

/** Two versions side by side, scrolled to their first difference. */
export function TwoDrawings({
  before,
  after,
  surroundings,
}: {
  readonly before: Side;
  readonly after: Side;
  readonly surroundings: Surroundings;
}) {
  const marks = useMemo(() => marksOf(before.workflow, after.workflow), [before.workflow, after.workflow]);
  const drawn = ({ title, workflow }: Side, own: ReadonlyMap<string, Mark>) => (
    <div>
      <h3>{title}</h3>
      <Drawing workflow={workflow} surroundings={surroundings} marks={own} label={title} show={marks.first} />
    </div>
  );
  return (
    <div className="two-drawings">
      {drawn(before, marks.before)}
      {drawn(after, marks.after)}
    </div>
  );
}

/** Steps that were added, taken away or changed, for both drawings. */
function marksOf(
  before: Workflow,
  after: Workflow,
): {
  readonly before: ReadonlyMap<string, Mark>;
  readonly after: ReadonlyMap<string, Mark>;
  readonly first: string | undefined;
} {
  const [old, now] = [
    new Map(activitiesOf(before).map((each) => [each.id, each])),
    new Map(activitiesOf(after).map((each) => [each.id, each])),
  ];
  // nodeId is stamped when a drawing is saved and says nothing of its content
  const content = ({
    metadata: _,
    nodeId: __,
    ...others
  }: {
    readonly metadata?: unknown;
    readonly nodeId?: unknown;
  }) => others as Json;
  const changed = [...now.values()]
    .filter((each) => {
      const was = old.get(each.id);
      return was !== undefined && (!same(content(was), content(each)) || words(labelOf(was)) !== words(labelOf(each)));
    })
    .map((each) => each.id);
  const mark =
    (tone: Mark['tone'], note: string) =>
    (id: string): [string, Mark] => [id, { tone, note }];
  const gone = [...old.keys()].filter((id) => !now.has(id));
  const added = [...now.keys()].filter((id) => !old.has(id));
  // both drawings have the step before an added or removed one
  const isInBoth = (id: string): boolean => old.has(id) && now.has(id);
  const leadingThere = [...connectionsOf(before), ...connectionsOf(after)].find(
    (line) => isInBoth(line.source.activity) && !isInBoth(line.target.activity),
  )?.source.activity;
  const both = changed.map(mark('changed', t('đổi', 'changed')));
  return {
    before: new Map([...both, ...gone.map(mark('gone', t('bỏ', 'removed')))]),
    after: new Map([...both, ...added.map(mark('added', t('thêm', 'new')))]),
    first: changed[0] ?? leadingThere ?? added[0] ?? gone[0],
  };
}
