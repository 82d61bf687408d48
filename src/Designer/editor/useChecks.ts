import { useEffect, useMemo, useState } from 'react';
import type { Problem } from '../api/designer';
import { serverChecks } from '../api/designer';
import { isLocal, problemsOf } from '../checks/all';
import { useCatalogue, useWorkflow } from './context';
import { useEnglish } from './english';
import type { ProblemIndex } from './problems';
import { indexProblems } from './problems';
import { whenPointerUp } from './whenPointerUp';

/** Runs the local checks when typing or dragging pauses, and asks the host for the rest. The host's problems stay until its next answer. */
export function useChecks(): { readonly problemIndex: ProblemIndex; readonly isChecked: boolean } {
  const workflow = useWorkflow();
  const { kinds } = useCatalogue();
  const [answer, setAnswer] = useState<{ readonly workflow: unknown; readonly problems: readonly Problem[] }>({
    workflow: undefined,
    problems: [],
  });
  useEffect(() => {
    let isCancelled = false;
    const timer = setTimeout(() => {
      serverChecks(workflow).then(
        (problems) =>
          whenPointerUp(() => {
            if (!isCancelled) setAnswer({ workflow, problems });
          }),
        () => undefined,
      );
    }, 300);
    return () => {
      isCancelled = true;
      clearTimeout(timer);
    };
  }, [workflow]);
  const [settled, setSettled] = useState(workflow);
  useEffect(() => {
    let isCancelled = false;
    const timer = setTimeout(
      () =>
        whenPointerUp(() => {
          if (!isCancelled) setSettled(workflow);
        }),
      120,
    );
    return () => {
      isCancelled = true;
      clearTimeout(timer);
    };
  }, [workflow]);
  const local = useMemo(() => problemsOf(settled, kinds), [settled, kinds]);
  const english = useEnglish();
  const problemIndex = useMemo(() => {
    const fromHost = answer.problems.filter((problem) => !isLocal(problem.check));
    return indexProblems([...local, ...fromHost], english);
  }, [local, answer.problems, english]);
  return { problemIndex, isChecked: answer.workflow !== undefined };
}
