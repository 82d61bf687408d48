// Forms without a draft on the server. The browser sends them itself, unless that would lose what was typed.
import { sealJson, unsealJson } from '../cipher';
import type { Entry } from '../outbox/items';
import { element, isCopy, person, render, translate } from '../page';
import { connect } from '../server';
import { entriesOf, fill, permitOf } from './entries';
import { noConnection, signInAgain } from './notes';
import { shrinkInPlace } from './photos';
import { onSubmit, submitNatively } from './submitting';

/** A page that loaded this recently needs no check of the connection and the session. */
const FRESH_MILLISECONDS = 20_000;

const openedAt = Date.now();
const prefix = `typed:${person}:`;

interface StoredForm {
  /** The encrypted entries. */
  iv?: number[];
  data?: number[];
  submitted: boolean;
}

export function guardPlainForms(): void {
  if (!person) return;
  const forms = [...document.querySelectorAll<HTMLFormElement>('form[method=post]:not([data-save])')];
  for (const form of forms.filter((form) => !form.matches('[action$="/sign-out"]'))) checkBeforeSending(form);
  try {
    forgetSentForms();
    for (const form of forms.filter((form) => permitOf(form).isGranted)) keepInTab(form);
  } catch {
    // this browser has no storage
  }
}

function checkBeforeSending(form: HTMLFormElement): void {
  const note = element('p', { className: 'note soon floating' });
  note.setAttribute('role', 'alert');
  let shrinking: Promise<unknown> | undefined;

  form.addEventListener('change', ({ target }) => {
    if (target instanceof HTMLInputElement && [...(target.files ?? [])].some((file) => file.type === 'image/jpeg'))
      shrinking = Promise.all([shrinking, shrinkInPlace(target)]);
  });
  onSubmit(form, (event, clicked) => {
    if (!isCopy && !shrinking && Date.now() - openedAt < FRESH_MILLISECONDS) return;
    event.preventDefault();
    note.remove();
    void Promise.all([connect(), shrinking]).then(([obstacle]) => {
      // forms outside the main content hold no input that a sign-in would lose
      const canSubmit = !obstacle || (obstacle === 'signed-out' && !form.closest('main'));
      if (canSubmit) return submitNatively(form, clicked);
      const offlineMessage = [
        noConnection(),
        translate('Giữ trang này, có mạng thì bấm lại.', 'Keep this page open and try again.'),
      ];
      render(note, obstacle === 'away' ? offlineMessage : signInAgain(true));
      document.querySelector('main')?.append(note);
    });
  });
}

const read = (key: string): StoredForm | null => JSON.parse(sessionStorage.getItem(key) ?? 'null') as StoredForm | null;

/** A form that led to another page was accepted. */
function forgetSentForms(): void {
  const ofOtherPages = Object.keys(sessionStorage).filter(
    (key) => key.startsWith(prefix) && key !== prefix + location.pathname,
  );
  for (const key of ofOtherPages) if (read(key)?.submitted) sessionStorage.removeItem(key);
}

async function entriesIn({ iv, data }: StoredForm): Promise<Entry[] | undefined> {
  return iv && data && unsealJson<Entry[]>({ iv: Uint8Array.from(iv), data: Uint8Array.from(data).buffer });
}

/** Keeps what is typed, encrypted, until it is sent or the tab is closed. */
function keepInTab(form: HTMLFormElement): void {
  const key = prefix + location.pathname;
  const { isPrivate } = permitOf(form);
  const earlier = read(key);
  let submitted = false;
  let revision = 0;
  const store = (stored: StoredForm | null): void =>
    sessionStorage.setItem(key, JSON.stringify({ ...stored, submitted } satisfies StoredForm));
  const save = async (): Promise<void> => {
    const saved = ++revision;
    const sealed = await sealJson(entriesOf(form).filter(([name]) => !isPrivate(name)));
    if (sealed && saved === revision) store({ iv: [...sealed.iv], data: [...new Uint8Array(sealed.data)], submitted });
  };
  if (earlier) void entriesIn(earlier).then((entries) => entries && revision === 0 && fill(form, entries));
  form.addEventListener('input', () => {
    submitted = false;
    void save();
  });
  form.addEventListener('submit', (event) => {
    submitted = !event.defaultPrevented;
    // store the flag now, because the page may unload before the encryption finishes
    store(read(key));
    void save();
  });
}
