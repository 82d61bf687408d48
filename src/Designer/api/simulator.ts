import type { Json, JsonObject } from '../model/json';
import { get, post, put, remove } from './http';
import type { Refined, Schema } from './schemas';

/** The start of a scenario. The host replays the whole scenario on each call, and stores only saved scenarios. See docs/reference/scenario-format.md. */
interface Given {
  readonly clock: string;
  readonly unit?: number;
  readonly scene?: JsonObject;
  readonly subject?: JsonObject;
  readonly [property: string]: Json | undefined;
}
export interface ScenarioStep {
  readonly at?: string;
  readonly do?: string;
  readonly step?: string;
  readonly outcome?: string;
  readonly data?: JsonObject;
  readonly by?: string;
  readonly until?: string;
  readonly example?: boolean;
  readonly comment?: string;
  readonly [property: string]: Json | undefined;
}
export interface Scenario {
  readonly given: Given;
  readonly steps: readonly ScenarioStep[];
}

export type FormField = Schema<'FieldView'>;
export type WorkItem = Schema<'SimulatedWorkItemView'>;
export type Simulation = Schema<'SimulationView'>;
export type Coverage = Schema<'CoverageView'>;
export type ScenarioFile = Refined<'ScenarioView', { scenario: JsonObject }>;
export type ScenarioResults = Schema<'RunAnswer'>;
export type VersionComparison = Schema<'CompareAnswer'>;

const procedureUrl = (id: string, rest: string) => `/api/procedures/${encodeURIComponent(id)}/${rest}`;
/** `version` may also be the id of a draft. */
export const simulate = (id: string, version: string, scenario: Scenario): Promise<Simulation> =>
  post(procedureUrl(id, 'simulate'), { version, scenario });
export const compareVersions = (
  id: string,
  left: string,
  right: string,
  scenario: Scenario,
): Promise<VersionComparison> =>
  post(procedureUrl(id, 'compare'), { left: { version: left }, right: { version: right }, scenario });
export const scenarios = async (id: string): Promise<readonly ScenarioFile[]> =>
  (await get<{ items: readonly ScenarioFile[] }>(procedureUrl(id, 'scenarios'))).items;
export const runScenarios = (id: string, version: string): Promise<ScenarioResults> =>
  post(procedureUrl(id, 'scenarios/run'), { version });
export const saveScenario = (id: string, name: string, scenario: Scenario): Promise<void> =>
  put(procedureUrl(id, `scenarios/${encodeURIComponent(name)}`), { scenario });
export const deleteScenario = (id: string, name: string): Promise<void> =>
  remove(procedureUrl(id, `scenarios/${encodeURIComponent(name)}`));
