// The script of every page. See docs/developers/decisions/form-posts-are-idempotent.md.
import './polyfills';
import '../Host/wwwroot/site.js';
import '../Host/wwwroot/sheet.js';
import '../Host/wwwroot/step.js';
import '../Host/wwwroot/rows.js';
import './forms/withoutHas';
import { loadDevice, refreshCopies } from './device/copies';
import { showCopyNote } from './device/offlinePage';
import { showDevicePage } from './device/devicePage';
import { helpWithDownloads } from './device/downloads';
import { loadPersistence } from './device/persistence';
import { offerSharing } from './device/sharing';
import { guardSignOut } from './device/signOut';
import { showConflicts } from './forms/conflicts';
import { DraftForm } from './forms/draftForm';
import { offerDefaultAnswers } from './forms/entries';
import { pointOutKnownFigures } from './forms/knownFigures';
import { offerPasskey } from './forms/passkey';
import { guardPlainForms } from './forms/plainForms';
import { keepTotals } from './forms/totals';
import { importEarlierDrafts } from './outbox/earlierDrafts';
import { showOutbox } from './outbox/list';
import { loadOutbox } from './outbox/outbox';
import { keepSending } from './outbox/sender';
import { sealEarlierItems } from './outbox/storage';
import { tidyOutbox } from './outbox/tidying';

async function load(): Promise<void> {
  await Promise.all([loadDevice(), loadOutbox(), loadPersistence()]);
  await importEarlierDrafts();
  await sealEarlierItems();
  await tidyOutbox();
}

// The forms listen at once, because somebody may type before the device's storage has answered.
const loading = load();
const form = document.querySelector<HTMLFormElement>('form[data-save]');
const draftForm = form && new DraftForm(form, loading);
if (form) offerDefaultAnswers(form);
guardPlainForms();
guardSignOut();
helpWithDownloads();
offerSharing();
offerPasskey();
keepTotals();
pointOutKnownFigures();

void (draftForm?.ready ?? loading).then(() => {
  showCopyNote();
  showOutbox();
  showConflicts(draftForm);
  showDevicePage();
  keepSending();
  return refreshCopies();
});

// A page that is restored from the back/forward cache does not know what was sent meanwhile.
addEventListener('pageshow', (event) => {
  if (event.persisted && form) location.reload();
});
