import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { post } from '../api/http';
import type { Simulation, Scenario, WorkItem } from '../api/simulator';
import { connect } from '../model/edits';
import type { Kinds } from '../model/kinds';
import type { Workflow } from '../model/workflow';
import { activitiesOf, DefaultPort, procedureOf, withProcedure } from '../model/workflow';
import { Form } from '../scenarios/Form';
import { routesFrom, runTo } from '../scenarios/route';
import { newScenario, withStep } from '../scenarios/scenario';
import { formatDate, t } from '../words/locale';
import { RemoveButton } from './buttons';
import { useInspector } from './context';

const PauseInTyping = 300;
export const officialPage = t('Trang của người xử lý', 'Assignee’s view');

/**
 * Opens a sample case right at the step, so that the steps before it need not work yet.
 * If the step depends on their answers, the case goes through them with example values.
 */
async function sampleOf(step: string, workflow: Workflow, kinds: Kinds, today: string): Promise<WorkItem | undefined> {
  const address = `/api/procedures/${encodeURIComponent(workflow.definitionId)}/simulate`;
  const run = async (definition: Workflow, scenario: Scenario) =>
    (await post<Simulation>(address, { definition, scenario })).workItems.find((work) => work.step === step);
  const first = activitiesOf(workflow).find(({ type }) => type === 'Elsa.Start')?.id ?? '';
  const start = { who: [{ role: 'cell-secretary', of: 'cell' }] };
  const draft = withProcedure(workflow, { ...procedureOf(workflow), start });
  const direct = await run(connect(first, DefaultPort, step)(draft), newScenario(today));
  const outcomes = routesFrom([first], draft, kinds).get(step) ?? {};
  return direct ?? run(draft, withStep(newScenario(today), runTo(step, outcomes)));
}

/** The step's task in a sample case. A string is a message: the preview is loading or not available. */
function useWorkItem(): WorkItem | string {
  const { workflow, step = '', kinds, vocabulary } = useInspector();
  const [item, setItem] = useState<WorkItem | string>(t('Đang tải…', 'Loading…'));
  useEffect(() => {
    let isOutdated = false;
    const show = (opened?: WorkItem): void => {
      if (!isOutdated)
        setItem(
          opened ??
            t(
              'Chưa xem trước được bước này. Hãy chạy thử quy trình.',
              'This step has no preview yet. Simulate the procedure to see it.',
            ),
        );
    };
    const timer = setTimeout(() => {
      sampleOf(step, workflow, kinds, vocabulary.today).then(show, () => show());
    }, PauseInTyping);
    return () => {
      isOutdated = true;
      clearTimeout(timer);
    };
  }, [workflow, step, kinds, vocabulary]);
  return item;
}

/** Shows beside the inspector what the step will ask of its official. It follows every edit. */
export function OfficialPage({ close }: { readonly close: () => void }) {
  useEffect(() => {
    document.querySelector('.react-flow__node.selected')?.scrollIntoView({ block: 'nearest' });
  }, []);
  const item = useWorkItem();
  return createPortal(
    <aside className="official-page" aria-label={officialPage} tabIndex={0}>
      <div className="inspector-top">
        {officialPage}
        <RemoveButton label={t('Đóng bản xem trước', 'Close the preview')} remove={close} />
      </div>
      {typeof item === 'string' ? (
        <p>{item}</p>
      ) : (
        <article inert>
          <h2>{item.name}</h2>
          <p className="soft">
            {item.assignees[0]?.post}
            {item.deadline && ` · ${t('hạn', 'due')} ${formatDate(item.deadline.due)}`}
          </p>
          <p>
            {item.instructions} {item.vote?.words}
          </p>
          <Form fields={item.form.fields} values={{}} errors={{}} change={() => undefined} />
          <p className="acts">
            {item.outcomes.map((outcome) => (
              <span key={outcome.id} className="button">
                {outcome.label}
              </span>
            ))}
          </p>
        </article>
      )}
    </aside>,
    document.body,
  );
}
