import { useSurroundings, useWorkflow } from '../editor/context';
import type { Found } from '../editor/problems';
import { worstOf } from '../editor/problems';
import { Icon } from '../icons/Icon';
import { iconOf, isControl } from '../icons/kinds';
import { activityOf, labelOf, notesOf } from '../model/workflow';
import { deadlineWords } from '../words/describe';
import { doneBy } from '../words/sentences';
import { t, words } from '../words/say';
import type { Row, StepRow, WayRow } from './rows';
import { rowOfStep } from './rows';

/** What the outline says of a step: number, name, who does it and by when, comments and problems. */
export function StepContent({ row, found }: { readonly row: StepRow; readonly found: Found }) {
  const { kinds, vocabulary } = useSurroundings();
  const workflow = useWorkflow();
  const activity = activityOf(workflow, row.id);
  if (activity === undefined) return null;

  const kind = kinds.get(activity.type);
  const kindName = kind === undefined ? t('loại chưa biết', 'unknown kind') : words(kind.name);
  const isPlainControl = isControl(activity.type) && activity.type !== 'Elsa.FlowDecision';
  const who = isPlainControl ? '' : doneBy(activity, vocabulary, workflow, kinds);
  const deadline = deadlineWords(activity['deadline'], vocabulary);
  const details = [kindName, who, deadline].filter(Boolean).join(' · ');
  const comments = notesOf(activity).length;
  const problems = found.of.get(row.id) ?? [];
  return (
    <>
      <span className="outline-number">{row.number}</span>
      <Icon name={iconOf(kind)} size={16} />
      <span className="outline-name">
        {words(labelOf(activity))}
        <small>{details}</small>
      </span>
      {comments > 0 && (
        <span className="card-mark">
          <Icon name="messageSquare" size={14} />
          <span className="unseen">{t(`${comments} ghi chú`, `${comments} comments`)}</span>
        </span>
      )}
      {problems.length > 0 && (
        <span className={`card-mark ${worstOf(problems) === 'error' ? 'late-ink' : 'soon-ink'}`}>
          <Icon name="triangleAlert" size={14} />
          {problems.length}
          <span className="unseen"> {t('điểm cần xem', 'to look at')}</span>
        </span>
      )}
    </>
  );
}

/** What the outline says of a way: its name, and where it leads. */
export function WayContent({ row, rows }: { readonly row: WayRow; readonly rows: readonly Row[] }) {
  const workflow = useWorkflow();

  const destination = (): string => {
    if (row.to === undefined) return withoutLine(row);
    // the step stands right below
    if (row.hasChildren) return '→';
    const activity = activityOf(workflow, row.to);
    const name = activity === undefined ? row.to : words(labelOf(activity));
    return `→ ${rowOfStep(rows, row.to)?.number ?? ''}. ${name}`;
  };
  return (
    <>
      <span className="port-words">{words(row.port.label) || row.port.id}</span>
      <span className="soft">{destination()}</span>
    </>
  );
}

function withoutLine({ port }: WayRow): string {
  if (port.needsLine) return t('chưa nối đến bước nào', 'leads nowhere yet');
  return port.kind === 'overdue' ? '' : t('quay về bước trước', 'goes back');
}
