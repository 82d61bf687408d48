import type { JsonObject } from '../model/json';
import { objectOf, stringOf } from '../model/json';
import type { Kinds } from '../model/kinds';
import type { Text } from '../model/text';
import type { Activity } from '../model/workflow';
import { withNotes } from '../model/workflow';
import { t, localise } from '../words/locale';
import type { StepMapping } from './stepMapping';
import { readInput, shortType } from './reading';

/** What became of one step of the file. `open`: somebody has to decide something; `idle`: it does nothing here; `same`: it runs as it did. */
export interface ConvertedStep {
  readonly step: string;
  readonly name: string;
  readonly type: string;
  readonly how: 'open' | 'nearest' | 'idle' | 'same';
  readonly originalBehaviour: Text | undefined;
  readonly open: Text | undefined;
}

export const convertedStepOf = (
  step: Activity,
  name: string,
  { type, originalBehaviour, open, idle }: StepMapping,
): ConvertedStep => ({
  step: step.id,
  name,
  type,
  how: open !== undefined ? 'open' : idle === true ? 'idle' : originalBehaviour === undefined ? 'same' : 'nearest',
  originalBehaviour,
  open,
});

/** Makes our step for one of Elsa's. It keeps the original content, and gets a note on what it was. */
export function stepFrom(
  activity: JsonObject,
  mapping: StepMapping,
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
    type: mapping.type,
    version: 1,
    ...(activity['en'] === undefined ? {} : { en: objectOf(activity['en']) }),
    ...mapping.properties,
    customProperties: {},
    metadata: {
      ...objectOf(activity['metadata']),
      displayText: name,
      ...(mapping.originalBehaviour === undefined ? {} : { original: JSON.stringify(activity) }),
    },
  };
  const note = [mapping.originalBehaviour, mapping.open]
    .flatMap((remark) => (remark === undefined ? [] : [localise(remark)]))
    .join(' ');
  return note === '' ? step : withNotes(step, [{ text: note, author: t('Nhập từ Elsa', 'Import from Elsa'), at }]);
}

/** Takes the name that somebody gave the step, else its text, else what it does. Generated names like "WriteLine1" are ignored. */
export function nameFor(activity: JsonObject, mapping: StepMapping, kinds: Kinds): string {
  const shown =
    stringOf(objectOf(activity['metadata'])['displayText']) ||
    stringOf(activity['displayName']) ||
    (hasGeneratedName(activity) ? '' : stringOf(activity['name']));
  if (shown !== '') return shown.trim();
  const ownText = readInput(activity, 'taskName', 'text', 'eventName', 'subject');
  return ownText === undefined || ownText.isScript || ownText.words.length > 60
    ? localise(mapping.defaultName ?? kinds.get(mapping.type)?.name ?? { vi: mapping.type })
    : ownText.words;
}

export const hasGeneratedName = (activity: JsonObject): boolean => {
  const [name, type] = [stringOf(activity['name']), shortType(activity)];
  return name === '' || (type !== '' && name.replace(/[\d_]+$/, '') === type);
};

/** Whether a person seems to have chosen the id, in our format. Programs generate base64, hexadecimal and numbers. */
export const isReadableId = (id: string): boolean =>
  /^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(id) && !/^[0-9a-f]{8,}$/.test(id) && !/\d{3}/.test(id);
