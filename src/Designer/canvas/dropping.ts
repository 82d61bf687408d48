import type { DragEvent } from 'react';
import { useState } from 'react';
import type { Outlet } from '../model/rewiring';
import { useActions } from './actions';

/** What is dragged: a kind from the palette, or a card. */
export const KindMime = 'application/x-procedures-kind';
export const StepMime = 'application/x-procedures-step';

interface DropProps {
  readonly 'data-drop': true | undefined;
  readonly onDragOver: (event: DragEvent) => void;
  readonly onDragLeave: () => void;
  readonly onDrop: (event: DragEvent) => void;
}

/** Makes an element insert a dropped step at an outcome. */
export function useDrop(at: Outlet | undefined): DropProps {
  const { addStep, moveStep } = useActions();
  const [isOver, setIsOver] = useState(false);
  return {
    'data-drop': isOver || undefined,
    onDragOver: (event) => {
      const isStep = event.dataTransfer.types.some((type) => type === KindMime || type === StepMime);
      if (at === undefined || !isStep) return;
      event.preventDefault();
      setIsOver(true);
    },
    onDragLeave: () => setIsOver(false),
    onDrop: (event) => {
      if (at === undefined) return;
      event.preventDefault();
      event.stopPropagation();
      setIsOver(false);
      const type = event.dataTransfer.getData(KindMime);
      if (type === '') moveStep(event.dataTransfer.getData(StepMime), at);
      else addStep(type, at);
    },
  };
}
