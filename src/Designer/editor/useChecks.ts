import { useEffect, useMemo, useState } from 'react';
import type { Problem } from '../api/designer';
import { serverChecks } from '../api/designer';
import { isLocal, problemsOf } from '../checks/all';
import { useSurroundings, useWorkflow } from './context';
import { useEnglish } from './english';
import type { Found } from './problems';
import { foundOf } from './problems';
import { whenStill } from './still';

/** Runs the local checks when typing or dragging pauses, and asks the host for the rest. The host's problems stay until its next answer. */
export function useChecks(): { readonly found: Found; readonly known: boolean } {
  const workflow = useWorkflow();
  const { kinds } = useSurroundings();
  const [answer, setAnswer] = useState<{ readonly of: unknown; readonly problems: readonly Problem[] }>({
    of: undefined,
    problems: [],
  });
  useEffect(() => {
    let gone = false;
    const timer = setTimeout(() => {
      serverChecks(workflow).then(
        (problems) =>
          whenStill(() => {
            if (!gone) setAnswer({ of: workflow, problems });
          }),
        () => undefined,
      );
    }, 300);
    return () => {
      gone = true;
      clearTimeout(timer);
    };
  }, [workflow]);
  const [settled, setSettled] = useState(workflow);
  useEffect(() => {
    let gone = false;
    const timer = setTimeout(
      () =>
        whenStill(() => {
          if (!gone) setSettled(workflow);
        }),
      120,
    );
    return () => {
      gone = true;
      clearTimeout(timer);
    };
  }, [workflow]);
  const local = useMemo(() => problemsOf(settled, kinds), [settled, kinds]);
  const english = useEnglish();
  const found = useMemo(() => {
    const fromHost = answer.problems.filter((problem) => !isLocal(problem.check));
    return foundOf([...local, ...fromHost], english);
  }, [local, answer.problems, english]);
  return { found, known: answer.of !== undefined };
}
