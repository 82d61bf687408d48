import { isDate, isShortText } from '../model/fieldTypes';
import type { JsonObject } from '../model/json';
import { objectOf, objectsOf, stringOf, stringsOf } from '../model/json';
import type { Option } from '../model/kinds';
import { text, textOf } from '../model/text';
import type { Workflow } from '../model/workflow';
import { activitiesOf, activityOf, procedureOf } from '../model/workflow';
import type { KnownPath, Paths } from '../words/paths';
import { columnsOf, describePath, interruptGroup, stepGroup } from '../words/paths';
import { localise } from '../words/locale';
import { valuesOf } from '../words/values';
import type { InspectorScope } from './context';

/** Suggestions for the fields that store an id and show a name. */

const stepOf = ({ workflow, step }: InspectorScope): JsonObject => activityOf(workflow, step ?? '') ?? {};

export const optionOf = (item: JsonObject): Option => ({ id: stringOf(item['id']), label: textOf(item) });

/** The fields whose type is wanted, as options to choose from. */
export const fieldsOfType = (fields: readonly JsonObject[], wants: (type: string) => boolean): readonly Option[] =>
  fields.filter((field) => wants(stringOf(field['type']))).map(optionOf);

const pathOptions = (paths: Paths, type?: string): readonly Option[] =>
  [...paths.values()]
    .filter((known) => type === undefined || known.type === type)
    .map(({ path }) => ({ id: path, label: text(describePath(path, paths)) }));

export const columnOption = ({ path, label }: KnownPath): Option => ({ id: path, label: text(label) });

export const columnOptions = (paths: Paths, list: string): readonly Option[] =>
  columnsOf(paths, list).map(columnOption);

/** Where a form may show the message of a check: at a field, or at a column of the row that fails. */
export const checkPlaces = ({ paths }: InspectorScope, checkedList: string): readonly Option[] => [
  ...[...paths.values()]
    .filter(({ group, path }) => (group === stepGroup || group === interruptGroup) && path !== 'outcome')
    .map(({ path, label }) => ({ id: path.replace('.', '[].'), label: text(label) })),
  ...(checkedList === '' ? [] : [{ id: checkedList, label: text(describePath(checkedList, paths)) }]),
];

export function fieldOptions(field: JsonObject | undefined, inspector: InspectorScope): readonly Option[] {
  const { vocabulary } = inspector;
  const ofKind = vocabulary.builtIn?.paths[stringOf(stepOf(inspector)['type'])]?.find(
    ({ path }) => path === field?.['id'],
  );
  const rule = vocabulary.rules.find(({ id }) => field?.['optionsFrom'] === `rule:${id}`);
  const listed = [...objectsOf(field?.['options']).map(optionOf), ...(rule?.grades ?? [])];
  return listed.length > 0 ? listed : (ofKind?.options ?? []);
}

export const notedRecordOf = (inspector: InspectorScope): string =>
  stringOf(objectOf(stepOf(inspector)['noted'])['record']);

/** Suggests values for a text property of a step that holds an id. Returns undefined for plain text. */
export function suggestionsFor(path: string, inspector: InspectorScope): readonly Option[] | undefined {
  const { vocabulary, paths } = inspector;
  switch (path.replace(/\[\d+\]/g, '')) {
    case 'gates':
      return [...vocabulary.rules.filter((rule) => rule.kind === 'gates'), ...pathOptions(paths, 'scores')];
    case 'quota.grade':
      return valuesOf('grade', vocabulary);
    case 'noted.record':
      return vocabulary.records;
    case 'noted.reason':
      return columnOptions(paths, `records.${notedRecordOf(inspector)}`);
    case 'plan':
      return objectsOf(stepOf(inspector)['milestones']).map(optionOf);
    case 'table.columns.of':
    case 'table.columns.typed':
      return pathOptions(paths);
    default:
      return undefined;
  }
}

/** The outcomes of the steps from which a paper is printed. Outcomes of several steps may have the same id but different names. */
export function paperOutcomes(
  paper: JsonObject,
  { paths, vocabulary }: InspectorScope,
): readonly { readonly id: string; readonly label: string }[] {
  const ofSteps = stringsOf(paper['of']).flatMap((step) => paths.get(`${step}.outcome`)?.options ?? []);
  // a paper may also be printed after one part of a step
  const parts = valuesOf('part', vocabulary).filter(
    ({ id }) => stringsOf(paper['outcomes']).includes(id) && ofSteps.every((outcome) => outcome.id !== id),
  );
  const outcomes = [...ofSteps, ...parts];
  return [...new Set(outcomes.map(({ id }) => id))].map((id) => {
    const names = outcomes.filter((outcome) => outcome.id === id).map(({ label }) => localise(label));
    return { id, label: [...new Set(names)].join(' / ') };
  });
}

/** The fields that may give a printed paper its date. */
export const paperDates = (paper: JsonObject, paths: Paths): readonly Option[] =>
  stringsOf(paper['of'])
    .flatMap((step) => columnsOf(paths, step))
    .filter(({ path, type }) => (isDate(type) || type === 'any') && path !== 'eventDate' && !path.includes('.'))
    .map(columnOption);

/** The short text fields of the steps from which a paper is printed. One of them may hold the paper's number. */
export const paperNumbers = (paper: JsonObject, paths: Paths): readonly Option[] =>
  stringsOf(paper['of'])
    .flatMap((step) => columnsOf(paths, step))
    .filter(({ path, type }) => isShortText(type) && !path.includes('.'))
    .map(columnOption);

/** The organisations that a case names, as places of a post. */
export const organisationOptions = (paths: Paths): readonly Option[] =>
  pathOptions(paths, 'organisation').filter(({ id }) => id.includes('.'));

/** The papers that can lapse: the lines of the dossier, and the papers that are printed or issued. */
export function papersOf(workflow: Workflow): readonly { readonly id: string; readonly label: string }[] {
  const { dossier, papers } = procedureOf(workflow);
  const issued = activitiesOf(workflow).map((step) => objectOf(step['document']));
  const all = [...objectsOf(dossier), ...objectsOf(papers), ...issued];
  const codes = new Set(all.map((paper) => stringOf(paper['code'])).filter(Boolean));
  return [...codes].map((id) => ({
    id,
    label: `${id} – ${localise(textOf(all.find((paper) => paper['code'] === id)))}`,
  }));
}
