import { useEffect, useState } from 'react';
import { patterns } from '../api/designer';
import type { Edit } from '../model/edits';
import type { Workflow } from '../model/workflow';
import { nameOf, procedureOf, withProcedure } from '../model/workflow';
import { t, localise } from '../words/locale';
import { useSession } from '../session/context';

/** Copies the steps and settings of a pattern into the workflow. The procedure keeps its names and its prefix. */
const fromPattern =
  (pattern: Workflow): Edit =>
  (workflow) => {
    const { prefix, en } = procedureOf(workflow);
    return withProcedure({ ...workflow, root: pattern.root }, { ...procedureOf(pattern), prefix, en });
  };

/** Suggests how to begin a workflow that has only its start. */
export function FirstStep({ add }: { readonly add: () => void }) {
  const session = useSession();
  const [offered, setOffered] = useState<readonly Workflow[]>([]);
  useEffect(() => {
    // the first step can also be added if the patterns fail to load
    patterns().then((found) => setOffered(found.map((pattern) => pattern.definition)), console.warn);
  }, []);
  return (
    <section className="first-step" aria-label={t('Gợi ý', 'Getting started')}>
      <button type="button" className="button small main" onClick={add}>
        {t('Vẽ bước đầu tiên: đề nghị', 'Add the first step: a request')}
      </button>
      {offered.length > 0 && <span>{t('hoặc theo mẫu:', 'or use a template:')}</span>}
      {offered.map((pattern) => (
        <button
          key={pattern.name}
          type="button"
          className="button small"
          onClick={() => session.edit(fromPattern(pattern), t('Đã vẽ theo mẫu', 'Applied the template'))}
        >
          {localise(nameOf(pattern))}
        </button>
      ))}
    </section>
  );
}
