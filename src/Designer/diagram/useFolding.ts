import { useCallback, useMemo, useState } from 'react';
import type { PathTree } from './paths';

/** A procedure with at most this many steps opens with its side paths unfolded. */
export const FewSteps = 14;

export interface Folding {
  readonly areAllUnfolded: boolean;
  readonly isUnfolded: (step: string) => boolean;
  readonly set: (step: string, isUnfolded: boolean) => void;
  readonly setAll: (isUnfolded: boolean) => void;
}

/** Which side paths are open; it is never saved. When `wanted` changes, the side paths with those steps unfold. */
export function useFolding(tree: PathTree, wanted: readonly string[]): Folding {
  const [areAllUnfolded, setAreAllUnfolded] = useState(tree.steps.size <= FewSteps);
  const [choices, setChoices] = useState<ReadonlyMap<string, boolean>>(new Map());
  const set = useCallback(
    (step: string, isUnfolded: boolean) => setChoices((before) => new Map(before).set(step, isUnfolded)),
    [],
  );

  const owners = wanted.flatMap((id) => tree.steps.get(id)?.owner ?? []);
  const request = owners.length === 0 ? '' : [...wanted, ...owners].join();
  const [served, setServed] = useState('');
  if (request !== served) {
    setServed(request);
    for (const owner of owners) set(owner, true);
  }

  return useMemo(
    () => ({
      areAllUnfolded,
      isUnfolded: (step) => choices.get(step) ?? areAllUnfolded,
      set,
      setAll: (isUnfolded) => {
        setAreAllUnfolded(isUnfolded);
        setChoices(new Map());
      },
    }),
    [areAllUnfolded, choices, set],
  );
}
