import type { JsonObject } from '../model/json';
import { objectOf, objectsOf, stringOf } from '../model/json';
import type { Option } from '../model/kinds';
import { text, textOf } from '../model/text';
import { activityOf } from '../model/workflow';
import type { Paths } from '../words/describe';
import { columnsOf, pathWords, stepGroup } from '../words/describe';
import { valuesOf } from '../words/values';
import type { Frame } from './frame';

/** What the fields that store an id offer by name. */

const stepOf = ({ workflow, step }: Frame): JsonObject => activityOf(workflow, step ?? '') ?? {};

const optionOf = (item: JsonObject): Option => ({ id: stringOf(item['id']), label: textOf(item) });

const pathOptions = (paths: Paths, type?: string): readonly Option[] =>
  [...paths.values()]
    .filter((each) => type === undefined || each.type === type)
    .map(({ path }) => ({ id: path, label: text(pathWords(path, paths)) }));

export const columnOptions = (paths: Paths, list: string): readonly Option[] =>
  columnsOf(paths, list).map(({ path, label }) => ({ id: path, label: text(label) }));

/** Where the sentence of a check may stand: at a field, or at a column of the row that fails. */
export const checkPlaces = ({ paths }: Frame): readonly Option[] =>
  [...paths.values()]
    .filter(({ group, path }) => group === stepGroup && path !== 'outcome')
    .map(({ path, label }) => ({ id: path.replace('.', '[].'), label: text(label) }));

export function fieldOptions(field: JsonObject | undefined, frame: Frame): readonly Option[] {
  const { vocabulary } = frame;
  const ofKind = vocabulary.builtIn?.paths[stringOf(stepOf(frame)['type'])]?.find(({ path }) => path === field?.['id']);
  const rule = vocabulary.rules.find(({ id }) => field?.['optionsFrom'] === `rule:${id}`);
  const drawn = [...objectsOf(field?.['options']).map(optionOf), ...(rule?.grades ?? [])];
  return drawn.length > 0 ? drawn : (ofKind?.options ?? []);
}

export const notedRecordOf = (frame: Frame): string => stringOf(objectOf(stepOf(frame)['noted'])['record']);

/** For the text properties of a step that hold an id; undefined for a plain text. */
export function suggestionsFor(path: string, frame: Frame): readonly Option[] | undefined {
  const { vocabulary, paths } = frame;
  switch (path.replace(/\[\d+\]/g, '')) {
    case 'gates':
      return [...vocabulary.rules.filter((rule) => rule.kind === 'gates'), ...pathOptions(paths, 'scores')];
    case 'quota.grade':
      return valuesOf('grade', vocabulary);
    case 'noted.record':
      return vocabulary.records;
    case 'noted.reason':
      return columnOptions(paths, `records.${notedRecordOf(frame)}`);
    case 'plan':
      return objectsOf(stepOf(frame)['milestones']).map(optionOf);
    case 'table.columns.of':
    case 'table.columns.typed':
      return pathOptions(paths);
    default:
      return undefined;
  }
}
