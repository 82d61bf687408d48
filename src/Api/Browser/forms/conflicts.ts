// Shows what the device has beside what the server has, and lets the author choose.
import { fileIdsOf, isUnsent, missedRowsOf, rebased, type Entry, type FormItem } from '../outbox/items';
import { discardButton, downloadButton } from '../outbox/list';
import { find, ownFiles, ownForms, update, watchOutbox } from '../outbox/outbox';
import { send } from '../outbox/sender';
import { button, element, formatTime, isCopy, main, navigate, render, translate } from '../page';
import { answersOf } from './answers';
import type { DraftForm } from './draftForm';
import { entriesOf } from './entries';

/** @param openForm null if this page has no form any more */
export function showConflicts(openForm: DraftForm | null): void {
  const container = element('div', { className: 'conflicts', hidden: true });
  main.prepend(container);
  let shown: FormItem[] = [];

  // The server drops a draft when somebody else does its step. A check page then leads to the step's page.
  const isInConflict = (item: FormItem): boolean =>
    openForm
      ? item.page === location.pathname && item.id !== openForm.id && isUnsent(item)
      : [item.page, item.work].includes(location.pathname) && (isUnsent(item) || item.state === 'unfinished');

  watchOutbox(() => {
    const conflicts = ownForms().filter(isInConflict);
    const sent = shown.map(({ id }) => find<FormItem>(id)).find((item) => item && !isInConflict(item));
    const isUntouched = openForm === null || !find<FormItem>(openForm.id)?.revision;
    if (sent && isUntouched) navigate(sent.next ?? `${location.pathname}?done=restored`);
    render(
      container,
      conflicts.map((item) => panelOf(item, openForm)),
    );
    if (conflicts.length > shown.length) container.scrollIntoView();
    shown = conflicts;
  });
}

function panelOf(item: FormItem, openForm: DraftForm | null): HTMLElement {
  const time = formatTime(item.changedAt);
  const files = ownFiles().filter((file) => fileIdsOf(item).includes(file.id));
  const actions = [...linksToDoneRows(item, openForm), ...files.map(downloadButton), discardButton(item)];
  if (openForm && !isCopy && item.state === 'failed' && item.draftAddress)
    actions.unshift(
      button(translate('Dùng nội dung trên máy', "Use this device's version"), () => useDeviceVersion(item, openForm)),
    );
  const explanation = translate(
    `Máy này còn nội dung lúc ${time}. Đề nghị so với bản của máy chủ ở phía dưới.`,
    `This device has a version from ${time}. Compare it with the server's version below.`,
  );
  return element(
    'section',
    { className: 'note soon' },
    element('h2', {}, translate('Nội dung đồng chí đã nhập', 'What you typed')),
    element('p', {}, `${item.reason ?? ''} ${explanation}`),
    tableOf(item.answers, openForm && answersOf(openForm.form)),
    element('div', { className: 'acts' }, ...actions),
  );
}

/** A sheet shows only its open rows. What was recorded for another row is on that row's own page. */
function linksToDoneRows(item: FormItem, openForm: DraftForm | null): HTMLElement[] {
  const gone = item.entries.filter(([name]) => name.startsWith('take.') && !openForm?.form.elements.namedItem(name));
  const rows = missedRowsOf(item) ?? gone.map(([name]) => name.replace('take.', ''));
  return rows.map((row, index) =>
    element('a', { href: `/work-items/${row}` }, translate(`Dòng đã ghi ${index + 1}`, `Recorded row ${index + 1}`)),
  );
}

function byQuestion(answers: Entry[]): Map<string, string> {
  const joined = new Map<string, string>();
  for (const [question, answer] of answers)
    joined.set(question, joined.has(question) ? `${joined.get(question)}; ${answer}` : answer);
  return joined;
}

/** Beside an open form, it lists only the answers that differ. */
function tableOf(ofDevice: Entry[], ofServer: Entry[] | null): HTMLElement {
  const device = byQuestion(ofDevice);
  const server = byQuestion(ofServer ?? []);
  const questions = [...new Set([...device.keys(), ...server.keys()])];
  const differing = questions.filter((question) => device.get(question) !== server.get(question));
  const headings = [translate('Mục', 'Field'), translate('Trên máy này', 'On this device')];
  if (ofServer) headings.push(translate('Trên máy chủ', 'On the server'));
  const versions = ofServer ? [device, server] : [device];

  const head = element('tr', {}, ...headings.map((heading) => element('th', { scope: 'col' }, heading)));
  const rows = differing.map((question) => {
    const cells = versions.map((version) => element('td', { className: 'lines' }, version.get(question) ?? '–'));
    return element('tr', {}, element('th', { scope: 'row' }, question), ...cells);
  });
  return element('table', {}, element('thead', {}, head), element('tbody', {}, ...rows));
}

/** Saves the device's content as the draft of the step as it is now. */
async function useDeviceVersion({ id, work }: FormItem, openForm: DraftForm): Promise<void> {
  const versions = new Map(entriesOf(openForm.form).filter(([name]) => name.startsWith('version')));
  await update<FormItem>(id, (item) => ({
    ...rebased(item, openForm.draftVersion),
    entries: item.entries.map(([name, value]): Entry => [name, versions.get(name) ?? value]),
  }));
  await send(work);
}
