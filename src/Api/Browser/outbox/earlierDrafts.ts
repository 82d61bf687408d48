// Earlier releases kept unsent drafts in localStorage, under "typed:PERSON:PAGE".
import { person, translate } from '../page';
import type { Entry } from './items';
import { add, find } from './outbox';
import { privateEntries } from './sender';

interface EarlierDraft {
  path: string;
  entries: Entry[];
  draft: string;
  address: string;
  at: number;
}

function readEarlierDrafts(): [string, EarlierDraft][] {
  try {
    const keys = Object.keys(localStorage).filter((key) => key.startsWith(`typed:${person}:`));
    return keys.map((key) => [key, JSON.parse(localStorage.getItem(key) ?? '') as EarlierDraft]);
  } catch {
    return [];
  }
}

export async function importEarlierDrafts(): Promise<void> {
  for (const [id, earlier] of readEarlierDrafts()) {
    // its entries include the private ones
    privateEntries.set(id, []);
    await add({
      kind: 'form',
      id,
      person,
      work: earlier.path.replace(/\/(check|preview)$/, ''),
      page: earlier.path,
      title: translate('Bản nháp trên máy', 'Draft on this device'),
      state: 'waiting',
      changedAt: earlier.at,
      isDelayed: true,
      isInMemory: false,
      action: earlier.path,
      draftAddress: earlier.address,
      draft: earlier.draft,
      entries: earlier.entries.filter(([name]) => name !== 'draft'),
      answers: earlier.entries.filter(([name, value]) => /^(f\.|comment|passage\.)/.test(name) && value !== ''),
      revision: 1,
      savedRevision: 0,
      needsPrivate: false,
    });
    if (!find(id)?.isInMemory) localStorage.removeItem(id);
  }
}
