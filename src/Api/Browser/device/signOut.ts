// Signing out warns of unsent work, and then clears the device.
import { onSubmit, submitNatively } from '../forms/submitting';
import { isUnsent } from '../outbox/items';
import { loadOutbox, ownItems, remove } from '../outbox/outbox';
import { translate } from '../page';
import { forgetDevice } from './copies';

export function guardSignOut(): void {
  for (const form of document.querySelectorAll<HTMLFormElement>('form[action$="/sign-out"]')) {
    onSubmit(form, (event, clicked) => {
      event.preventDefault();
      void signOut(form, clicked);
    });
  }
}

async function signOut(form: HTMLFormElement, clicked: HTMLButtonElement): Promise<void> {
  await loadOutbox();
  const unsent = new Set(
    ownItems()
      .filter(isUnsent)
      .map((item) => `• ${item.title}`),
  );
  const warning = [
    translate('Máy này còn việc CHƯA GỬI:', 'This device has UNSENT work:'),
    ...unsent,
    translate(
      'Đăng xuất sẽ xóa hẳn nội dung đó. Vẫn đăng xuất?',
      'Signing out will delete it permanently. Sign out anyway?',
    ),
  ];
  if (unsent.size > 0 && !confirm(warning.join('\n'))) return;
  try {
    await remove(ownItems());
    sessionStorage.clear();
    await forgetDevice();
  } finally {
    submitNatively(form, clicked);
  }
}
