import type { Json, JsonObject } from '../model/json';
import { get, post, put, remove } from './http';
import type { Refined, Schema } from './schemas';

/** The start of a story. The host replays the whole story on each call, and stores only saved stories. See docs/reference/scenario-format.md. */
interface Given {
  readonly clock: string;
  readonly unit?: number;
  readonly scene?: JsonObject;
  readonly subject?: JsonObject;
  readonly [property: string]: Json | undefined;
}
export interface StoryStep {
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
export interface Story {
  readonly given: Given;
  readonly steps: readonly StoryStep[];
}

export type FormField = Schema<'FieldView'>;
export type WorkItem = Schema<'SimulatedWorkItemView'>;
export type Simulation = Schema<'SimulationView'>;
export type Coverage = Schema<'CoverageView'>;
export type Scenario = Refined<'ScenarioView', { scenario: JsonObject }>;
export type Ran = Schema<'RunAnswer'>;
export type Compared = Schema<'CompareAnswer'>;

const of = (id: string, rest: string) => `/api/procedures/${encodeURIComponent(id)}/${rest}`;
/** `version` may also be the id of a draft. */
export const simulate = (id: string, version: string, story: Story): Promise<Simulation> =>
  post(of(id, 'simulate'), { version, scenario: story });
export const compareVersions = (id: string, left: string, right: string, story: Story): Promise<Compared> =>
  post(of(id, 'compare'), { left: { version: left }, right: { version: right }, scenario: story });
export const scenarios = async (id: string): Promise<readonly Scenario[]> =>
  (await get<{ items: readonly Scenario[] }>(of(id, 'scenarios'))).items;
export const runScenarios = (id: string, version: string): Promise<Ran> => post(of(id, 'scenarios/run'), { version });
export const saveScenario = (id: string, name: string, story: Story): Promise<void> =>
  put(of(id, `scenarios/${encodeURIComponent(name)}`), { scenario: story });
export const deleteScenario = (id: string, name: string): Promise<void> =>
  remove(of(id, `scenarios/${encodeURIComponent(name)}`));
