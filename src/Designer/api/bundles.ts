import type { Json } from '../model/json';
import type { Workflow } from '../model/workflow';
import { ApiFailure, post } from './http';
import type { Refined, Schema } from './schemas';

/** A bundle holds the templates, rule values and scenarios that travel with a workflow. Only the server reads it. */
const root = '/api/designer/bundles';

export type BundleItem = Schema<'BundleItemView'>;

export interface Bundled {
  readonly bundle: Json;
  readonly items: readonly BundleItem[];
  /** Why none of the bundle can be imported. The workflow still can. */
  readonly fault?: string;
}

/** The import of a workflow without a bundle returns no `awaitsApproval`. */
export type Imported = Omit<Refined<'BundleImported', { awaitsApproval?: boolean }>, 'revision'>;

export const bundleOf = (definition: Workflow): Promise<Json> => post(`${root}/export`, { definition });

export async function previewBundle(definition: Workflow, bundle: Json): Promise<Bundled> {
  try {
    const { items } = await post<Pick<Bundled, 'items'>>(`${root}/preview`, {
      definitionId: definition.definitionId,
      definition,
      bundle,
    });
    return { bundle, items };
  } catch (reason) {
    if (reason instanceof ApiFailure && reason.code === 'unreadable-bundle')
      return { bundle, items: [], fault: reason.message };
    throw reason;
  }
}

export function importBundle(
  definition: Workflow,
  bundle: Json,
  items: readonly BundleItem[],
  overwrite: boolean,
): Promise<Imported> {
  const chosen = Object.fromEntries(items.map((item) => [item.id, item.revision]));
  return post(`${root}/import`, { definition, bundle, chosen, overwrite, withPublication: true });
}
