import type { OnConnectEnd } from '@xyflow/react';
import { ReactFlow } from '@xyflow/react';
import type { DragEvent, MouseEvent } from 'react';
import { useCallback, useEffect, useMemo, useState } from 'react';
import { createPortal } from 'react-dom';
import { conditionCaption, deadlineCaption, detailCaption, timeCaption } from '../diagram/captions';
import type { Chip } from '../diagram/chips';
import { diagramOf } from '../diagram/diagram';
import { pathTreeOf } from '../diagram/paths';
import { useFolding } from '../diagram/useFolding';
import { useSession, useSessionState, useCatalogue, useWorkflow } from '../session/context';
import { blurInspector } from '../session/panes';
import type { ProblemIndex } from '../session/problems';
import { errorToFillIn } from '../session/problems';
import { DefaultPort } from '../model/workflow';
import { t, localise } from '../words/locale';
import type { EditorActions } from './actions';
import { ActionsContext } from './actions';
import { Bands } from './Bands';
import './canvas.css';
import type { Shown } from './DiagramTools';
import { DiagramTools, ReadingZoom } from './DiagramTools';
import { KindMime } from './dropping';
import { elementMaker } from './elements';
import { KeyboardFocus } from './KeyboardFocus';
import type { LineType } from './Line';
import { Line } from './Line';
import type { StepNodeType } from './StepNode';
import { StepNode } from './StepNode';

/** The layout places the cards, the browser scrolls, and the session holds the selection. React Flow draws and connects. */
const flowSettings = {
  nodeTypes: { step: StepNode },
  edgeTypes: { line: Line },
  nodesDraggable: false,
  nodesFocusable: false,
  edgesFocusable: false,
  elementsSelectable: false,
  panOnDrag: false,
  autoPanOnConnect: false,
  zoomOnScroll: false,
  zoomOnPinch: false,
  zoomOnDoubleClick: false,
  preventScrolling: false,
  connectOnClick: false,
  connectionDragThreshold: 6,
  deleteKeyCode: null,
  selectionKeyCode: null,
  multiSelectionKeyCode: null,
  panActivationKeyCode: null,
  zoomActivationKeyCode: null,
  disableKeyboardA11y: true,
  proOptions: { hideAttribution: true },
};

interface CanvasProps {
  readonly problemIndex: ProblemIndex;
  readonly width: number;
  readonly hasInspector: boolean;
  readonly renaming: string | undefined;
  /** The element in which the legend and the switches are rendered. */
  readonly footer: HTMLElement | null;
  readonly editor: EditorActions;
}

/** The diagram of the draft, to be edited. */
export function Canvas({ problemIndex, width, hasInspector, renaming, footer, editor }: CanvasProps) {
  const session = useSession();
  const catalogue = useCatalogue();
  const workflow = useWorkflow();
  const selection = useSessionState((state) => state.selection);
  const line = useSessionState((state) => state.line);
  const isLocked = useSessionState((state) => state.lockedBy) !== undefined;
  const [shown, show] = useState<Shown>({ kind: 'deadlines' });
  const [zoom, setZoom] = useState(ReadingZoom);
  const viewport = useMemo(() => ({ x: 0, y: 0, zoom }), [zoom]);
  const [hovered, highlight] = useState<readonly string[]>([]);
  const [revealed, reveal] = useState<readonly string[]>([]);

  const tree = useMemo(() => pathTreeOf(workflow, catalogue.kinds), [workflow, catalogue]);
  const folding = useFolding(tree, [...selection, ...revealed]);
  const { isUnfolded, set: unfold } = folding;
  const diagram = useMemo(() => {
    const draftCaption = shown.kind === 'details' ? detailCaption(workflow, catalogue) : deadlineCaption(catalogue);
    const caption = shown.kind === 'times' ? timeCaption(shown.totals) : draftCaption;
    const problemsOf = (step: string): readonly Chip[] => {
      const error = errorToFillIn(problemIndex, step);
      return error === undefined ? [] : [{ kind: 'problem', text: localise(error.text), field: error.path ?? 'name' }];
    };
    return diagramOf(tree, {
      width: width / zoom,
      isSpacious: zoom >= ReadingZoom,
      isUnfolded,
      caption,
      condition: conditionCaption(workflow, catalogue),
      problemsOf,
    });
  }, [tree, width, zoom, isUnfolded, shown, problemIndex, workflow, catalogue]);
  const elementsOf = useMemo(() => elementMaker(catalogue), [catalogue]);
  const { nodes, edges } = useMemo(
    () =>
      elementsOf(diagram, tree, problemIndex, {
        steps: selection,
        line,
        highlighted: [...hovered, ...revealed],
        renaming,
      }),
    [elementsOf, diagram, tree, problemIndex, selection, line, hovered, revealed, renaming],
  );
  const actions = useMemo(() => ({ ...editor, unfold, highlight, reveal }), [editor, unfold]);

  // the card that is being edited stays in sight when the diagram changes around it
  const selectedCard = diagram.cards.find((card) => card.id === selection[0]);
  const selectedPlace = selectedCard && `${selectedCard.x} ${selectedCard.y}`;
  useEffect(
    () => scrollToCard(selection.length === 1 ? selection[0] : undefined),
    [selection, hasInspector, zoom, selectedPlace],
  );
  useEffect(() => scrollToCard(revealed[0]), [revealed]);

  const endConnecting: OnConnectEnd = useCallback(
    (event, { fromNode, fromHandle }) => {
      const pointer = 'changedTouches' in event ? event.changedTouches[0] : event;
      if (fromNode === null || pointer === undefined) return;
      const from = { step: fromNode.id, port: fromHandle.id ?? DefaultPort };
      const under = document.elementsFromPoint(pointer.clientX, pointer.clientY);
      const target = under.find((element) => element.matches('.card'))?.parentElement?.dataset['id'];
      if (target !== undefined) editor.connect(from, target);
      else if (under.some((element) => element.matches('.canvas'))) editor.askForStep(from);
    },
    [editor],
  );
  const selectLine = useCallback((_: MouseEvent, { id }: LineType) => session.selectLine(id), [session]);
  const openLineMenu = useCallback(
    (event: MouseEvent, { id }: LineType) => {
      event.preventDefault();
      session.selectLine(id);
      editor.openMenu({ x: event.clientX, y: event.clientY });
    },
    [session, editor],
  );
  const deselect = (): void => {
    session.select([]);
    reveal([]);
    editor.showInspector(false);
  };
  const allowDrop = (event: DragEvent): void => {
    if (event.dataTransfer.types.includes(KindMime)) event.preventDefault();
  };

  return (
    <ActionsContext value={actions}>
      <div className="canvas-frame" data-locked={isLocked} onPointerDownCapture={blurInspector}>
        <div
          className="canvas"
          onDragOver={allowDrop}
          onDrop={(event) => editor.addStep(event.dataTransfer.getData(KindMime), undefined)}
        >
          <KeyboardFocus cards={diagram.cards} folding={folding} />
          <div className="canvas-sheet" style={{ width: diagram.width * zoom, height: diagram.height * zoom }}>
            <div className="canvas-bands" style={{ zoom }}>
              <Bands bands={diagram.bands} />
            </div>
            <ReactFlow<StepNodeType, LineType>
              {...flowSettings}
              viewport={viewport}
              nodes={nodes}
              edges={edges}
              onConnectEnd={endConnecting}
              onEdgeClick={selectLine}
              onEdgeContextMenu={openLineMenu}
              onPaneClick={deselect}
              aria-label={t('Sơ đồ', 'Diagram')}
            >
              <svg className="defs" aria-hidden>
                <marker id="arrow" refX="7" refY="3.5" markerWidth="7" markerHeight="7" markerUnits="userSpaceOnUse">
                  <path d="M0,0L7,3.5L0,7z" />
                </marker>
              </svg>
            </ReactFlow>
          </div>
        </div>
      </div>
      {footer !== null &&
        createPortal(
          <DiagramTools
            procedure={workflow.definitionId}
            diagram={diagram}
            folding={folding}
            shown={shown}
            show={show}
            zoom={zoom}
            setZoom={setZoom}
          />,
          footer,
        )}
    </ActionsContext>
  );
}

/**
 * Waits for a frame, because React Flow draws a new card one render later. Returns a function that cancels the scroll.
 */
function scrollToCard(step = ''): () => void {
  const request = requestAnimationFrame(() => {
    const card = document.querySelector(`.react-flow__node[data-id="${CSS.escape(step)}"]`);
    card?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  });
  return () => cancelAnimationFrame(request);
}
