import { hasTotal, isNumber, TotalSuffix } from '../model/fieldTypes';
import type { JsonObject } from '../model/json';
import { text } from '../model/text';
import { activityOf } from '../model/workflow';
import { t } from '../words/locale';
import { describePath, stepGroup } from '../words/paths';
import type { Edits } from './context';
import { at, useInspector } from './context';
import { CheckField, SelectField } from './fields';

/** Whether a column of numbers has a total, and which other field that total must equal. */
export function TotalSettings({ edits, column }: { readonly edits: Edits<JsonObject>; readonly column: JsonObject }) {
  const { paths, step, workflow } = useInspector();
  const formPaths = [...paths.values()].filter(({ path, group, label, isUnlisted }) => {
    const [head] = path.split('.');
    const isOfOtherStep = head !== step && activityOf(workflow, head ?? '') !== undefined;
    const isOwn = group === stepGroup && !path.endsWith(TotalSuffix);
    return !isUnlisted && !label.includes(' › ') && (isOwn || isOfOtherStep);
  });
  const amounts = formPaths.filter(({ type }) => isNumber(type) && type === column['type']);
  return (
    <>
      <CheckField
        label={t('Có dòng tổng cộng', 'Show a total')}
        edits={{
          value: hasTotal(column),
          path: `${edits.path}.total`,
          change: (next) => edits.change({ ...column, total: next === true, totalEquals: undefined }),
        }}
      />
      {hasTotal(column) && amounts.length > 0 && (
        <SelectField
          label={t('Tổng phải bằng', 'The total must equal')}
          edits={at(edits, 'totalEquals')}
          options={amounts.map(({ path }) => ({ id: path, label: text(describePath(path, paths)) }))}
          empty={t('Không so', 'Not compared')}
        />
      )}
    </>
  );
}
