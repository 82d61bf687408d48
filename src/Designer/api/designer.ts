import type { Text } from '../model/text';
import type { Workflow } from '../model/workflow';
import { call, get, post, put } from './http';

export interface Problem {
  readonly check: string;
  readonly severity: 'error' | 'warning';
  readonly node: string | null;
  readonly path: string | null;
  readonly text: Text;
}

export interface Post {
  readonly unit: { readonly id: string | number; readonly name: string };
  readonly at: { readonly id: string | number; readonly name: string } | null;
  readonly holders: readonly { readonly name: string; readonly how: string }[];
  readonly units: number;
  readonly without: number;
}
export interface Unit {
  readonly id: string | number;
  readonly name: string;
  readonly path: string;
  readonly type: string;
}
/** `due` is null while a value is missing; `asks`: paths of the case on which it rests. */
export interface Reckoned {
  readonly due: string | null;
  readonly explanation: Text;
  readonly reminders: readonly { readonly on: string; readonly to: Text }[];
  readonly asks: readonly string[];
}
export interface Lock {
  readonly holder: { readonly name: string } | null;
  readonly mine: boolean;
  readonly until: string | null;
}

const of = (values: Readonly<Record<string, string | number | undefined>>): string =>
  new URLSearchParams(
    Object.entries(values).flatMap(([name, value]) =>
      value === undefined || value === '' ? [] : [[name, `${value}`]],
    ),
  ).toString();

/** Who holds a post today in one unit, and in how many units nobody does; the matter says who is competent there. */
export const postHolders = (
  role: string,
  place: string,
  matter: string,
  unit?: string | number,
  signal?: AbortSignal,
): Promise<Post> => get(`/api/designer/posts?${of({ role, of: place, matter, unit })}`, signal);
export const findUnits = (q: string, signal?: AbortSignal): Promise<{ items: readonly Unit[]; next: string | null }> =>
  get(`/api/designer/units?${of({ q })}`, signal);
/** A deadline and its reminders as real dates, through the working calendar; asked for as JSON. */
export const reckonDeadline = (asked: string): Promise<Reckoned> => post('/api/designer/deadline', JSON.parse(asked));

/** Something of a case that a paper may print. */
export interface PaperField {
  readonly path: string;
  readonly label: Text;
  readonly group: Text;
}
export const paperFields = (definition: Workflow, step: string): Promise<readonly PaperField[]> =>
  post('/api/designer/paper-fields', { definition, step });

export const serverChecks = async (definition: Workflow): Promise<readonly Problem[]> =>
  (await post<{ problems: readonly Problem[] }>('/api/designer/checks', { definition })).problems;

const lock = (id: string) => `/api/designer/procedures/${encodeURIComponent(id)}/lock`;
/** Says that one edits; another one is warned. Renewed every 30 s. */
export const takeLock = (id: string, takeOver: boolean): Promise<Lock> => put(lock(id), { takeOver });
export const releaseLock = async (id: string): Promise<void> => {
  await call(lock(id), { method: 'DELETE', keepalive: true });
};

/** Procedures that an order switches on; without a number they are off. */
export const switches = (): Promise<readonly { readonly procedure: string; readonly number: string | null }[]> =>
  get('/api/begin/switches');

/** Drawings from which a new procedure may begin. */
export const patterns = async (): Promise<readonly { readonly id: string; readonly definition: Workflow }[]> =>
  (await get<{ items: readonly { readonly id: string; readonly definition: Workflow }[] }>('/api/designer/patterns'))
    .items;

/** Nobody opens a case by it any more; those that run go on. */
export const stopUsing = (id: string, reason: string): Promise<void> =>
  post(`/api/designer/procedures/${encodeURIComponent(id)}/stop`, { reason });
export const takeBackIntoUse = (id: string): Promise<void> =>
  post(`/api/designer/procedures/${encodeURIComponent(id)}/use-again`, {});

export interface Version {
  readonly id: string;
  readonly version: number;
  readonly state: 'draft' | 'published' | 'retired' | 'undone';
  readonly author: string | null;
  readonly at: string;
  readonly reason: string | null;
  readonly open: number;
}
export const versions = async (id: string): Promise<readonly Version[]> =>
  (await get<{ items: readonly Version[] }>(`/api/designer/procedures/${encodeURIComponent(id)}/versions`)).items;
