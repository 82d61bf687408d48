import type { Problem } from './designer';
import { get, post } from './http';
import type { Refined, Schema } from './schemas';
import type { Scenario } from './simulator';

/** The running cases of one version that wait at one step. The step's id is null if they only wait for a date. */
export type CaseGroup = Schema<'GroupView'>;
export type Change = Schema<'ChangeView'>;
/** `updates` lists what an update would change. If it is empty, only a person can rewrite the scenario. */
export type FailedScenario = Schema<'FailedScenario'>;
export type ScenarioReport = Schema<'ScenarioReport'>;
/** `scenarios` is null while the workflow has errors. */
export type Preview = Refined<'PreviewView', { problems: readonly Problem[]; scenarios: ScenarioReport | null }>;
export type Move = Schema<'CaseGroup'>;
/** `undoUntil` names the event that ends the chance to undo. It is null if that chance is over. */
export type Published = Schema<'PublicationView'>;
export type Finding = Refined<'FindingView', { scenario: Scenario }>;
export type Rehearsal = Refined<'RehearsalView', { findings: readonly Finding[] }>;

const procedureUrl = (id: string, rest: string) => `/api/designer/procedures/${encodeURIComponent(id)}/${rest}`;
/** `mapping` gives the new step for cases whose step was removed. */
export const previewPublication = (id: string, mapping: Readonly<Record<string, string>>): Promise<Preview> =>
  post(procedureUrl(id, 'publication-preview'), { mapping });
export const rehearse = (id: string, place: number): Promise<Rehearsal> =>
  post(procedureUrl(id, 'rehearsal'), { place });
export const publish = (
  id: string,
  revision: number | undefined,
  reason: string,
  move: readonly Move[],
  mapping: Readonly<Record<string, string>>,
): Promise<Published> => post(procedureUrl(id, 'publications'), { revision, reason, move, mapping });
/** The last publication; undefined when there was none. */
export const latestPublication = (id: string): Promise<Published | undefined> =>
  get<Published | undefined>(procedureUrl(id, 'publications/latest'));
export const undoPublication = (id: string): Promise<void> => post(procedureUrl(id, 'publications/undo'), {});
export const restoreVersion = (id: string, version: string): Promise<void> =>
  post(procedureUrl(id, `versions/${encodeURIComponent(version)}/restore`), {});
export const updateScenarios = (id: string, revision: number | undefined, files: readonly string[]): Promise<void> =>
  post(procedureUrl(id, 'scenario-updates'), { revision, files });
export const changesBetween = (id: string, since: string, version: string): Promise<Schema<'PageOfChangeView'>> =>
  get(procedureUrl(id, `versions/${encodeURIComponent(version)}/changes?${new URLSearchParams({ since })}`));
