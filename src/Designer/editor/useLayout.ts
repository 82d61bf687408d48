import { useEffect, useRef, useState } from 'react';
import { graphOf, layout } from '../positions/layout';
import { checksumOf, hasOverlap, storedChecksumOf } from '../model/arranged';
import { useSession, useSessionState, useCatalogue, useWorkflow } from '../session/context';
import { workflowOf } from '../session/session';

/** Milliseconds without an edit. */
const LayoutDelay = 200;

/**
 * Recomputes the positions in the file after each change of its graph, until somebody moves a step in another tool. A
 * workflow that was never laid out keeps its positions until an edit puts one card on another.
 */
export function useLayout(): void {
  const session = useSession();
  const catalogue = useCatalogue();
  const workflow = useWorkflow();
  const isEdited = useSessionState((state) => state.history.past.length > 0);
  const [opened] = useState(workflow);
  const laidOut = useRef<{ readonly graph: string; readonly checksum: number }>(undefined);

  useEffect(() => {
    const stored = storedChecksumOf(workflow);
    const wasMovedElsewhere = stored === storedChecksumOf(opened) && stored !== checksumOf(opened);
    const isAutomatic = stored === undefined ? hasOverlap(workflow) : !wasMovedElsewhere;
    if (!isEdited || !isAutomatic) return undefined;
    const update = async (): Promise<void> => {
      laidOut.current ??= { graph: JSON.stringify(graphOf(opened, catalogue)), checksum: checksumOf(opened) };
      const graph = graphOf(workflow, catalogue);
      const graphJson = JSON.stringify(graph);
      if (graphJson === laidOut.current.graph && checksumOf(workflow) === laidOut.current.checksum) return;
      const arranged = (await layout(graph))(workflow);
      if (workflowOf(session.state()) !== workflow) return;
      laidOut.current = { graph: graphJson, checksum: checksumOf(arranged) };
      session.amend(arranged);
    };
    // if the layout fails, for example offline, the cards stay where the edit put them
    const timer = setTimeout(() => void update().catch(console.warn), LayoutDelay);
    return () => clearTimeout(timer);
  }, [workflow, isEdited, opened, session, catalogue]);
}
