import type { Rule, Vocabulary } from '../api/vocabulary';
import { inForce } from '../api/vocabulary';
import type { Json, JsonObject } from '../model/json';
import { isList, isObject, objectsOf, stringOf, stringsOf } from '../model/json';
import type { Input, Option } from '../model/kinds';
import type { Text } from '../model/text';
import type { Workflow } from '../model/workflow';
import { activityOf, labelOf } from '../model/workflow';
import { t, localise } from './locale';

/** The help of a property. It leaves out the hints on ids and JSON, which only users of Elsa Studio need. */
export function helpOf(input: Input): string {
  const help = localise(input.help);
  if (help.includes('{"')) return '';
  if (input.editor !== 'rule') return help;
  const rest = help.replace(/^(Mã quy định|A rule id)[;:,]?\s*/, '');
  return input.options.length > 0 || /^(hoặc|or) /.test(rest) ? '' : rest.charAt(0).toUpperCase() + rest.slice(1);
}

export const labelFor = (options: readonly Option[], id: string): string => {
  const option = options.find((candidate) => candidate.id === id);
  return option === undefined ? id : localise(option.label);
};

export const ruleOf = (vocabulary: Vocabulary, id: string): Rule | undefined =>
  vocabulary.rules.find((rule) => rule.id === id);

/** "10 ngày làm việc": the value in force today, else the rule's name. */
export function describeRule(vocabulary: Vocabulary, id: string): string {
  const rule = ruleOf(vocabulary, id);
  if (rule === undefined) return id;
  const value = inForce(rule, vocabulary.today);
  return value === undefined ? localise(rule.label) : localise(value.short ?? value.words);
}

/** Names the assignees, such as "Bí thư · chi bộ" or "Văn thư · cấp quyết định". It joins several with "hoặc". */
export function describeAssignees(value: Json | undefined, vocabulary: Vocabulary): string {
  return objectsOf(value)
    .map((who) => describeAssignee(who, vocabulary))
    .join(t(' hoặc ', ' or '));
}

/** The vocabulary does not offer this post, but a notice may go to it. */
export const administrator: Option = { id: 'administrator', label: { vi: 'Quản trị', en: 'Administrator' } };

export function describeAssignee(who: JsonObject, vocabulary: Vocabulary): string {
  if (who['members'] !== undefined)
    return t('mọi đảng viên · ', 'every member · ') + labelFor(vocabulary.places, stringOf(who['members']));
  if (who['person'] !== undefined) return t('người được nêu trong hồ sơ', 'a person named in the case');
  const role = stringOf(who['role']);
  const of = stringOf(who['of']);
  const post = labelFor([...vocabulary.roles, administrator], role);
  const place = of.includes('.')
    ? t('nơi được nêu trong hồ sơ', 'a place named in the case')
    : labelFor(vocabulary.places, of);
  const everywhere = who['every'] === true ? t('mọi nơi trong tỉnh: ', 'everywhere in the province: ') : '';
  return `${post} · ${everywhere}${place}`;
}

export const unitLabels: Readonly<Record<string, Text>> = {
  'working-days': { vi: 'ngày làm việc', en: 'working days' },
  days: { vi: 'ngày', en: 'days' },
  months: { vi: 'tháng', en: 'months' },
  years: { vi: 'năm', en: 'years' },
};

/** Describes a duration, such as "15 ngày làm việc". From a list, it takes the one without a condition, or else the first. */
export function describeDuration(value: Json | undefined): string {
  const length = isList(value)
    ? (objectsOf(value).find((length) => length['when'] === undefined) ?? objectsOf(value)[0])
    : value;
  if (!isObject(length) || typeof length['amount'] !== 'number') return '';
  const unit = unitLabels[stringOf(length['unit'])];
  const name = unit === undefined ? '' : localise(unit);
  return `${length['amount']} ${length['amount'] === 1 ? name.replace(/s$/, '') : name}`;
}

/** How long a step may take; empty without a deadline. */
export function describeDeadline(value: Json | undefined, vocabulary: Vocabulary): string {
  if (!isObject(value)) return '';
  if (value['lasts'] !== undefined) return describeDuration(value['lasts']);
  if (value['due'] !== undefined && value['rule'] === undefined) return t('đến ngày đã định', 'until a fixed date');
  return describeRule(vocabulary, stringOf(value['rule']));
}

export const describeJoin = (mode: string): string => {
  switch (mode) {
    case 'WaitAll':
      return t('chờ đủ mọi nhánh', 'waits for every branch');
    case 'WaitAny':
      return t('nhánh xong trước, các nhánh khác đóng lại', 'the first branch closes the others');
    default:
      return t('chờ các nhánh còn mở', 'waits for the open branches');
  }
};

export const describeEffect = (effect: JsonObject, vocabulary: Vocabulary): string => {
  const known = vocabulary.effects.find((candidate) => candidate.kind === effect['kind']);
  return known === undefined ? stringOf(effect['kind']) : localise(known.label);
};

/** Joins the names of the steps in a list of ids. */
export const stepNamesOf = (workflow: Workflow, value: Json | undefined): string =>
  stringsOf(value)
    .map((id) => {
      const activity = activityOf(workflow, id);
      return activity === undefined ? id : localise(labelOf(activity));
    })
    .join(', ');
