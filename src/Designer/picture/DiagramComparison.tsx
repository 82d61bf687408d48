import { useMemo } from 'react';
import type { Catalogue } from '../api/vocabulary';
import type { Json } from '../model/json';
import { deepEqual } from '../model/json';
import type { Activity, Workflow } from '../model/workflow';
import { activitiesOf, connectionsOf, labelOf } from '../model/workflow';
import { localise, t } from '../words/locale';
import { DiagramView } from './DiagramView';
import type { Mark } from './svg';

interface Side {
  readonly title: string;
  readonly workflow: Workflow;
}

/** Two versions side by side, scrolled to their first difference. */
export function DiagramComparison({
  before,
  after,
  catalogue,
}: {
  readonly before: Side;
  readonly after: Side;
  readonly catalogue: Catalogue;
}) {
  const marks = useMemo(() => marksOf(before.workflow, after.workflow), [before.workflow, after.workflow]);
  const renderSide = ({ title, workflow }: Side, sideMarks: ReadonlyMap<string, Mark>) => (
    <div>
      <h3>{title}</h3>
      <DiagramView workflow={workflow} catalogue={catalogue} marks={sideMarks} label={title} show={marks.first} />
    </div>
  );
  return (
    <div className="two-drawings">
      {renderSide(before, marks.before)}
      {renderSide(after, marks.after)}
    </div>
  );
}

/** Steps that were added, removed or changed, for both diagrams. */
function marksOf(
  before: Workflow,
  after: Workflow,
): {
  readonly before: ReadonlyMap<string, Mark>;
  readonly after: ReadonlyMap<string, Mark>;
  readonly first: string | undefined;
} {
  const [old, now] = [
    new Map(activitiesOf(before).map((step) => [step.id, step])),
    new Map(activitiesOf(after).map((step) => [step.id, step])),
  ];
  // nodeId is stamped when a workflow is saved and is not part of its content
  const content = ({ metadata: _, nodeId: __, ...others }: Activity): Json => others;
  const changed = [...now.values()]
    .filter((step) => {
      const was = old.get(step.id);
      return (
        was !== undefined &&
        (!deepEqual(content(was), content(step)) || localise(labelOf(was)) !== localise(labelOf(step)))
      );
    })
    .map((step) => step.id);
  const mark =
    (tone: Mark['tone'], note: string) =>
    (id: string): [string, Mark] => [id, { tone, note }];
  const removed = [...old.keys()].filter((id) => !now.has(id));
  const added = [...now.keys()].filter((id) => !old.has(id));
  // the step before an added or removed step is in both diagrams, so both can scroll to it
  const isInBoth = (id: string): boolean => old.has(id) && now.has(id);
  const leadingThere = [...connectionsOf(before), ...connectionsOf(after)].find(
    (line) => isInBoth(line.source.activity) && !isInBoth(line.target.activity),
  )?.source.activity;
  const both = changed.map(mark('changed', t('đổi', 'changed')));
  return {
    before: new Map([...both, ...removed.map(mark('removed', t('bỏ', 'removed')))]),
    after: new Map([...both, ...added.map(mark('added', t('thêm', 'new')))]),
    first: changed[0] ?? leadingThere ?? added[0] ?? removed[0],
  };
}
