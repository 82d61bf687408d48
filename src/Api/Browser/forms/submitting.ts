// Holds a form back and sends it later. Safari 15 has neither requestSubmit nor a reliable event.submitter.
import { element } from '../page';

let lastClicked: HTMLButtonElement | null = null;
let released: HTMLFormElement | undefined;

// the Enter key also clicks a button
document.addEventListener(
  'click',
  ({ target }) => (lastClicked = target instanceof Element ? target.closest('button') : null),
  { capture: true },
);

const submitterOf = (form: HTMLFormElement): HTMLButtonElement =>
  lastClicked?.form === form ? lastClicked : element('button', {});

export function onSubmit(form: HTMLFormElement, handle: (event: Event, clicked: HTMLButtonElement) => void): void {
  form.addEventListener('submit', (event) => {
    if (released === form || event.defaultPrevented) return;
    handle(event, submitterOf(form));
  });
}

/** The handler runs last, and only if no other handler has prevented the browser from sending the form. */
export function onNativeSubmit(
  handle: (event: Event, form: HTMLFormElement, clicked: HTMLButtonElement) => void,
): void {
  addEventListener('submit', (event) => {
    const form = event.target;
    if (form instanceof HTMLFormElement && !event.defaultPrevented) handle(event, form, submitterOf(form));
  });
}

/** Lets the browser send the form as it does without script. */
export function submitNatively(form: HTMLFormElement, clicked: HTMLButtonElement): void {
  // a form cannot be sent again while its first submit event is still running
  setTimeout(() => {
    // the clicked button may have been removed from the page meanwhile
    const clone = form.appendChild(clicked.cloneNode() as HTMLButtonElement);
    released = form;
    clone.click();
    released = undefined;
    clone.remove();
  });
}
