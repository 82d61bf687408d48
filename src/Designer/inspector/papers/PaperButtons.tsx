import { useState } from 'react';
import type { PaperPlace, Problem } from '../../api/designer';
import { useSession } from '../../session/context';
import type { ProblemIndex } from '../../session/problems';
import { Icon } from '../../icons/Icon';
import type { Edits } from '../context';
import { useInspector } from '../context';
import type { JsonObject, Path } from '../../model/json';
import { isObject, objectOf, objectsOf, stringsOf, valueAt, withValueAt, formatPath } from '../../model/json';
import { textOf } from '../../model/text';
import type { Workflow } from '../../model/workflow';
import { activitiesOf, activityOf, procedureOf } from '../../model/workflow';
import { t, localise } from '../../words/locale';
import { PaperDialog } from './PaperDialog';

/** The papers that a step issues or prints. Without a step, all printed papers, since interrupts have some too. */
function placesOf(workflow: Workflow, step: string | undefined): readonly PaperPlace[] {
  const printed = objectsOf(procedureOf(workflow)['papers']).flatMap((paper, index) =>
    step === undefined || stringsOf(paper['of']).includes(step) ? { index } : [],
  );
  return step !== undefined && isObject(activityOf(workflow, step)?.['document']) ? [{ step }, ...printed] : printed;
}

const pathOf = (workflow: Workflow, place: PaperPlace): Path =>
  'step' in place
    ? ['root', 'activities', activitiesOf(workflow).findIndex((step) => step.id === place.step), 'document']
    : ['customProperties', 'procedure', 'papers', place.index];

/** A button for each paper of the selected step. It opens the paper's text beside a preview. */
export function PaperButtons({ problemIndex }: { readonly problemIndex: ProblemIndex }) {
  const session = useSession();
  const { workflow, step } = useInspector();
  const [opened, setOpened] = useState<PaperPlace>();

  const editsOf = (place: PaperPlace): Edits<JsonObject> => ({
    value: objectOf(valueAt(workflow, pathOf(workflow, place))),
    path: 'step' in place ? 'document' : `papers[${place.index}]`,
    change: (paper, undoGroup) =>
      session.edit(
        (before) => withValueAt(before, pathOf(before, place), paper),
        '',
        undoGroup && `${formatPath(pathOf(workflow, place))}.${undoGroup}`,
      ),
  });
  const problemsOf = (place: PaperPlace): readonly Problem[] => {
    const { path } = editsOf(place);
    const problems = problemIndex.byStep.get('step' in place ? place.step : null) ?? [];
    return problems.filter((problem) => problem.path === `${path}.html` || problem.path === `${path}.template`);
  };

  return (
    <>
      {placesOf(workflow, step).map((place) => {
        const { path, value } = editsOf(place);
        return (
          <button
            key={path}
            type="button"
            className="button small paper-button"
            data-path={`${path}.html`}
            onClick={() => setOpened(place)}
          >
            <Icon name={problemsOf(place).length > 0 ? 'triangleAlert' : 'fileBadge'} size={16} />
            {t('Xem, sửa lời văn', 'Preview and edit')}: {localise(textOf(value))}
          </button>
        );
      })}
      {opened !== undefined && (
        <PaperDialog
          paper={editsOf(opened)}
          place={opened}
          problems={problemsOf(opened)}
          close={() => setOpened(undefined)}
        />
      )}
    </>
  );
}
