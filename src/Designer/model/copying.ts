import type { JsonObject } from './json';
import { objectOf, stringOf, withValueAt } from './json';
import type { Workflow } from './workflow';
import { activitiesOf, matterOf, procedureOf, withoutOverrides } from './workflow';

/** These properties belong to the original version, so a copy leaves them out. */
const versionProperties = new Set(['id', 'createdAt', 'publishedAt', 'isReadonly', 'isSystem', 'description']);

/**
 * Copies a workflow as a new procedure, without the comments on its steps.
 * @param matters the matters of the competence table. A workflow without a matter uses its own id as one, and the copy has a new id.
 */
export function copyOf(
  from: Workflow,
  definitionId: string,
  name: string,
  prefix: string,
  matters: ReadonlySet<string>,
): Workflow {
  const { en: _, ...procedure } = procedureOf(withoutOverrides(from));
  const matter = matterOf(from);
  const settings: JsonObject =
    procedure['matter'] === undefined && matters.has(matter)
      ? { ...procedure, prefix, matter }
      : { ...procedure, prefix };
  const copiedProperties = Object.fromEntries(
    Object.entries(from).filter(([property]) => !versionProperties.has(property)),
  );
  return {
    ...copiedProperties,
    id: '',
    definitionId,
    name,
    version: 1,
    isLatest: true,
    isPublished: false,
    customProperties: { ...objectOf(from.customProperties), procedure: settings },
    root: {
      ...from.root,
      activities: activitiesOf(from).map((step) => withValueAt(step, ['metadata', 'comments'], undefined)),
    },
  };
}

/** The first four initials of a kebab-case id: "kien-nghi-len-cap-tren" → "KNLC". */
export const initialsOf = (id: string): string =>
  id
    .split('-')
    .filter(Boolean)
    .map((word) => word.charAt(0).toUpperCase())
    .join('')
    .slice(0, 4);

export const descriptionOf = (workflow: Workflow): { readonly vi: string; readonly en?: string | undefined } => ({
  vi: workflow.description ?? '',
  en: stringOf(objectOf(procedureOf(workflow)['en'])['description']) || undefined,
});
