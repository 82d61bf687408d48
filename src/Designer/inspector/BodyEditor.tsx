import { withBody } from '../model/defaults';
import type { Json, JsonObject } from '../model/json';
import { objectOf, stringOf } from '../model/json';
import type { Option } from '../model/kinds';
import { activityOf } from '../model/workflow';
import { t } from '../words/locale';
import type { Edits } from './context';
import { at, useInspector } from './context';
import type { Control } from './fields';
import { SelectField } from './fields';
import { PathField } from './pickers';

/** Who votes or meets: a body at a place, or the one that the competence table names. */
export function BodyEditor({ edits, label, others }: Control & { readonly others: readonly Option[] }) {
  const { vocabulary, workflow, step = '', changeStep } = useInspector();
  const change = (body: Json | undefined): void => {
    const isVote = activityOf(workflow, step)?.type === 'Procedures.Vote';
    if (isVote && body !== undefined) changeStep((vote) => withBody(vote, body), 'body');
    else edits.change(body);
  };
  const bodyEdits: Edits<JsonObject> = { value: objectOf(edits.value), path: edits.path, change };
  const isFromList = bodyEdits.value?.['rows'] !== undefined;
  const kind = isFromList
    ? 'rows'
    : typeof edits.value === 'string'
      ? edits.value
      : stringOf(bodyEdits.value?.['kind']);
  const byTable = kind === 'proposer' || kind === 'decider';
  const options = [
    ...vocabulary.bodies,
    ...[
      {
        id: 'proposer',
        label: { vi: 'Cấp đề nghị theo bảng thẩm quyền', en: 'The proposing body of the competence table' },
      },
      {
        id: 'decider',
        label: { vi: 'Cấp quyết định theo bảng thẩm quyền', en: 'The deciding body of the competence table' },
      },
    ].filter((option) => !vocabulary.bodies.some((body) => body.id === option.id)),
    ...others,
  ];
  const bodyOf = (next: string): Json => {
    if (next === 'proposer' || next === 'decider') return next;
    if (next === 'rows') return { rows: '' };
    if (next.startsWith('cell-')) return { kind: next, of: 'cell' };
    const place = bodyEdits.value?.['of'] ?? 'cell';
    return { kind: next, of: place === 'cell' ? 'grassroots' : place };
  };
  return (
    <>
      <SelectField
        label={label}
        edits={{
          value: kind,
          path: edits.path,
          change: (next) => change(next === undefined ? undefined : bodyOf(stringOf(next))),
        }}
        options={options}
      />
      {isFromList && <PathField label={t('Danh sách', 'List')} edits={at(bodyEdits, 'rows')} />}
      {!isFromList && !byTable && kind !== '' && (
        <SelectField label={t('Ở', 'Level')} edits={at(bodyEdits, 'of')} options={vocabulary.places} />
      )}
    </>
  );
}
