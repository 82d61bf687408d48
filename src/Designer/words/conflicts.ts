import type { Vocabulary } from '../api/vocabulary';
import { procedurePartLabels } from '../model/compare';
import type { Json } from '../model/json';
import { isList, isObject, listOf, objectOf, objectsOf, stringOf, stringsOf } from '../model/json';
import type { Editor, Kinds } from '../model/kinds';
import { portsOf } from '../model/kinds';
import type { Conflict } from '../model/merge';
import { textOf } from '../model/text';
import type { Workflow } from '../model/workflow';
import { activityOf, labelOf, procedureOf, unwrapped } from '../model/workflow';
import { describeDeadline, describeEffect, labelFor, describeRule, stepNamesOf, describeAssignees } from './describe';
import { pathsFor } from './workflowPaths';
import { describeCondition, describeLiteral, describeTerm } from './sentences';
import { t, localise } from './locale';

/** Describes a merge conflict: its place, and the value on each side. */
interface ConflictDescription {
  readonly what: string;
  readonly mine: string;
  readonly theirs: string;
}

interface ConflictContext {
  readonly kinds: Kinds;
  readonly vocabulary: Vocabulary;
  readonly mine: Workflow;
  readonly theirs: Workflow;
}

export function describeConflict(conflict: Conflict, context: ConflictContext): ConflictDescription {
  const {
    path: [where, id = '', property = '', ...rest],
    mine,
    theirs,
  } = conflict;
  const name = nameOf(id, context);
  const describeBothSides = (
    what: string,
    describeValue: (value: Json | undefined, workflow: Workflow) => string,
  ): ConflictDescription => ({
    what,
    mine: describeValue(mine, context.mine),
    theirs: describeValue(theirs, context.theirs),
  });
  switch (where) {
    case 'name':
      return describeBothSides(t('Đổi tên của quy trình', 'Procedure name'), describePlainValue);
    case 'description':
      return describeBothSides(t('Đổi mô tả của quy trình', 'Procedure description'), describePlainValue);
    case 'connections':
      return describeBothSides(
        t(
          `Bước “${name}”: lối “${portName(id, property, context)}” dẫn đến`,
          `Step “${name}”: the outcome “${portName(id, property, context)}” leads to`,
        ),
        (value, workflow) => stepNamesOf(workflow, value),
      );
    case 'steps': {
      if (property === '')
        return describeBothSides(
          t(
            `Bước “${name}”: một người xóa, người kia vừa sửa`,
            `Step “${name}”: deleted by one person and edited by the other`,
          ),
          (value) =>
            value === undefined ? t('Đã xóa bước này', 'Delete the step') : t('Giữ lại bước này', 'Keep the step'),
        );
      const [label, editor] = labelAndEditorOf(id, property, rest, context);
      const item =
        objectOf(activityOf(context.mine, id))[property] ?? objectOf(activityOf(context.theirs, id))[property];
      return describeBothSides(
        t(
          `Bước “${name}”: đổi ${[label, ...labelsAlong(item, rest)].join(' › ')}`,
          `Step “${name}”: ${[label, ...labelsAlong(item, rest)].join(' › ')}`,
        ),
        (value, workflow) => describeValue(value, rest.length === 0 ? editor : undefined, id, workflow, context),
      );
    }
    default: {
      // customProperties / procedure / <property> / …
      const label =
        procedurePartLabels[property] === undefined
          ? t('phần chung của quy trình', 'procedure properties')
          : localise(procedurePartLabels[property]);
      const item = procedureOf(context.mine)[property] ?? procedureOf(context.theirs)[property];
      return describeBothSides(
        t(`Đổi ${[label, ...labelsAlong(item, rest)].join(' › ')}`, [label, ...labelsAlong(item, rest)].join(' › ')),
        (value, workflow) => describeValue(value, undefined, undefined, workflow, context),
      );
    }
  }
}

const nameOf = (id: string, { mine, theirs }: ConflictContext): string => {
  const step = activityOf(mine, id) ?? activityOf(theirs, id);
  return step === undefined ? id : localise(labelOf(step));
};

function portName(id: string, port: string, { mine, theirs, kinds }: ConflictContext): string {
  const step = activityOf(mine, id) ?? activityOf(theirs, id);
  const found =
    step === undefined ? undefined : portsOf(step, kinds.get(step.type)).find((candidate) => candidate.id === port);
  return (found === undefined ? '' : localise(found.label)) || port;
}

/** What a property of a step is called where it is edited. */
function labelAndEditorOf(
  id: string,
  property: string,
  [inner]: readonly string[],
  { mine, theirs, kinds }: ConflictContext,
): readonly [string, Editor | undefined] {
  if (property === 'metadata')
    return [inner === 'displayText' ? t('tên', 'name') : t('chữ trên các lối đi', 'path labels'), undefined];
  if (property === 'en') return [t('chữ tiếng Anh', 'English text'), undefined];
  if (property === 'type') return [t('loại bước', 'step type'), undefined];
  const input = kinds
    .get((activityOf(mine, id) ?? activityOf(theirs, id))?.type ?? '')
    ?.inputs.find((candidate) => candidate.property === property);
  const label = input === undefined ? '' : localise(input.label);
  return [label === '' ? t('thuộc tính', 'a property') : label.charAt(0).toLowerCase() + label.slice(1), input?.editor];
}

const propertyLabels: Readonly<Record<string, readonly [string, string]>> = {
  vi: ['tên', 'name'],
  en: ['tên tiếng Anh', 'English name'],
  subject: ['tiêu đề', 'subject'],
  text: ['nội dung', 'text'],
  help: ['giải thích', 'help'],
  required: ['bắt buộc', 'required'],
  requiredWhen: ['bắt buộc khi', 'required when'],
  when: ['chỉ khi', 'only when'],
  options: ['các lựa chọn', 'options'],
  returnsTo: ['trả về bước', 'return to step'],
  consequence: ['hệ quả', 'consequence'],
  template: ['mẫu văn bản', 'template'],
  who: ['ai', 'who'],
  rule: ['quy định', 'rule'],
  message: ['câu báo', 'message'],
};

/** The labels of the items and properties along a path. */
function labelsAlong(value: Json | undefined, path: readonly string[]): readonly string[] {
  const [key, ...rest] = path;
  if (key === undefined || key === 'displayText') return [];
  const next = isList(value)
    ? value.find((item) => isObject(item) && [item['id'], item['code'], item['label']].includes(key))
    : objectOf(value)[key];
  const name =
    isObject(next) && textOf(next).vi !== '' && isList(value)
      ? localise(textOf(next))
      : propertyLabels[key] === undefined
        ? ''
        : t(...propertyLabels[key]);
  return [...(name === '' ? [] : [name]), ...labelsAlong(next, rest)];
}

/** Describes a value as readable text. */
function describeValue(
  value: Json | undefined,
  editor: Editor | undefined,
  step: string | undefined,
  workflow: Workflow,
  { kinds, vocabulary }: ConflictContext,
): string {
  const bare = unwrapped(value);
  if (bare === undefined || bare === null || bare === '' || (isList(bare) && bare.length === 0))
    return t('Để trống', 'Empty');
  const paths = () => pathsFor(workflow, vocabulary, kinds, step);
  switch (editor) {
    case 'who':
      return describeAssignees(bare, vocabulary);
    case 'deadline':
      return describeDeadline(bare, vocabulary);
    case 'rule':
      return describeRule(vocabulary, stringOf(bare));
    case 'condition':
      return describeCondition(bare, { paths: paths(), vocabulary });
    case 'term':
      return describeTerm(bare, { paths: paths(), vocabulary });
    case 'place':
      return labelFor(vocabulary.places, stringOf(bare));
    case 'class':
      return labelFor(vocabulary.classes, stringOf(bare));
    case 'step':
      return stepNamesOf(workflow, typeof bare === 'string' ? [bare] : bare);
    case 'effects':
      return objectsOf(bare)
        .map((effect) => describeEffect(effect, vocabulary))
        .join('; ');
    default:
      break;
  }
  if (isObject(bare) && ['all', 'any', 'not', 'op'].some((name) => name in bare))
    return describeCondition(bare, { paths: paths(), vocabulary });
  if (objectsOf(bare).some((item) => item['role'] !== undefined || item['person'] !== undefined))
    return describeAssignees(bare, vocabulary);
  const ids = stringsOf(bare);
  if (ids.length > 0 && ids.some((id) => activityOf(workflow, id) !== undefined)) return stepNamesOf(workflow, bare);
  return describePlainValue(bare);
}

function describePlainValue(value: Json | undefined): string {
  if (value === undefined || value === null || value === '') return t('Để trống', 'Empty');
  if (isObject(value) && textOf(value).vi !== '') return localise(textOf(value));
  const named = listOf(value).map((item) => (isObject(item) ? localise(textOf(item)) : describeLiteral(item)));
  return named.length > 0 && named.every((name) => name !== '') ? named.join('; ') : describeLiteral(value);
}
