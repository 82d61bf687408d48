import { stringsOf } from '../model/json';
import { plural } from '../model/text';
import { t } from '../words/locale';
import { describeTerm } from '../words/sentences';
import type { Edits } from './context';
import { asList, at, useInspector } from './context';
import { ListEditor } from './ListEditor';
import { RulesField } from './pickers';
import { Section } from './Section';
import { TermField } from './TermEditor';

/** Edits the rules that a case reads on a fixed date, such as the end of the rated year. */
export function RulesOnEditor({ edits }: { readonly edits: Edits }) {
  const inspector = useInspector();
  const name = t('Quy định lấy theo một ngày khác', 'Rules as of another date');
  const groupOf = (pattern: string): { readonly id: string; readonly label: string } => {
    const count = inspector.vocabulary.rules.filter((rule) => rule.id.startsWith(pattern.slice(0, -1))).length;
    return { id: pattern, label: t(`Cả nhóm ${count} quy định`, `Group of ${plural(count, 'rule')}`) };
  };
  return (
    <Section title={name} path={edits.path}>
      <ListEditor
        {...asList(edits)}
        name={name}
        summary={(row) => describeTerm(row['on'], inspector)}
        initial={() => ({ rules: [], on: 'today' })}
        addLabel={t('Thêm ngày áp dụng', 'Add a date')}
        empty={t('Mọi quy định lấy theo ngày thực hiện bước.', 'All rules apply as of the step’s event date.')}
        body={(item, row) => (
          <>
            <RulesField
              label={t('Các quy định', 'Rules')}
              edits={at(item, 'rules')}
              extra={stringsOf(row['rules'])
                .filter((id) => id.endsWith('*'))
                .map(groupOf)}
            />
            <TermField label={t('Lấy theo ngày', 'As of')} edits={at(item, 'on')} />
          </>
        )}
      />
    </Section>
  );
}
