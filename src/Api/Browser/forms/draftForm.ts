// The form of a step or a sheet. Whatever is typed or submitted goes into the outbox, and is sent from there.
import { copiedAt } from '../device/copies';
import { updateDates } from '../device/offlinePage';
import { isUnsent, newId, rebased, type Entry, type FormItem } from '../outbox/items';
import { add, find, ownForms, ownItems, remove, update, watchOutbox } from '../outbox/outbox';
import { obstacleOf, PAUSE_IN_TYPING_MILLISECONDS, privateEntries, send, sendIfIdle } from '../outbox/sender';
import { button, isCopy, navigate, person, translate, signInAddress, work } from '../page';
import { connect } from '../server';
import { answersOf } from './answers';
import { Attachments } from './attachments';
import { addHiddenFields, entriesOf, fill, matchesForm, permitOf, type StoragePermit } from './entries';
import { needsOpenPage, noConnection, noteOf, showNote, signInAgain, type Note } from './notes';
import { onSubmit, submitNatively } from './submitting';

/** Only these are queued while offline. Any other button asks for a page, which is of no use later. */
const FINISHING_ACTS = ['send', 'submit', 'hand-out'];

export class DraftForm {
  /** The id of this window's item. */
  readonly id = newId();
  readonly ready: Promise<void>;

  private readonly permit: StoragePermit;
  private readonly attachments: Attachments;
  private readonly draftField: HTMLInputElement;
  private writing: Promise<unknown>;
  private pauseTimer: number | undefined;
  private notice: Note | undefined;
  /** The button whose response this page waits for. 'earlier' means that it was clicked on an earlier visit. */
  private clicked: HTMLButtonElement | 'earlier' | undefined;
  private hasUnwrittenInput = false;
  private isFilling = false;
  private isLeaving = false;
  /** Some restored values have no field on this page. */
  private lacksFields = false;

  constructor(
    readonly form: HTMLFormElement,
    loading: Promise<void>,
  ) {
    this.permit = permitOf(form);
    this.attachments = new Attachments(form);
    this.draftField = form.elements.namedItem('draft') as HTMLInputElement;
    privateEntries.set(this.id, this.splitEntries().withheld);
    this.ready = loading.then(() => this.restore()).then(() => watchOutbox(() => this.syncWithItem()));
    this.writing = this.ready;

    // values that the browser restores automatically would overwrite the draft
    form.autocomplete = 'off';
    form.addEventListener('input', () => this.onInput());
    form.addEventListener('change', () => void this.writing.then(() => needsOpenPage() && sendIfIdle(work)));
    onSubmit(form, (event, clicked) => {
      // such a button downloads a file, and the page stays open
      if (clicked.hasAttribute('formaction')) return;
      event.preventDefault();
      void this.onButtonClick(clicked);
    });
    addEventListener('beforeunload', (event) => {
      const isStuck = obstacleOf(work) !== undefined || this.item?.state === 'failed';
      if (isStuck && needsOpenPage() && !this.isLeaving) event.returnValue = true;
    });
  }

  get draftVersion(): string {
    return this.draftField.value;
  }

  private get item(): FormItem | undefined {
    return find<FormItem>(this.id);
  }

  private splitEntries(): { entries: Entry[]; withheld: Entry[] } {
    const all = entriesOf(this.form);
    return {
      entries: all.filter(([name]) => !this.permit.isPrivate(name)),
      withheld: all.filter(([name]) => this.permit.isPrivate(name)),
    };
  }

  /** The form's current content, as an item without unsaved changes. */
  private snapshot(): FormItem {
    return {
      kind: 'form',
      id: this.id,
      person,
      work,
      page: location.pathname,
      title: this.permit.title,
      state: 'saved',
      changedAt: Date.now(),
      isDelayed: isCopy,
      isInMemory: !this.permit.isGranted,
      action: this.form.getAttribute('action') ?? location.pathname,
      draftAddress: this.form.hasAttribute('data-typed') ? this.form.dataset['save'] : undefined,
      draft: this.draftVersion,
      entries: this.splitEntries().entries,
      answers: answersOf(this.form),
      revision: 0,
      savedRevision: 0,
      needsPrivate: false,
    };
  }

  /** Restores the content from an earlier visit, if it is newer than this page. */
  private async restore(): Promise<void> {
    if (this.isOutdated() && !this.hasUnwrittenInput) return this.leave(location.pathname + location.search);
    const copyTime = copiedAt(location.pathname);
    const ofPage = ownForms().filter((item) => item.page === location.pathname && item.entries.length > 0);
    const isNewer = (item: FormItem): boolean =>
      isCopy
        ? item.state === 'waiting' || (item.state !== 'failed' && item.changedAt > (copyTime ?? 0))
        : item.state === 'waiting' && (item.request !== undefined || Number(item.draft) >= Number(this.draftVersion));
    const earlier = ofPage.filter((item) => isNewer(item) && matchesForm(this.form, item.entries)).at(-1);

    if (earlier && this.permit.isGranted && !this.hasUnwrittenInput) {
      await this.takeOver(earlier);
    } else if (!isCopy) {
      const reason = ofPage.find((item) => item.state === 'unfinished')?.reason;
      if (reason) this.notice = { when: 'refused', content: [reason] };
      await remove(ofPage.filter((item) => item.state === 'saved'));
      // if the connection is lost now, the older copy of this page must show today's draft
      if (copyTime !== undefined && this.draftVersion !== '0') await add(this.snapshot());
    }
    if (isCopy) updateDates(this.form, !earlier && this.draftVersion === '0');
  }

  /** A later draft reached the server while this page was loading, as when somebody reloads right after typing. */
  private isOutdated(): boolean {
    const now = Date.now();
    const requestedAt = now - performance.now();
    const ofPage = ownForms().filter((item) => item.page === location.pathname);
    const saved = ofPage.filter((item) => item.state === 'saved' || item.state === 'unfinished');
    const later = saved.filter((item) => Number(item.draft) > Number(this.draftVersion));
    // a time in the future would reload the page again and again, after the device's clock was set back
    return !isCopy && later.some((item) => item.changedAt >= requestedAt && item.changedAt <= now);
  }

  private async takeOver(earlier: FormItem): Promise<void> {
    this.isFilling = true;
    this.attachments.restore(earlier.entries);
    fill(this.form, earlier.entries);
    this.lacksFields = addHiddenFields(this.form, earlier.entries);
    this.isFilling = false;
    if (earlier.press) this.clicked = 'earlier';
    if (earlier.needsPrivate) privateEntries.delete(this.id);
    const restored = translate('Đã lấy lại nội dung đồng chí gõ trước đó.', 'Your draft has been restored.');
    if (!isCopy && !earlier.press && !earlier.needsPrivate) this.notice = { when: 'notice', content: [restored] };
    await update<FormItem>(earlier.id, (item) => ({ ...item, id: this.id }));
  }

  private onInput(): void {
    if (this.isFilling || !this.form.hasAttribute('data-typed')) return;
    // a script that only recounts a sum must not cancel the submission
    if (this.clicked && this.isUnchanged()) return;
    // typing cancels a submission that is still waiting
    const resendAdvice = translate(
      'Nội dung đã sửa. Xong thì bấm gửi lại.',
      'You have made changes. Submit the form again when you are ready.',
    );
    if (this.clicked) this.notice = { when: 'refused', content: [resendAdvice] };
    else if (this.notice?.content[0] !== resendAdvice) this.notice = undefined;
    this.clicked = undefined;
    if (!this.hasUnwrittenInput) this.writing = this.writing.then(() => this.write());
    this.hasUnwrittenInput = true;
    clearTimeout(this.pauseTimer);
    this.pauseTimer = setTimeout(() => sendIfIdle(work), PAUSE_IN_TYPING_MILLISECONDS);
  }

  private isUnchanged(): boolean {
    const { entries, withheld } = this.splitEntries();
    return JSON.stringify([entries, withheld]) === JSON.stringify([this.item?.entries, privateEntries.get(this.id)]);
  }

  private async write(press?: Entry): Promise<void> {
    this.hasUnwrittenInput = false;
    const snapshot = this.snapshot();
    const { withheld } = this.splitEntries();
    const hasNewPrivate = JSON.stringify(withheld) !== JSON.stringify(privateEntries.get(this.id) ?? withheld);
    privateEntries.set(this.id, withheld);
    const change = (item: FormItem): FormItem => {
      const typed = {
        ...item,
        entries: snapshot.entries,
        answers: snapshot.answers,
        changedAt: snapshot.changedAt,
        revision: item.revision + 1,
        needsPrivate: item.needsPrivate || hasNewPrivate,
      };
      if (item.isConflict) return typed;
      const request = item.request?.isPress ? undefined : item.request;
      const isDelayed = item.isDelayed || item.press !== undefined;
      return { ...typed, state: 'waiting', press, request, isDelayed, reason: undefined, next: undefined };
    };
    await update(this.id, change, snapshot);
  }

  private async onButtonClick(clicked: HTMLButtonElement): Promise<void> {
    // a double tap must not replace a submission that may have arrived
    if (this.isLeaving || (this.clicked === clicked && this.item?.state !== 'failed')) return;
    this.notice = undefined;
    await this.attachments.stored;
    const hasOtherFiles = [...this.form.querySelectorAll('input')].some((input) => input.files?.length);
    const finishes = clicked.name !== 'act' || FINISHING_ACTS.includes(clicked.value);
    if (!finishes || hasOtherFiles) return this.submitIfOnline(clicked);

    const press: Entry = [clicked.name || '_button', clicked.value];
    const isWaitingAlready = (): boolean => String(this.item?.press) === String(press);
    this.writing = this.writing.then(() => (isWaitingAlready() ? undefined : this.write(press)));
    await this.writing;
    this.clicked = clicked;
    await send(work);
    if (obstacleOf(work) === 'signed-out' && !needsOpenPage()) this.leave(`${signInAddress()}&old=1`);
  }

  /** Posts the form as it does without script, once the server is known to answer. */
  private async submitIfOnline(clicked: HTMLButtonElement): Promise<void> {
    this.notice = { when: 'sending', content: [translate('Đang kết nối…', 'Connecting…')] };
    await this.writing;
    this.syncWithItem();
    const isWaiting = ownItems().some((item) => item.work === work && item.state === 'waiting');
    const obstacle = isWaiting ? await send(work).then(() => obstacleOf(work)) : await connect();
    if (!obstacle) return this.handToBrowser(clicked);

    const rowPage = clicked.value.replace(/^(record|open):/, '/work-items/');
    if (copiedAt(rowPage) !== undefined && !needsOpenPage()) return this.leave(rowPage);
    const offlineMessage = [
      noConnection(),
      translate('Nút này cần có mạng. Nội dung vẫn còn.', 'You need to be online to do this. Nothing has been lost.'),
    ];
    this.notice = { when: obstacle, content: obstacle === 'away' ? offlineMessage : signInAgain(needsOpenPage()) };
    this.syncWithItem();
  }

  private async handToBrowser(clicked: HTMLButtonElement): Promise<void> {
    if (this.isLeaving) return;
    this.isLeaving = true;
    this.attachments.useServerIds();
    // the page that answers will show this content, and then removes the item
    if (!this.item?.isConflict)
      await update<FormItem>(this.id, (item) => ({ ...item, next: item.action, isDelayed: false }));
    submitNatively(this.form, clicked);
    this.allowClicksAfterDelay();
  }

  /** Opens the result. Clears `isDelayed` so that no later page reports it, even if the user leaves at once. */
  private async showAnswer(address: string): Promise<void> {
    this.isLeaving = true;
    await update<FormItem>(this.id, (item) => (item.state === 'arrived' ? { ...item, isDelayed: false } : item));
    this.leave(address);
  }

  private leave(address: string): void {
    this.isLeaving = true;
    navigate(address);
    this.allowClicksAfterDelay();
  }

  /** The next page may fail to load, or the user may stop it. */
  private allowClicksAfterDelay(): void {
    setTimeout(() => (this.isLeaving = false), 10_000);
  }

  /** Updates the page from its outbox item, which another window may have sent. */
  private syncWithItem(): void {
    const { item, clicked } = this;
    if (this.isLeaving) return;
    if (item && clicked && item.state !== 'waiting') {
      this.clicked = undefined;
      if (item.next) return void this.showAnswer(item.next);
      // the server answers this form with a page, which only a native submit can show
      if (!item.reason && clicked !== 'earlier') return void this.handToBrowser(clicked);
      if (!item.reason) return this.leave(location.pathname);
    }
    const hasNewDraft = item !== undefined && item.draft !== this.draftVersion;
    if (item) this.draftField.value = item.draft;
    const isSettled = item !== undefined && !isUnsent(item) && !this.hasUnwrittenInput;
    if (this.lacksFields && isSettled && !isCopy) return this.leave(`${location.pathname}?done=restored`);
    if (hasNewDraft && !item.press && !this.lacksFields) this.form.dispatchEvent(new Event('kept', { bubbles: true }));
    showNote(this.form, item?.isConflict ? this.conflictNote(item) : this.currentNote(), item?.status);
  }

  private currentNote(): Note | undefined {
    const note = noteOf(this.item);
    const isMoreUrgent = this.notice?.when === 'notice' && note !== undefined && note.when !== 'notice';
    const warnsOfLoss = obstacleOf(work) !== undefined && needsOpenPage();
    return isMoreUrgent || warnsOfLoss ? note : (this.notice ?? note);
  }

  private conflictNote({ reason = '', otherDraft }: FormItem): Note {
    // a new page shows the server's version, beside whatever the device has stored
    const compare = button(translate('Xem bản kia', 'View the other version'), () =>
      needsOpenPage() ? open(location.pathname) : this.leave(location.pathname),
    );
    if (otherDraft === undefined) return { when: 'refused', content: [reason, ' ', compare] };
    const overwrite = button(translate('Lưu nội dung ở đây', 'Save this version'), async () => {
      await update<FormItem>(this.id, (item) => rebased(item, otherDraft));
      await send(work);
    });
    return { when: 'refused', content: [reason, ' ', overwrite, ' ', compare] };
  }
}
