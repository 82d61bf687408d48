import { useEffect, useMemo, useState } from 'react';
import { openVersion } from '../api/definitions';
import type { Problem } from '../api/designer';
import { serverChecks, versions } from '../api/designer';
import { isLocal, problemsOf } from '../checks/all';
import { useSurroundings, useWorkflow } from './context';
import { useEnglish } from './english';
import type { Found } from './problems';
import { foundOf } from './problems';
import { whenStill } from './still';

/** Runs the local checks when typing or dragging pauses, and asks the host for the rest. The host's problems stay until its next answer. */
export function useChecks(id: string): { readonly found: Found; readonly known: boolean } {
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
  const inUse = useProblemsInUse(id);
  const found = useMemo(() => {
    const fromHost = inUse === undefined ? [] : answer.problems.filter((problem) => !isLocal(problem.check));
    return foundOf([...local, ...fromHost], english, inUse);
  }, [local, answer.problems, english, inUse]);
  return { found, known: answer.of !== undefined && inUse !== undefined };
}

/** The problems of the version in use; undefined until the host has answered. */
function useProblemsInUse(id: string): readonly Problem[] | undefined {
  const [problems, setProblems] = useState<readonly Problem[]>();
  useEffect(() => {
    const load = async (): Promise<readonly Problem[]> => {
      const published = (await versions(id)).find((version) => version.state === 'published');
      return published === undefined ? [] : serverChecks(await openVersion(published.id));
    };
    // without an answer, every warning is shown as new
    load().then(setProblems, () => setProblems([]));
  }, [id]);
  return problems;
}
