import type { Text } from '../model/text';
import type { Workflow } from '../model/workflow';
import { call, get, post, put } from './http';
import type { Refined, Schema } from './schemas';

/** The designer's own checks also report problems. These may lack a path or an English text. */
export type Problem = Refined<'CheckView', { severity: 'error' | 'warning'; path: string | null; text: Text }>;
export type Post = Schema<'PostsView'>;
export type Unit = Schema<'UnitView'>;
/** `due` is null while a value is missing. `asks` lists the paths of the case that the deadline depends on. */
export type DeadlinePreview = Schema<'DeadlinePreview'>;
export type PaperField = Schema<'DraftPaperField'>;
export type Version = Refined<'VersionView', { state: 'draft' | 'published' | 'retired' | 'undone' }>;
type Pattern = Refined<'PatternView', { definition: Workflow }>;

const queryString = (values: Readonly<Record<string, string | number | undefined>>): string =>
  new URLSearchParams(
    Object.entries(values).flatMap(([name, value]) =>
      value === undefined || value === '' ? [] : [[name, `${value}`]],
    ),
  ).toString();

/** Who is assigned to a post today in one unit, and in how many units it is vacant. The matter decides which level is competent. */
export const postAssignees = (
  role: string,
  place: string,
  matter: string,
  unit?: number,
  signal?: AbortSignal,
): Promise<Post> => get(`/api/designer/posts?${queryString({ role, of: place, matter, unit })}`, signal);
export const findUnits = (query: string, signal?: AbortSignal): Promise<Schema<'PageOfUnitView'>> =>
  get(`/api/designer/units?${queryString({ q: query })}`, signal);
/** Computes a deadline and its reminders with the working calendar. `request` is JSON text. */
export const previewDeadline = (request: string): Promise<DeadlinePreview> =>
  post('/api/designer/deadline', JSON.parse(request));

/** The values of a case that a paper may print. */
export const paperFields = (definition: Workflow, step: string): Promise<readonly PaperField[]> =>
  post('/api/designer/paper-fields', { definition, step });

export type PaperPreview = Schema<'DraftPaperView'>;
/** Identifies a paper by the step that issues it, or by its index in the procedure's list of printed papers. */
export type PaperPlace = { readonly step: string } | { readonly index: number };
export const previewPaper = (definition: Workflow, place: PaperPlace): Promise<PaperPreview> =>
  post('/api/designer/paper-preview', { definition, ...place });

export type ReminderPreview = Schema<'DraftReminderView'>;
/** `of` is a step or a span. `outcomes` are the choices that take a simulated case to it. */
export const previewReminder = (
  definition: Workflow,
  reminder: { readonly of: string; readonly row: number; readonly outcomes: Readonly<Record<string, string>> },
): Promise<ReminderPreview> => post('/api/designer/reminder-preview', { definition, ...reminder });

export type StepTotal = Schema<'StepTotalView'>;
export const stepTotals = (procedure: string): Promise<readonly StepTotal[]> =>
  get(`/api/statistics/step-totals?${queryString({ procedure })}`);

export const serverChecks = async (definition: Workflow): Promise<readonly Problem[]> =>
  (await post<{ problems: readonly Problem[] }>('/api/designer/checks', { definition })).problems;

const lockUrl = (id: string) => `/api/designer/procedures/${encodeURIComponent(id)}/lock`;
/** Takes or renews the editing lock, so that other editors get a warning. */
export const takeLock = (id: string, takeOver: boolean): Promise<Schema<'LockView'>> => put(lockUrl(id), { takeOver });
export const releaseLock = async (id: string): Promise<void> => {
  await call(lockUrl(id), { method: 'DELETE', keepalive: true });
};

/** The procedures that need an order before use. A procedure without an order number is switched off. */
export const switches = (): Promise<readonly Schema<'SwitchView'>[]> => get('/api/begin/switches');

/** Workflows from which a new procedure may begin. */
export const patterns = async (): Promise<readonly Pattern[]> =>
  (await get<{ items: readonly Pattern[] }>('/api/designer/patterns')).items;

/** Nobody can open a new case of the procedure any more. Running cases go on. */
export const retireProcedure = (id: string, reason: string): Promise<void> =>
  post(`/api/designer/procedures/${encodeURIComponent(id)}/stop`, { reason });
export const reactivateProcedure = (id: string): Promise<void> =>
  post(`/api/designer/procedures/${encodeURIComponent(id)}/use-again`, {});

export const versions = async (id: string): Promise<readonly Version[]> =>
  (await get<{ items: readonly Version[] }>(`/api/designer/procedures/${encodeURIComponent(id)}/versions`)).items;
