// In the app on an iPhone's home screen, a download opens a viewer that has no way back. So files go to the share sheet there.
// In the browser inside a chat app, a download may do nothing. So a note says where it works.
import { onNativeSubmit } from '../forms/submitting';
import { button, element, main, translate } from '../page';
import { isIosApp } from './homeScreen';
import { isInAppBrowser, realBrowserAdvice } from './inAppBrowser';
import { isCancelled } from './sharing';

const FILE_LINK = /^\/files\/|\/signed\/|\/(word|pdf|excel)$/;
const FILE_FORM = /\/(word|pdf|rows|excel\/file|forms\/file)$/;

const note = element('p', { className: 'note soon floating no-print' });
note.setAttribute('role', 'status');

/** iOS 14 cannot share files. */
const usesShareSheet = (): boolean => isIosApp && 'canShare' in navigator;

export function helpWithDownloads(): void {
  if (usesShareSheet()) {
    onDownload((event, address, fields) => {
      event.preventDefault();
      void download(address, fields);
    });
  } else if (isInAppBrowser) {
    // We cannot detect whether the app can download or print, so show the advice but still let it try.
    onDownload(adviseRealBrowser);
    for (const print of document.querySelectorAll('[data-print]')) print.addEventListener('click', adviseRealBrowser);
  }
}

function onDownload(handle: (event: Event, address: string, fields?: FormData) => void): void {
  document.addEventListener('click', (event) => {
    const link = event.target instanceof Element ? event.target.closest('a') : null;
    if (!link || event.defaultPrevented || link.origin !== location.origin) return;
    if (link.hasAttribute('download') || FILE_LINK.test(link.pathname)) handle(event, link.href);
  });
  onNativeSubmit((event, form, clicked) => {
    const action = new URL(clicked.getAttribute('formaction') ?? form.getAttribute('action') ?? '', location.href);
    if (form.getAttribute('method') !== 'post' || !FILE_FORM.test(action.pathname)) return;
    const fields = new FormData(form);
    if (clicked.name) fields.append(clicked.name, clicked.value);
    handle(event, action.href, fields);
  });
}

function adviseRealBrowser(): void {
  const question = translate('Không tải hoặc in được?', 'Nothing was saved or printed?');
  const close = button(translate('Đóng', 'Close'), () => note.remove());
  show(`${question} ${realBrowserAdvice()} `, close);
}

/** Saves or shares a file that is on the device. */
export async function saveFile(file: File): Promise<void> {
  if (usesShareSheet()) await share(file);
  else saveNatively(file);
}

/** Saves or shares a file that is on the server. */
export async function saveFrom(href: string, name: string): Promise<void> {
  if (usesShareSheet()) await download(href);
  else clickDownload(href, name);
}

function saveNatively(file: File): void {
  clickDownload(URL.createObjectURL(file), file.name);
}

function clickDownload(href: string, name: string): void {
  element('a', { href, download: name }).click();
  if (isInAppBrowser) adviseRealBrowser();
}

async function download(address: string, fields?: FormData): Promise<void> {
  show(translate('Đang tải tệp…', 'Fetching the file…'));
  try {
    const response = await fetch(address, fields && { method: 'POST', body: fields });
    const name = fileNameOf(response);
    if (name) {
      const content = await response.blob();
      await share(new File([content], name, { type: content.type }));
    } else if (response.redirected || !fields) {
      // this page says why there is no file, or asks for a sign-in
      note.remove();
      location.assign(response.url);
    } else {
      showFailure();
    }
  } catch {
    showFailure();
  }
}

function fileNameOf(response: Response): string | undefined {
  const disposition = response.headers.get('Content-Disposition') ?? '';
  const encoded = /filename\*=UTF-8''([^;]+)/.exec(disposition)?.[1];
  return encoded && decodeURIComponent(encoded);
}

async function share(file: File): Promise<void> {
  note.remove();
  const content = { files: [file] };
  if (!navigator.canShare(content)) return saveNatively(file);
  try {
    await navigator.share(content);
  } catch (error) {
    if (isCancelled(error)) return;
    // The sheet opens only just after a tap, and a slow download takes longer.
    const save = button(translate('Lưu hoặc gửi tệp', 'Save or share'), () => share(file));
    show(`${file.name} `, save);
  }
}

function showFailure(): void {
  show(translate('Chưa tải được tệp. Đề nghị thử lại.', 'The file could not be fetched. Try again.'));
}

function show(...content: (Node | string)[]): void {
  note.replaceChildren(...content);
  main.append(note);
}
