/** Pixels, as in designer.css. */
export const InspectorWidth = 400;
export const PaletteWidth = 180;

/** On a narrow screen, the inspector lies over the diagram and there is no palette. */
export const isNarrow = (): boolean => matchMedia('(max-width: 1000px)').matches;

/** Finds a pane of the page. Each pane exists only once. */
const findPane = (selector: string): HTMLElement | null => document.querySelector<HTMLElement>(`.designer ${selector}`);

export const inspectorPane = (): HTMLElement | null => findPane('.inspector');

/** Puts the focus on the step in the outline, or else on the diagram. */
export function focusStep(step: string | undefined): void {
  (
    findPane(`[role=tree] [data-row="${CSS.escape(step ?? '')}"]`) ??
    findPane('.canvas-focus') ??
    findPane('[role=tree] [tabindex="0"]')
  )?.focus();
}

/** Returns false if the problems are not shown. */
export function focusProblems(): boolean {
  if (findPane('.problems.open') === null) return false;
  (findPane('.problems-list :is(button, summary)') ?? findPane('.problems-bar'))?.focus();
  return true;
}

/** Cycles the focus through the diagram, the inspector and the problems. */
export function focusNextPane(direction: 1 | -1, step: string | undefined): void {
  const panes = [findPane('.stage'), inspectorPane(), findPane('.problems')].filter((pane) => pane !== null);
  const next =
    panes[
      (Math.max(
        panes.findIndex((pane) => pane.contains(document.activeElement)),
        0,
      ) +
        direction +
        panes.length) %
        panes.length
    ];
  if (next?.matches('.inspector') === true)
    next.querySelector<HTMLElement>('.inspector-body :is(input, textarea, select, button)')?.focus();
  else if (next?.matches('.problems') === true) {
    if (!focusProblems()) findPane('.problems-bar')?.focus();
  } else focusStep(step);
}

/** A click on a card does not move the focus. Without this, Ctrl+C, Ctrl+V and Del would still go to the last field. */
export function blurInspector(): void {
  const focused = document.activeElement;
  if (focused instanceof HTMLElement && inspectorPane()?.contains(focused) === true) focused.blur();
  getSelection()?.removeAllRanges();
}
