import { useSession } from '../session/context';
import { withProperty } from '../model/edits';
import type { Json } from '../model/json';
import { listOf, objectOf, objectsOf, stringOf, stringsOf } from '../model/json';
import { textOf } from '../model/text';
import { activityOf } from '../model/workflow';
import { t, localise } from '../words/locale';
import { useInspector } from './context';

/**
 * Two dates of one form, typed in the wrong order, give a negative number of days. This shows a button that makes the
 * form refuse that order.
 */
export function DateOrder({ term }: { readonly term: Json | undefined }) {
  const session = useSession();
  const { workflow, locked } = useInspector();
  const [from = '', to = ''] = stringsOf(objectOf(term)['daysBetween']);
  const [step = ''] = to.split('.');
  const fields = objectsOf(activityOf(workflow, step)?.['fields']);
  const [first, last] = [from, to].map((path) => fields.find((field) => `${step}.${stringOf(field['id'])}` === path));
  if (locked || first === undefined || last === undefined || first === last || listOf(last['notBefore']).length > 0)
    return null;

  const [firstName, lastName] = [first, last].map((field) => localise(textOf(field)));
  const limit = withProperty(step, ['fields', fields.indexOf(last), 'notBefore'], [stringOf(first['id'])]);
  return (
    <p className="caution">
      {t(
        `Biểu mẫu đang nhận cả “${lastName}” trước “${firstName}”. `,
        `The form still accepts “${lastName}” before “${firstName}”. `,
      )}
      <button type="button" className="pick small" onClick={() => session.edit(limit)}>
        {t('Không nhận nữa', 'Prevent this')}
      </button>
    </p>
  );
}
