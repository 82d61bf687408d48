import { useCallback, useEffect, useState } from 'react';

/** Loads what a page shows about a procedure. `again` loads it anew, and keeps or clears the old data meanwhile. */
export function useOpened<T>(id: string, open: (id: string) => Promise<T>, meanwhile: 'keep' | 'clear') {
  const [opened, setOpened] = useState<T>();
  const [fault, setFault] = useState<unknown>();
  const [turn, setTurn] = useState(0);
  useEffect(() => {
    let gone = false;
    open(id).then(
      (next) => {
        if (!gone) setOpened(next);
      },
      (reason: unknown) => {
        if (!gone) setFault(reason);
      },
    );
    return () => {
      gone = true;
    };
  }, [id, open, turn]);
  const again = useCallback(() => {
    setFault(undefined);
    if (meanwhile === 'clear') setOpened(undefined);
    setTurn((before) => before + 1);
  }, [meanwhile]);
  return { opened, fault, again };
}
