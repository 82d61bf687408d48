import { Fragment } from 'react';
import type { Problem } from '../api/designer';
import { Icon } from '../icons/Icon';
import { ProblemFix } from '../inspector/ProblemFix';
import { pathOf } from '../model/json';
import { plural } from '../model/text';
import { formatCount, formatNumber, localise, t } from '../words/locale';
import { stepName } from '../session/editActions';
import { useSession, useWorkflow } from '../session/context';
import { showEnglish, useEnglish } from '../session/english';
import type { ProblemIndex } from '../session/problems';
import { byCheck } from '../session/problems';

const MaxPerCheck = 3;

/** Lists the problems. Each one links to its step and field. */
export function ProblemList({
  problemIndex,
  show,
}: {
  readonly problemIndex: ProblemIndex;
  readonly show: () => void;
}) {
  const session = useSession();
  const workflow = useWorkflow();
  const open = (problem: Problem) => {
    show();
    session.select(problem.node === null ? [] : [problem.node], pathOf(problem.path ?? 'name'));
  };
  const row = (problem: Problem, index: number) => (
    <li key={index}>
      <button type="button" className={problem.severity} onClick={() => open(problem)}>
        <span className={`tag ${problem.severity === 'error' ? 'late' : 'soon'}`}>
          {problem.severity === 'error' ? t('Phải sửa', 'Error') : t('Nên xem', 'Warning')}
        </span>
        <span className="problem-step">
          {problem.node === null ? t('Quy trình', 'Procedure') : stepName(workflow, problem.node)}
        </span>
        <span className="problem-text">{localise(problem.text)}</span>
      </button>
      <ProblemFix key={problem.node} problem={problem} />
    </li>
  );
  const folded = (summary: string, problems: readonly Problem[]) =>
    problems.length > 0 && (
      <li>
        <details>
          <summary>{summary}</summary>
          <ul>{problems.map(row)}</ul>
        </details>
      </li>
    );
  const group = ([check, problems]: readonly [string, readonly Problem[]]) => {
    const shown = problems.length > MaxPerCheck ? 1 : problems.length;
    const others = problems.slice(shown);
    return (
      <Fragment key={check}>
        {problems.slice(0, shown).map(row)}
        {folded(t(`và ${others.length} chỗ tương tự`, `and ${others.length} similar`), others)}
      </Fragment>
    );
  };
  return (
    <>
      {problemIndex.all.length === 0 && (
        <p className="problems-none">
          <Icon name="circleCheck" />
          {t('Không có điểm nào cần xem.', 'No problems found.')}
        </p>
      )}
      <ul className="problems-list">{[...byCheck(problemIndex.all)].map(group)}</ul>
      {problemIndex.untranslated > 0 && <Untranslated count={problemIndex.untranslated} />}
    </>
  );
}

/** Shows in one line how many texts have no English. A button lists them for a translator. */
function Untranslated({ count }: { readonly count: number }) {
  const english = useEnglish();
  return (
    <p className="untranslated">
      <span>
        {t(
          `Chưa có tiếng Anh: ${formatNumber(count)} chỗ. Người xem bản tiếng Anh thấy chữ tiếng Việt ở đó.`,
          `${plural(count, 'text has', 'texts have')} no English translation. The Vietnamese is shown instead.`,
        )}
      </span>
      <button type="button" className="pick small" aria-pressed={english} onClick={() => showEnglish(!english)}>
        {english ? t('Thôi liệt kê', 'Hide list') : t('Liệt kê từng chỗ', 'Show list')}
      </button>
    </p>
  );
}

export const problemCount = (problemIndex: ProblemIndex): string =>
  problemIndex.all.length === 0
    ? t('Không có lỗi', 'No errors')
    : [
        problemIndex.errors > 0 ? formatCount(problemIndex.errors, 'phải sửa', 'error') : '',
        problemIndex.warnings > 0 ? formatCount(problemIndex.warnings, 'nên xem', 'warning') : '',
      ]
        .filter(Boolean)
        .join(', ');
