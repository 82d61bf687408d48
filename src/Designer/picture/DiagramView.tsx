import type { MouseEvent } from 'react';
import { useEffect, useMemo, useRef, useState } from 'react';
import type { Catalogue } from '../api/vocabulary';
import { deadlineCaption } from '../diagram/captions';
import { diagramOf } from '../diagram/diagram';
import { pathTreeOf } from '../diagram/paths';
import { UnfoldAll } from '../diagram/UnfoldAll';
import { useFolding } from '../diagram/useFolding';
import { useWidth } from '../diagram/useWidth';
import type { Workflow } from '../model/workflow';
import type { Mark } from './svg';
import { svgOf } from './svg';

interface DiagramViewProps {
  readonly workflow: Workflow;
  readonly catalogue: Catalogue;
  readonly marks: ReadonlyMap<string, Mark>;
  readonly label: string;
  /** The step to scroll to. */
  readonly show?: string | undefined;
}

/** A read-only diagram with marks at its steps. Side paths with a mark are unfolded. The page explains the marks in text. */
export function DiagramView({ workflow, catalogue, marks, label, show }: DiagramViewProps) {
  const frame = useRef<HTMLDivElement>(null);
  const [width, measured] = useWidth();
  const [target, setTarget] = useState<string>();
  const tree = useMemo(() => pathTreeOf(workflow, catalogue.kinds), [workflow, catalogue]);
  const folding = useFolding(tree, [...marks.keys(), show ?? '', target ?? '']);
  const { isUnfolded } = folding;
  const picture = useMemo(() => {
    const diagram = diagramOf(tree, { width, isUnfolded, caption: deadlineCaption(catalogue) });
    const shown = target === undefined ? marks : new Map(marks).set(target, { ...marks.get(target), tone: 'target' });
    return svgOf(diagram, label, shown);
  }, [tree, width, isUnfolded, catalogue, label, marks, target]);
  useEffect(() => scrollToStep(frame.current, show), [show, width]);
  useEffect(() => scrollToStep(frame.current, target), [target]);

  const pressChip = (event: MouseEvent): void => {
    const { folds, leadsTo } = (event.target as Element).closest('g')?.dataset ?? {};
    if (folds !== undefined) folding.set(folds, !isUnfolded(folds));
    setTarget(leadsTo);
  };
  return (
    <div ref={measured}>
      <div
        className="drawing"
        ref={frame}
        role="region"
        aria-label={label}
        tabIndex={0}
        onClick={pressChip}
        dangerouslySetInnerHTML={{ __html: picture }}
      />
      <UnfoldAll folding={folding} />
    </div>
  );
}

/** Scrolls the frame, and leaves the page where it is. */
function scrollToStep(frame: HTMLElement | null, step = ''): void {
  const card = frame?.querySelector(`[data-step="${CSS.escape(step)}"]`)?.getBoundingClientRect();
  if (frame === null || card === undefined) return;
  const middle = frame.getBoundingClientRect().top + frame.clientHeight / 2;
  frame.scrollBy({ top: card.top + card.height / 2 - middle });
}
