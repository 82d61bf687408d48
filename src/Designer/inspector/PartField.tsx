import { activityOf } from '../model/workflow';
import { t } from '../words/locale';
import { SelectField } from './fields';
import type { Edits } from './context';
import { useInspector } from './context';

/** Ties a field or an assignee to one part of a meeting, an election or a campaign. Other steps have no parts. */
export function PartField({ edits, empty }: { readonly edits: Edits; readonly empty: string }) {
  const { workflow, step = '', kinds } = useInspector();
  const parts = kinds.get(activityOf(workflow, step)?.type ?? '')?.parts ?? [];
  const isOfStep = /^(fields|who)\[\d+\]\.part$/.test(edits.path);
  if (parts.length === 0 || !isOfStep) return null;
  return <SelectField label={t('Thuộc phần', 'Part')} edits={edits} options={parts} empty={empty} />;
}
