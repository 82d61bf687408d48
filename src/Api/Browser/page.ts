// What the server says about this page, and helpers that add to it.

export const main = document.querySelector('main') ?? document.body;

/** The id of the signed-in person. Empty if nobody is signed in. */
export const person = main.dataset['person'] ?? '';

/** That person's key for what the browser stores, in hexadecimal. */
export const draftKey = main.dataset['draftKey'] ?? '';

/** False if the operator has switched off all storage on devices. */
export const mayStore = main.hasAttribute('data-may-store');

/** The page is a copy from the device, because the server did not answer. */
export const isCopy = main.hasAttribute('data-copy');

export const language = document.documentElement.lang;

/** The address of this page's step or sheet. A step's preview and its check page belong to it. */
export const work = location.pathname.replace(/\/(check|preview)$/, '');

export const translate = (vietnamese: string, english: string): string => (language === 'en' ? english : vietnamese);

export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]>,
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

export const button = (label: string, onclick: () => unknown): HTMLButtonElement =>
  element('button', { type: 'button', className: 'button small', onclick }, label);

export const signInAddress = (): string => `/sign-in?to=${encodeURIComponent(location.pathname + location.search)}`;

export function formatTime(at: number): string {
  const [day, time] = new Date(at).toLocaleString('en-GB').split(', ');
  return `${time?.slice(0, 5)} ${day}`;
}

/** Leaves equal content alone, so that a button keeps the focus and a screen reader repeats nothing. */
export function render(container: HTMLElement, children: (Node | string)[]): void {
  const next = element('div', {}, ...children);
  if (next.textContent !== container.textContent) container.replaceChildren(...next.childNodes);
  container.hidden = children.length === 0;
}

/** Loads a page, also if only its anchor differs from this one. */
export function navigate(address: string): void {
  const target = new URL(address, location.href);
  if (target.pathname + target.search !== location.pathname + location.search) {
    location.assign(address);
    return;
  }
  history.replaceState(null, '', address);
  history.scrollRestoration = 'manual';
  location.reload();
}
