import type { JsonObject } from '../model/json';
import { objectOf, stringOf } from '../model/json';
import type { Kinds } from '../model/kinds';
import type { Text } from '../model/text';
import type { Activity } from '../model/workflow';
import { withNotes } from '../model/workflow';
import { t, words } from '../words/say';
import type { Nearest } from './nearest';
import { said, shortType } from './reading';

/** What became of one step of the file. `open`: somebody has to decide something; `idle`: it does nothing here; `same`: it runs as it did. */
export interface Became {
  readonly step: string;
  readonly name: string;
  readonly type: string;
  readonly how: 'open' | 'nearest' | 'idle' | 'same';
  readonly did: Text | undefined;
  readonly open: Text | undefined;
}

export const becameOf = (step: Activity, name: string, { type, did, open, idle }: Nearest): Became => ({
  step: step.id,
  name,
  type,
  how: open !== undefined ? 'open' : idle === true ? 'idle' : did === undefined ? 'same' : 'nearest',
  did,
  open,
});

/** Makes our step for one of Elsa's. It keeps the original content, and gets a note on what it was. */
export function stepFrom(
  activity: JsonObject,
  nearest: Nearest,
  {
    id,
    called,
    name,
    at,
  }: { readonly id: string; readonly called: string; readonly name: string; readonly at: string },
): Activity {
  const step: Activity = {
    id,
    name: called,
    type: nearest.type,
    version: 1,
    ...(activity['en'] === undefined ? {} : { en: objectOf(activity['en']) }),
    ...nearest.own,
    customProperties: {},
    metadata: {
      ...objectOf(activity['metadata']),
      displayText: name,
      ...(nearest.did === undefined ? {} : { original: JSON.stringify(activity) }),
    },
  };
  const note = [nearest.did, nearest.open].flatMap((each) => (each === undefined ? [] : [words(each)])).join(' ');
  return note === '' ? step : withNotes(step, [{ text: note, author: t('Nhập từ Elsa', 'Import from Elsa'), at }]);
}

/** Takes the name that somebody gave the step, else its text, else what it does. Generated names like "WriteLine1" are ignored. */
export function nameFor(activity: JsonObject, nearest: Nearest, kinds: Kinds): string {
  const shown =
    stringOf(objectOf(activity['metadata'])['displayText']) ||
    stringOf(activity['displayName']) ||
    (isAutomatic(activity) ? '' : stringOf(activity['name']));
  if (shown !== '') return shown.trim();
  const spoken = said(activity, 'taskName', 'text', 'eventName', 'subject');
  return spoken === undefined || spoken.isScript || spoken.words.length > 60
    ? words(nearest.called ?? kinds.get(nearest.type)?.name ?? { vi: nearest.type })
    : spoken.words;
}

export const isAutomatic = (activity: JsonObject): boolean => {
  const [name, type] = [stringOf(activity['name']), shortType(activity)];
  return name === '' || (type !== '' && name.replace(/[\d_]+$/, '') === type);
};

/** Whether a person seems to have chosen the id, in our format. Programs generate base64, hexadecimal and numbers. */
export const isChosen = (id: string): boolean =>
  /^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(id) && !/^[0-9a-f]{8,}$/.test(id) && !/\d{3}/.test(id);
