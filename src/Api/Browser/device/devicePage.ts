// The part of the page "Offline work" that only the device knows.
import { watchOutbox } from '../outbox/outbox';
import { button, element, formatTime, render, translate } from '../page';
import { DEVICE_PAGE } from '../worker/cache';
import { canKeepCopies, forgetDevice, markAsOwn, ownDevice, refreshCopies, refreshState, type Device } from './copies';
import { isIosTab } from './homeScreen';
import { isInAppBrowser, realBrowserAdvice } from './inAppBrowser';
import { requestPersistence, storageWarning } from './persistence';

export function showDevicePage(): void {
  const container = document.querySelector<HTMLElement>('[data-device]');
  if (!container) return;
  watchOutbox(() => {
    const device = ownDevice();
    render(container, [...homeScreenAdvice(), ...(device ? copiesOf(device) : invitation())]);
  });
}

function homeScreenAdvice(): HTMLElement[] {
  if (!isIosTab) return [];
  const advice = translate(
    'Biểu tượng ở Màn hình chính lưu dữ liệu riêng, không thấy việc lưu ở đây. Đề nghị gửi hết việc ở đây, rồi chỉ dùng biểu tượng đó.',
    'The Home Screen icon has its own storage, and cannot see work that is stored here. Send this work first, then use only the icon.',
  );
  return [element('p', { className: 'note soon' }, advice)];
}

function persistenceAdvice(): HTMLElement[] {
  const warning = storageWarning();
  if (!warning) return [];
  const remedy = translate(
    'Thêm trang này vào Màn hình chính, mở từ đó, rồi bấm Tải lại.',
    'Add this site to your Home Screen, open it from there, and tap Download again.',
  );
  return [element('p', { className: 'note soon' }, `${warning} ${remedy}`)];
}

/** A browser that has refused to keep the data may agree once the site is on the home screen. */
function downloadAgain(): Promise<void> {
  void requestPersistence();
  return refreshCopies(true);
}

function invitation(): HTMLElement[] {
  if (isInAppBrowser) {
    // even with a service worker, a chat app cannot open its link while offline
    const limit = translate('Ở đây không làm việc được khi mất mạng.', 'This browser cannot work offline.');
    return [element('p', { className: 'note soon' }, `${limit} ${realBrowserAdvice()}`)];
  }
  const unsupported = translate(
    'Trình duyệt này không mang việc theo được. Cần dùng địa chỉ https, và không dùng cửa sổ ẩn danh.',
    'This browser cannot store tasks offline. Use an https address, and turn off private browsing.',
  );
  if (!canKeepCopies) return [element('p', { className: 'note soon' }, unsupported)];
  const warning = translate(
    'Chỉ bật trên máy riêng có khóa màn hình. Khi mất mạng, ai mở được máy cũng xem được việc mang theo.',
    'Use this only on your own device, with a screen lock. While it is offline, anyone who unlocks it can read these tasks.',
  );
  const markButton = button(translate('Đây là máy riêng của tôi', 'This is my own device'), markAsOwn);
  markButton.className = 'button main';
  return [element('p', {}, warning), element('p', {}, markButton)];
}

function statusOf({ checkedAt }: Device): string {
  const time = checkedAt === undefined ? undefined : formatTime(checkedAt);
  const last = time ? translate(`Tải đủ lần cuối lúc ${time}.`, `Last full download: ${time}.`) : '';
  return {
    running: `${translate('Đang tải…', 'Fetching…')} ${last}`,
    failed: `${translate('Chưa kết nối được. Việc dưới đây vẫn mở và ghi được.', 'No connection. The work below still opens.')} ${last}`,
    done: `${translate('Đã sẵn sàng dùng khi mất mạng.', 'Ready for work without a signal.')} ${last}`,
  }[refreshState()];
}

function copiesOf(device: Device): HTMLElement[] {
  const taskCopies = device.copies.filter((copy) => copy.address !== DEVICE_PAGE);
  const stored = taskCopies.filter((copy) => copy.isStored);
  const lines = stored.map((copy) => element('li', {}, element('a', { href: copy.address }, copy.title)));
  const leftOut = device.leftOut + taskCopies.length - stored.length;
  const others = translate(`${leftOut} việc khác chỉ mở được khi có mạng.`, `Tasks available online only: ${leftOut}.`);
  return [
    element('p', {}, element('strong', {}, statusOf(device))),
    ...persistenceAdvice(),
    lines.length > 0
      ? element('ul', { className: 'list copies' }, ...lines)
      : element('p', {}, translate('Chưa có việc nào trên máy.', 'There are no tasks on this device.')),
    ...(leftOut > 0 ? [element('p', { className: 'soft' }, others)] : []),
    element(
      'div',
      { className: 'acts' },
      button(translate('Tải lại', 'Download again'), downloadAgain),
      button(translate('Thôi mang theo', 'Remove offline copies'), async () => {
        const question = translate(
          'Khi mất mạng sẽ không mở được việc nào. Việc chưa gửi vẫn được giữ. Thôi mang theo?',
          'You will not be able to open tasks offline. Unsent work will be kept. Remove the offline copies?',
        );
        if (confirm(question)) await forgetDevice();
      }),
    ),
  ];
}
