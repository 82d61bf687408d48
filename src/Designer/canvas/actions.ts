import { createContext, useContext } from 'react';
import type { Path } from '../model/json';
import type { Outlet } from '../model/rewiring';
import type { Point } from '../model/workflow';

/** The actions of the editor that the diagram calls. */
export interface EditorActions {
  /** Runs a command by its id. */
  readonly run: (command: string) => void;
  readonly showInspector: (isShown: boolean) => void;
  readonly openInspector: (step: string, field?: Path) => void;
  readonly openMenu: (at: Point) => void;
  readonly askForStep: (at: Outlet) => void;
  readonly addStep: (type: string, at: Outlet | undefined) => void;
  readonly moveStep: (step: string, to: Outlet) => void;
  readonly connect: (from: Outlet, to: string) => void;
  readonly endRenaming: () => void;
}

/** The actions that a card can call. The object never changes, so that an edit redraws only the cards that differ. */
interface CardActions extends EditorActions {
  readonly unfold: (step: string, isUnfolded: boolean) => void;
  /** Highlights steps while the pointer is on a chip. */
  readonly highlight: (steps: readonly string[]) => void;
  /** Unfolds and highlights steps, and scrolls to the first. */
  readonly reveal: (steps: readonly string[]) => void;
}

export const ActionsContext = createContext<CardActions | undefined>(undefined);

export function useActions(): CardActions {
  const actions = useContext(ActionsContext);
  if (actions === undefined) throw new Error('no diagram');
  return actions;
}
