import type { JsonObject } from '../model/json';
import { objectsOf, stringOf } from '../model/json';
import { free, text } from '../model/text';
import { pathsFor } from '../words/drawingPaths';
import { t } from '../words/say';
import { relatedName } from '../words/unlistedPaths';
import { ConditionField } from './ConditionEditor';
import { useDrawn } from './drawn';
import { SelectField, TextField } from './fields';
import type { Edits } from './frame';
import { at, FrameContext, useFrame } from './frame';
import { ListEditor } from './ListEditor';
import { Loading } from './Loading';
import { Section } from './Section';

const sameSubject = { id: 'subject', label: text('Cùng đối tượng', 'The same subject') };

/** The other cases about which conditions may ask. */
export function RelatedEditor({ edits }: { readonly edits: Edits }) {
  const { vocabulary } = useFrame();
  const name = t('Hồ sơ liên quan', 'Other cases');
  const all = objectsOf(edits.value);
  const ids = new Set(all.map((related) => stringOf(related['id'])));
  return (
    <Section title={name} path={edits.path}>
      <ListEditor
        value={all}
        path={edits.path}
        name={name}
        change={(next, burst) => edits.change(next.length === 0 ? undefined : next, burst)}
        summary={(related) => relatedName(related, vocabulary)}
        fresh={() => ({ id: free('ho-so', ids), procedure: '', of: sameSubject.id })}
        addLabel={t('Thêm quy trình', 'Add a procedure')}
        empty={t('Điều kiện chưa hỏi đến hồ sơ nào khác.', 'Conditions ask about no other case.')}
        body={(item) => <Related edits={item} />}
      />
    </Section>
  );
}

function Related({ edits }: { readonly edits: Edits<JsonObject> }) {
  const frame = useFrame();
  const { vocabulary, kinds } = frame;
  const procedure = at(edits, 'procedure');
  const { found, isLoading } = useDrawn([stringOf(procedure.value)]);
  const theirPaths = pathsFor(found[0] ?? frame.workflow, vocabulary, kinds, undefined);
  return (
    <>
      <SelectField label={t('Quy trình', 'Procedure')} edits={procedure} options={vocabulary.published ?? []} />
      <SelectField
        label={t('Phạm vi', 'Scope')}
        edits={at(edits, 'of')}
        options={[sameSubject, ...vocabulary.places]}
      />
      {isLoading && <Loading />}
      <FrameContext value={{ ...frame, paths: theirPaths }}>
        <ConditionField label={t('Chỉ khi', 'Only when')} edits={at(edits, 'when')} />
      </FrameContext>
      <TextField label={t('Mã', 'Id')} edits={at(edits, 'id')} mono />
    </>
  );
}
