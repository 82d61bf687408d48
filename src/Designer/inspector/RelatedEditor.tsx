import type { JsonObject } from '../model/json';
import { objectsOf, stringOf } from '../model/json';
import { text, uniqueId } from '../model/text';
import { t } from '../words/locale';
import { relatedName } from '../words/unlistedPaths';
import { pathsFor } from '../words/workflowPaths';
import { ConditionField } from './ConditionEditor';
import type { Edits } from './context';
import { asList, at, InspectorContext, useInspector } from './context';
import { SelectField, TextField } from './fields';
import { ListEditor } from './ListEditor';
import { Loading } from './Loading';
import { usePublishedWorkflows } from './publishedWorkflows';
import { Section } from './Section';

const sameSubject = { id: 'subject', label: text('Cùng đối tượng', 'Same subject') };

/** The other cases about which conditions may ask. */
export function RelatedEditor({ edits }: { readonly edits: Edits }) {
  const { vocabulary } = useInspector();
  const name = t('Hồ sơ liên quan', 'Related cases');
  const all = objectsOf(edits.value);
  const ids = new Set(all.map((related) => stringOf(related['id'])));
  return (
    <Section title={name} path={edits.path}>
      <ListEditor
        {...asList(edits)}
        name={name}
        summary={(related) => relatedName(related, vocabulary)}
        initial={() => ({ id: uniqueId('ho-so', ids), procedure: '', of: sameSubject.id })}
        addLabel={t('Thêm quy trình', 'Add a procedure')}
        empty={t('Điều kiện chưa hỏi đến hồ sơ nào khác.', 'No related cases.')}
        body={(item) => <Related edits={item} />}
      />
    </Section>
  );
}

function Related({ edits }: { readonly edits: Edits<JsonObject> }) {
  const inspector = useInspector();
  const { vocabulary, kinds } = inspector;
  const procedure = at(edits, 'procedure');
  const { found, isLoading } = usePublishedWorkflows([stringOf(procedure.value)]);
  const theirPaths = pathsFor(found[0] ?? inspector.workflow, vocabulary, kinds, undefined);
  return (
    <>
      <SelectField label={t('Quy trình', 'Procedure')} edits={procedure} options={vocabulary.published ?? []} />
      <SelectField
        label={t('Phạm vi', 'Scope')}
        edits={at(edits, 'of')}
        options={[sameSubject, ...vocabulary.places]}
      />
      {isLoading && <Loading />}
      <InspectorContext value={{ ...inspector, paths: theirPaths }}>
        <ConditionField label={t('Chỉ khi', 'Only when')} edits={at(edits, 'when')} />
      </InspectorContext>
      <TextField label={t('Mã', 'ID')} edits={at(edits, 'id')} mono />
    </>
  );
}
