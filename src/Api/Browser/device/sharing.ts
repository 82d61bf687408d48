// The buttons that copy a text or share it to a chat app. See ShareMessage.razor.
import { translate } from '../page';
import { copyTextOf } from './clipboard';

export const isCancelled = (error: unknown): boolean => error instanceof DOMException && error.name === 'AbortError';

export function offerSharing(): void {
  for (const card of document.querySelectorAll('[data-share]')) addButtons(card);
}

function addButtons(card: Element): void {
  const text = card.querySelector<HTMLElement>('[data-share-text]');
  const sendButton = card.querySelector<HTMLElement>('[data-share-send]');
  const copyButton = card.querySelector<HTMLElement>('[data-share-copy]');
  const status = card.querySelector('[data-share-status]');
  if (!text || !sendButton || !copyButton || !status) return;

  const copy = async (): Promise<void> => {
    status.textContent = (await copyTextOf(text))
      ? translate('Đã sao chép. Đồng chí dán vào Zalo.', 'Copied. Paste it into Zalo.')
      : translate('Nhấn giữ đoạn đã chọn, rồi bấm Sao chép.', 'Touch and hold the selected text, then tap Copy.');
  };
  const send = (): Promise<void> =>
    navigator.share({ text: text.textContent }).catch((error) => (isCancelled(error) ? undefined : copy()));

  status.textContent = '';
  copyButton.hidden = false;
  copyButton.addEventListener('click', () => void copy());
  sendButton.hidden = typeof navigator.share !== 'function';
  sendButton.addEventListener('click', () => void send());
}
