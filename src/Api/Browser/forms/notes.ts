// Says below a form what has become of its content.
import { isUnsent, type FormItem } from '../outbox/items';
import { ownItems } from '../outbox/outbox';
import { obstacleOf } from '../outbox/sender';
import { element, isCopy, render, say, signInAddress, work } from '../page';
import type { Obstacle } from '../server';

type Content = (Node | string)[];

export interface Note {
  when: Obstacle | 'sending' | 'refused' | 'notice';
  content: Content;
}

/** Something unsent is not on the device, and would end with the page. */
export const needsOpenPage = (): boolean =>
  ownItems().some(
    (item) => item.work === work && isUnsent(item) && (item.isInMemory || (item.kind === 'form' && item.needsPrivate)),
  );

const keepOpen = (): string =>
  say(
    'Có nội dung không lưu trên máy này. Đừng đóng trang trước khi gửi được.',
    'Some of this is not stored on the device. Keep the page open until it is sent.',
  );

export const noConnection = (): string => say('Chưa kết nối được. ', 'No connection. ');

/** @param inNewTab the page must stay open, because nothing else holds what was typed */
export function signInAgain(inNewTab: boolean): Content {
  const advice = inNewTab
    ? say('Đăng nhập ở thẻ mới rồi quay lại đây.', 'Sign in on a new tab, and come back here.')
    : say('Nội dung đã gõ được giữ lại.', 'What you typed is kept.');
  const link = inNewTab ? { href: '/sign-in', target: '_blank' } : { href: signInAddress() };
  return [
    `${say('Đồng chí không còn đăng nhập ở máy này.', 'You are no longer signed in here.')} ${advice} `,
    element('a', link, say('Đăng nhập lại', 'Sign in again')),
  ];
}

function whereItWaits(item: FormItem | undefined): string {
  if (needsOpenPage()) return keepOpen();
  if (!item?.press) return say('Đã giữ trên máy này.', 'It is kept on this device.');
  return say(
    'Việc đang chờ gửi trên máy này; đóng trang cũng không mất. Khi có mạng, mở lại để gửi và xác nhận.',
    'It waits on this device, also if you close the page. When you have a signal, open any page to send and confirm it.',
  );
}

export function noteOf(item: FormItem | undefined): Note | undefined {
  const obstacle = obstacleOf(work);
  if (obstacle === 'signed-out') return { when: obstacle, content: signInAgain(needsOpenPage()) };
  if (obstacle || (isCopy && item?.state === 'waiting' && item.status === undefined))
    return { when: 'away', content: [noConnection(), whereItWaits(item)] };
  if (item?.press) {
    const advice = needsOpenPage() ? keepOpen() : say('Đã giữ trên máy này.', 'It is kept on this device.');
    return { when: 'sending', content: [say('Đang gửi… ', 'Sending… '), advice] };
  }
  if (item?.reason) return { when: 'refused', content: [item.reason] };
  if (item?.state !== 'unfinished' || !(item.isDelayed || isCopy)) return undefined;
  const check = element('a', { href: item.next }, say('Kiểm tra và gửi', 'Check and send'));
  const words = say('Máy chủ đã lưu nháp. Việc này chưa gửi. ', 'The server has the draft. The step is not sent yet. ');
  return { when: 'notice', content: item.next ? [words, check] : [words] };
}

export function showNote(form: HTMLFormElement, note: Note | undefined, status: string | undefined): void {
  const place = form.querySelector<HTMLElement>('[data-typing]');
  const box = place?.querySelector<HTMLElement>('.note');
  const line = place?.querySelector<HTMLElement>('[data-said]');
  if (!place || !box || !line) return;
  render(box, note ? [element('p', {}, ...note.content)] : []);
  box.dataset['when'] = note?.when ?? '';
  line.hidden = note !== undefined;
  if (status && line.textContent !== status) line.textContent = status;
  place.classList.toggle('has-note', note !== undefined);
  // a button that stays in view moves above the note
  if (note || form.style.length > 0) form.style.setProperty('--note-height', `${note ? box.offsetHeight : 0}px`);
}
