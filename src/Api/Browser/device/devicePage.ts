// The part of the page "Offline work" that only the device knows.
import { watchOutbox } from '../outbox/outbox';
import { button, element, formatTime, render, translate } from '../page';
import { DEVICE_PAGE } from '../worker/cache';
import { canKeepCopies, forgetDevice, markAsOwn, ownDevice, refreshCopies, refreshState, type Device } from './copies';

export function showDevicePage(): void {
  const container = document.querySelector<HTMLElement>('[data-device]');
  if (!container) return;
  watchOutbox(() => {
    const device = ownDevice();
    render(container, device ? copiesOf(device) : invitation());
  });
}

function invitation(): HTMLElement[] {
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
    lines.length > 0
      ? element('ul', { className: 'list copies' }, ...lines)
      : element('p', {}, translate('Chưa có việc nào trên máy.', 'There are no tasks on this device.')),
    ...(leftOut > 0 ? [element('p', { className: 'soft' }, others)] : []),
    element(
      'div',
      { className: 'acts' },
      button(translate('Tải lại', 'Download again'), () => refreshCopies(true)),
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
