/** Pixels, as in designer.css. */
export const InspectorWidth = 400;
export const PaletteWidth = 180;

/** On a narrow screen, the inspector lies over the diagram and there is no palette. */
export const isNarrow = (): boolean => matchMedia('(max-width: 1000px)').matches;

/** Finds a pane of the page. Each pane exists only once. */
const part = (selector: string): HTMLElement | null => document.querySelector<HTMLElement>(`.designer ${selector}`);

export const properties = (): HTMLElement | null => part('.inspector');

/** Puts the focus on the step in the outline, or else on the diagram. */
export function standOn(step: string | undefined): void {
  (
    part(`[role=tree] [data-row="${CSS.escape(step ?? '')}"]`) ??
    part('.canvas-focus') ??
    part('[role=tree] [tabindex="0"]')
  )?.focus();
}

/** Returns false if the problems are not shown. */
export function standOnProblems(): boolean {
  if (part('.problems.open') === null) return false;
  (part('.problems-list :is(button, summary)') ?? part('.problems-bar'))?.focus();
  return true;
}

/** Moves the focus in a circle: drawing, properties, problems. */
export function standOnPane(by: 1 | -1, step: string | undefined): void {
  const panes = [part('.stage'), properties(), part('.problems')].filter((pane) => pane !== null);
  const next =
    panes[
      (Math.max(
        panes.findIndex((pane) => pane.contains(document.activeElement)),
        0,
      ) +
        by +
        panes.length) %
        panes.length
    ];
  if (next?.matches('.inspector') === true)
    next.querySelector<HTMLElement>('.inspector-body :is(input, textarea, select, button)')?.focus();
  else if (next?.matches('.problems') === true) {
    if (!standOnProblems()) part('.problems-bar')?.focus();
  } else standOn(step);
}

/** A click on a card moves no focus by itself. Ctrl+C, Ctrl+V and Del would still go to the last field. */
export function leaveProperties(): void {
  const focused = document.activeElement;
  if (focused instanceof HTMLElement && properties()?.contains(focused) === true) focused.blur();
  getSelection()?.removeAllRanges();
}
