// Puts the photos and files of a step into the outbox as soon as they are chosen, and shows the status of each.
import { isFileId, newFileId, type Entry, type FileItem } from '../outbox/items';
import { addFile, find, ownFiles, remove, watchOutbox } from '../outbox/outbox';
import { sendIfIdle } from '../outbox/sender';
import { element, person, render, translate, work } from '../page';
import { fieldsOf, permitOf, expandParents } from './entries';
import { shrink } from './photos';

/** The input "upload.x" chooses files for the field "f.x". */
const UPLOAD = 'upload.';

export class Attachments {
  /** Resolves when every chosen file is in the outbox. */
  stored: Promise<void> = Promise.resolve();

  private readonly statuses = new Map<string, HTMLElement>();

  constructor(private readonly form: HTMLFormElement) {
    form.addEventListener('change', ({ target }) => {
      if (target instanceof HTMLInputElement && target.name.startsWith(UPLOAD)) this.enqueueFiles(target);
    });
    form.addEventListener('click', (event) => {
      const camera = event.target instanceof Element && event.target.closest<HTMLElement>('[data-photo]');
      if (!camera) return;
      event.preventDefault();
      this.chooseScans(camera);
    });
    watchOutbox(() => this.show());
  }

  /** Adds a line for each file that the user chose on an earlier visit. */
  restore(entries: Entry[]): void {
    for (const input of this.form.querySelectorAll<HTMLInputElement>(`[name^="${UPLOAD}"]`)) {
      const shown = fieldsOf(this.form).filter((field) => field.name === fieldOf(input));
      for (const [, id] of entries.filter(([name]) => name === fieldOf(input))) {
        const same = shown.find((field) => field.value === (find<FileItem>(id)?.fileId ?? id));
        if (same) same.value = id;
        else this.addLine(input, id);
      }
    }
  }

  /** Replaces local file ids with the server's ids, before a native submit. */
  useServerIds(): void {
    for (const field of fieldsOf(this.form).filter((field) => isFileId(field.value)))
      field.value = find<FileItem>(field.value)?.fileId ?? '';
  }

  private chooseScans(camera: HTMLElement): void {
    const accept = 'image/jpeg,image/png,application/pdf';
    const chooser = element('input', { type: 'file', accept, multiple: true, hidden: true });
    chooser.addEventListener('change', () => this.enqueueFiles(chooser, camera.dataset['photo']));
    // iOS can lose the photo of an input that is not on the page
    document.body.append(chooser);
    chooser.click();
  }

  private enqueueFiles(input: HTMLInputElement, scanAddress?: string): void {
    const files = [...(input.files ?? [])];
    // the pages of a paper keep their order
    this.stored = this.stored.then(async () => {
      await this.dropRefused(input);
      for (const file of files) await this.store(file, input, scanAddress);
      input.value = '';
      sendIfIdle(work);
    });
  }

  /** A new choice replaces the files of this field that the server has refused. */
  private async dropRefused(input: HTMLInputElement): Promise<void> {
    const boxes = fieldsOf(this.form).filter(
      (box) => box.name === fieldOf(input) && find(box.value)?.state === 'failed',
    );
    for (const box of boxes) box.closest('.attachment')?.remove();
    await remove(boxes.map((box) => ({ id: box.value })));
  }

  private async store(file: File, input: HTMLInputElement, scanAddress?: string): Promise<void> {
    const permit = permitOf(this.form);
    const item: FileItem = {
      kind: 'file',
      id: newFileId(),
      person,
      work,
      title: permit.title,
      state: 'waiting',
      changedAt: Date.now(),
      isDelayed: false,
      isInMemory: !permit.isGranted || (!scanAddress && permit.isPrivate(input.name)),
      name: file.name,
      scanAddress,
    };
    // An unreadable file is sent as an empty one. The server refuses it, so the user sees an error.
    const content = await new Response(await shrink(file)).arrayBuffer().catch(() => new ArrayBuffer(0));
    if (!scanAddress) {
      // Add the file to the form before storing it. If it is lost in between, it is reported as missing.
      this.addLine(input, item.id, file.name);
      this.form.dispatchEvent(new Event('input'));
    }
    await addFile(item, content);
  }

  private addLine(input: HTMLInputElement, id: string, name = find<FileItem>(id)?.name): void {
    const box = element('input', { type: 'checkbox', id, name: fieldOf(input), value: id, checked: true });
    const label = element('label', { htmlFor: id }, name ?? translate('Tệp đính kèm', 'Attached file'));
    const status = element('small', {});
    input.before(element('div', { className: 'choice attachment' }, box, label, status));
    expandParents(input);
    this.statuses.set(id, status);
  }

  private show(): void {
    const cameras = [...this.form.querySelectorAll<HTMLElement>('[data-photo]')];
    for (const file of ownFiles()) {
      const camera = cameras.find((camera) => camera.dataset['photo'] === file.scanAddress);
      const links = camera?.parentElement?.querySelector('.photos');
      if (links && file.state !== 'arrived' && !this.statuses.get(file.id)?.isConnected) {
        this.statuses.set(file.id, links.appendChild(element('small', {})));
        expandParents(links);
      }
    }
    for (const [id, status] of this.statuses) {
      const file = find<FileItem>(id);
      status.className = file?.state === 'failed' ? 'error' : '';
      render(status, file ? [statusOf(file)] : []);
    }
  }
}

const fieldOf = (input: HTMLInputElement): string => input.name.replace(UPLOAD, 'f.');

function statusOf(file: FileItem): Node | string {
  if (file.state === 'failed') return file.reason ?? '';
  if (file.state === 'waiting')
    return file.isDelayed ? translate('Chưa gửi', 'Not sent') : translate('Đang gửi…', 'Sending…');
  const label = file.scanAddress ? translate('Ảnh mới', 'New photo') : translate('Đã tải lên', 'Uploaded');
  return element('a', { href: `/files/${file.fileId}`, target: '_blank' }, label);
}
