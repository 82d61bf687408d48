import { useState } from 'react';
import type { Problem } from '../api/designer';
import { useCatalogue, useSession, useSessionState } from '../session/context';
import { insertJoinBefore } from '../model/parallel';
import { t } from '../words/locale';

/** A button that fixes a problem. It appears only if one edit can fix it. */
export function ProblemFix({ problem: { check, node } }: { readonly problem: Problem }) {
  const session = useSession();
  const { kinds } = useCatalogue();
  const isLocked = useSessionState((state) => state.lockedBy !== undefined);
  const [isDone, setDone] = useState(false);
  // the problem stays in the list until the host has checked again
  if (check !== 'missing-join' || node === null || isLocked || isDone) return null;
  const insert = (): void => {
    session.edit(insertJoinBefore(node, kinds), t('Đã chèn chỗ gộp', 'Inserted a join'));
    setDone(true);
  };
  return (
    <button type="button" className="button small" onClick={insert}>
      {t('Chèn chỗ gộp', 'Insert a join')}
    </button>
  );
}
