// Shows at the top of every page what is unsent, and the result of work that was sent late.
import { saveFile, saveFrom } from '../device/downloads';
import { storageWarning } from '../device/persistence';
import { button, element, formatTime, main, person, render, translate, signInAddress, work } from '../page';
import { awaitsCheck, fileIdsOf, isUnsent, type FileItem, type FormItem, type Item } from './items';
import { contentOf, lockedItems, notify, ownForms, ownItems, remove, update, watchOutbox } from './outbox';
import { obstacleOf, send } from './sender';

/** A waiting item is listed only after this time, so that a draft that is sent at once does not flash on screen. */
const QUIET_MILLISECONDS = 3000;

export function showOutbox(): void {
  const container = element('div', { className: 'unsent no-print', hidden: true });
  container.setAttribute('aria-live', 'polite');
  main.prepend(container);
  watchOutbox(() => render(container, person ? ownNotes() : signedOutNote()));
  setTimeout(notify, QUIET_MILLISECONDS);
}

const ownNotes = (): HTMLElement[] => [...ownItems().filter(isListed).map(noteOf), ...unreadableNote()];

/** The person's key has changed, because another installation now has this address. */
function unreadableNote(): HTMLElement[] {
  const unreadable = lockedItems().filter((item) => item.owner === person && item.isUnsent);
  if (unreadable.length === 0) return [];
  const text = translate(
    'Máy này có việc chưa gửi của đồng chí nhưng không đọc được nữa. Đề nghị xem lại Việc của tôi và nhập lại.',
    'This device has unsent work of yours that can no longer be read. Check your tasks, and enter it again.',
  );
  const dismiss = button(translate('Xóa khỏi máy', 'Delete from this device'), () => remove(unreadable));
  return [element('div', { className: 'note late' }, element('p', {}, text, ' ', dismiss))];
}

function isListed(item: Item): boolean {
  if (item.kind === 'file' && item.state === 'failed') return true;
  // a step's own page shows the state beside its form
  const isShownByForm = item.work === work && (item.kind === 'form' || document.querySelector('form[data-save]'));
  if (item.state === 'arrived') return item.kind === 'form' && item.isDelayed;
  if (isShownByForm && !(item.kind === 'form' && isUnsent(item) && item.page !== location.pathname)) return false;
  if (item.state !== 'waiting') return item.state !== 'saved';
  const isPartOfForm = ownForms().some((form) => isUnsent(form) && fileIdsOf(form).includes(item.id));
  return !isPartOfForm && (item.isDelayed || Date.now() - item.changedAt >= QUIET_MILLISECONDS);
}

/** Nobody is signed in, so the note says nothing about the work itself. */
function signedOutNote(): HTMLElement[] {
  if (!lockedItems().some((item) => item.isUnsent)) return [];
  const text = translate(
    'Máy này còn việc chưa gửi. Người đã nhập đăng nhập thì việc sẽ được gửi.',
    'This device has unsent work. It will be sent when its author signs in.',
  );
  const signIn =
    location.pathname === '/sign-in' ? '' : element('a', { href: '/sign-in' }, translate('Đăng nhập', 'Sign in'));
  return [element('div', { className: 'note soon' }, element('p', {}, text, ' ', signIn))];
}

function noteOf(item: Item): HTMLElement {
  const tone = { waiting: 'soon', saved: '', unfinished: 'soon', arrived: 'done', failed: 'late' }[item.state];
  const [heading, advice] = messageOf(item);
  const note = element(
    'div',
    { className: `note ${tone}` },
    element('p', {}, element('strong', {}, heading), ' ', titleOf(item)),
    element('p', { className: 'soft' }, item.reason ?? advice),
    element('div', { className: 'acts' }, ...actionsOf(item)),
  );
  note.dataset['state'] = item.state;
  return note;
}

function titleOf(item: Item): string {
  if (item.kind === 'file') return `${item.name} · ${item.title}`;
  const files = fileIdsOf(item).length;
  return files === 0 ? item.title : `${item.title} · ${translate(`${files} ảnh, tệp`, `photos or files: ${files}`)}`;
}

function messageOf(item: Item): [heading: string, advice: string] {
  const time = formatTime(item.changedAt);
  if (item.state === 'arrived')
    return [
      translate('Đã gửi xong:', 'Sent:'),
      translate(`Máy chủ đã ghi nhận, ${time}.`, `Recorded on the server: ${time}.`),
    ];
  if (item.state === 'failed')
    return [
      translate('Không gửi được:', 'Could not be sent:'),
      translate('Nội dung vẫn còn trên máy. Đề nghị mở ra xem.', 'It is still on this device. Open it to see why.'),
    ];
  if (item.state === 'unfinished')
    return [
      translate('Chưa xong:', 'Not finished:'),
      translate(
        'Máy chủ đã lưu nháp. Đồng chí cần kiểm tra rồi bấm gửi.',
        'The draft is saved on the server. Review and submit it.',
      ),
    ];
  const obstacle = obstacleOf(item.work);
  const advice =
    obstacle === 'signed-out'
      ? translate('Đăng nhập lại để gửi.', 'Sign in again to send it.')
      : translate('Khi có mạng, mở trang này để gửi.', 'To send it, open this page when you are back online.');
  const warning = obstacle ? storageWarning() : '';
  return [
    obstacle ? translate('Chưa gửi:', 'Not sent:') : translate('Đang gửi:', 'Sending:'),
    `${translate(`Giữ trên máy từ ${time}.`, `On this device since ${time}.`)} ${advice} ${warning}`,
  ];
}

const link = (label: string, href: string): HTMLElement => element('a', { className: 'button small', href }, label);

function actionsOf(item: Item): HTMLElement[] {
  if (item.state === 'waiting' && obstacleOf(item.work) === 'signed-out')
    return [link(translate('Đăng nhập lại', 'Sign in again'), signInAddress())];
  if (item.kind === 'form') return actionsOfForm(item);
  const retry = button(translate('Gửi lại', 'Try again'), async () => {
    await update<FileItem>(item.id, (file) => ({ ...file, state: 'waiting', reason: undefined }));
    await send(item.work);
  });
  const mayRetry = item.state === 'failed' && item.scanAddress;
  return [...(mayRetry ? [retry] : []), downloadButton(item), discardButton(item)];
}

function actionsOfForm(item: FormItem): HTMLElement[] {
  if (isUnsent(item)) return [link(translate('Mở', 'Open'), item.page)];
  const label = awaitsCheck(item) ? translate('Kiểm tra và gửi', 'Review and submit') : translate('Mở', 'Open');
  return [link(label, item.next ?? item.page), button(translate('Ẩn lời nhắc', 'Dismiss'), () => remove([item]))];
}

export function downloadButton(file: FileItem): HTMLElement {
  return button(translate(`Tải ${file.name} về máy`, `Download ${file.name}`), async () => {
    const content = await contentOf(file);
    if (content) await saveFile(new File([content], file.name));
    else await saveFrom(`/files/${file.fileId}`, file.name);
  });
}

export function discardButton(item: Item): HTMLElement {
  return button(translate('Xóa khỏi máy', 'Delete from this device'), async () => {
    const question = translate('Xóa rồi không lấy lại được. Vẫn xóa?', 'This cannot be undone. Delete it?');
    const files = item.kind === 'form' ? fileIdsOf(item).map((id) => ({ id })) : [];
    if (confirm(question)) await remove([item, ...files]);
  });
}
