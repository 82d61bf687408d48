import { flushSync } from 'react-dom';

/** Keyboard navigation in the inspector. Each section and each row of a list has a toggle that opens it. */

const Controls = 'summary, input, select, textarea, button';
const firstIn = (owner: Element | null | undefined): HTMLElement | null =>
  owner?.querySelector<HTMLElement>(':is(input, select, textarea, button):not(:disabled)') ?? null;

export interface FocusTarget {
  readonly label: string;
  readonly where: string;
  readonly element: HTMLElement;
}

const textOf = (element: Element | null | undefined): string => element?.textContent.trim().replace(/\s+/g, ' ') ?? '';

/** The label of a control, without the value that a button shows beside it. */
function labelOf(control: HTMLElement): string {
  const label = 'labels' in control ? (control.labels as NodeListOf<HTMLElement> | null)?.[0] : undefined;
  return (
    textOf(label) ||
    (control.getAttribute('aria-label') ??
      (textOf(control.querySelector('.section-title, .item-words > span:first-child')) || textOf(control)))
  );
}

/** Finds the toggle of the section or row that contains a control. */
function toggleOf(control: Element, panel: Element): HTMLElement | undefined {
  for (
    let inner = control, container = control.parentElement;
    container !== null && container !== panel;
    inner = container, container = container.parentElement
  ) {
    if (container.matches('.item-body'))
      return container.parentElement?.querySelector<HTMLElement>(':scope > .item-head > .item-open') ?? undefined;
    if (container instanceof HTMLDetailsElement && !inner.matches('summary'))
      return container.querySelector<HTMLElement>(':scope > summary') ?? undefined;
  }
  return undefined;
}

/** The section, row and field that contain a control, outermost first. */
function breadcrumbOf(control: HTMLElement, panel: Element): string {
  const names: string[] = [];
  for (
    let container = control.parentElement;
    container !== null && container !== panel;
    container = container.parentElement
  ) {
    const head = container.matches('.item-body')
      ? container.parentElement?.querySelector('.item-words > span')
      : container.matches('details')
        ? (container.querySelector('.section-title') ?? container.querySelector('summary'))
        : container.querySelector(':scope > :is(label, .label, legend)');
    const name = textOf(head);
    if (name !== '' && !head?.contains(control) && name !== names[0] && name !== labelOf(control)) names.unshift(name);
  }
  return names.join(' › ');
}

/** Lists every control that can be reached, beginning after the focused one. */
export function focusTargetsOf(panel: Element, from: Element | null): readonly FocusTarget[] {
  const all = [...panel.querySelectorAll<HTMLElement>(Controls)].filter((control) => !control.matches(':disabled'));
  const next =
    from === null
      ? 0
      : all.findIndex((control) => (from.compareDocumentPosition(control) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0);
  return [...all.slice(Math.max(next, 0)), ...all.slice(0, Math.max(next, 0))].map((element) => ({
    label: labelOf(element),
    where: breadcrumbOf(element, panel),
    element,
  }));
}

/** Opens whatever hides the element and focuses it. Its text is selected, as with Tab. */
export function revealAndFocus(element: HTMLElement): void {
  for (let ancestor: HTMLElement | null = element; ancestor !== null; ancestor = ancestor.parentElement)
    if (ancestor instanceof HTMLDetailsElement) ancestor.open = true;
  element.scrollIntoView({ block: 'nearest' });
  element.focus();
  if (element instanceof HTMLTextAreaElement || (element instanceof HTMLInputElement && element.type === 'text'))
    element.select();
}

/** Closes the surrounding section or row, and focuses its toggle. Returns false if there is none. */
export function closeSection(control: Element, panel: Element): boolean {
  const toggle = toggleOf(control, panel);
  if (toggle === undefined) return false;
  toggle.focus();
  if (toggle.getAttribute('aria-expanded') === 'true') toggle.click();
  else if (toggle.parentElement instanceof HTMLDetailsElement) toggle.parentElement.open = false;
  return true;
}

/** Adds a row to the list around a control, and closes the current row. Returns false if there is no list. */
export function addRow(control: Element, panel: Element): boolean {
  for (
    let ancestor: Element | null = control;
    ancestor !== null && ancestor !== panel;
    ancestor = ancestor.parentElement
  ) {
    const add: HTMLElement | null = ancestor.querySelector<HTMLElement>(
      ':scope > .add, :scope > .list-editor > .add, :scope > .section-body > .list-editor > .add, :scope > .section-body > .add',
    );
    if (add === null) continue;
    if (ancestor.matches('.list-editor')) {
      const row: Element | null = control.closest('.item-body');
      if (row !== null && ancestor.contains(row)) closeSection(row.querySelector('*') ?? row, panel);
    }
    add.click();
    return true;
  }
  return false;
}

/** Up and down between sections, and between the rows of a list. */
export function neighbour(control: Element, panel: Element, by: 1 | -1): HTMLElement | undefined {
  const all = control.matches('.section > summary')
    ? [...panel.querySelectorAll<HTMLElement>('.section:not(details:not([open]) *) > summary')]
    : control.matches('.item-open')
      ? [...(control.closest('ol')?.querySelectorAll<HTMLElement>(':scope > li > .item-head > .item-open') ?? [])]
      : [];
  return all[all.indexOf(control as HTMLElement) + by];
}

/** Adds an item and focuses it. It renders at once, so a user who keeps typing loses no letter. */
export function addAbove(button: HTMLElement, add: () => void): void {
  flushSync(add);
  const above = button.previousElementSibling;
  const added = above?.matches('ol, ul') === true ? above.lastElementChild : above;
  firstIn(added?.querySelector(':scope > .item-body') ?? added)?.focus();
}

/**
 * An action may remove the focused control: a row is deleted, or "set a condition" becomes the condition. The focus then goes to the
 * control that takes its place, or to the nearest one. If the panel shows something else altogether, the focus leaves it, so that a key
 * meant for the diagram does not reach a field. Returns a function that stops this.
 */
export function keepFocus(panel: HTMLElement, leave: () => void): () => void {
  let last: { readonly element: Element; readonly ancestors: readonly Element[] } | undefined;
  const onFocusIn = (event: FocusEvent): void => {
    const ancestors: Element[] = [];
    if (event.target instanceof Element)
      for (
        let ancestor = event.target.parentElement;
        ancestor !== null && ancestor !== panel;
        ancestor = ancestor.parentElement
      )
        ancestors.push(ancestor);
    last = event.target instanceof Element ? { element: event.target, ancestors } : undefined;
  };
  const observer = new MutationObserver(() => {
    if (last === undefined || (document.activeElement !== null && document.activeElement !== document.body)) return;
    if (last.element.isConnected && !last.element.matches(':disabled')) return;
    const near = last.ancestors.find((ancestor) => ancestor.isConnected && firstIn(ancestor) !== null);
    last = undefined;
    if (near === undefined) leave();
    else firstIn(near)?.focus();
  });
  const onFocusOut = (event: FocusEvent): void => {
    if (event.relatedTarget instanceof Element) last = undefined;
  };
  // a user who clicks somewhere else has left the panel on purpose
  const onPointerDown = (event: PointerEvent): void => {
    if (last !== undefined && !(event.target instanceof Node && last.element.contains(event.target))) last = undefined;
  };
  panel.addEventListener('focusin', onFocusIn);
  panel.addEventListener('focusout', onFocusOut);
  document.addEventListener('pointerdown', onPointerDown, { capture: true });
  observer.observe(panel, { childList: true, subtree: true, attributes: true, attributeFilter: ['disabled'] });
  return () => {
    panel.removeEventListener('focusin', onFocusIn);
    panel.removeEventListener('focusout', onFocusOut);
    document.removeEventListener('pointerdown', onPointerDown, { capture: true });
    observer.disconnect();
  };
}
