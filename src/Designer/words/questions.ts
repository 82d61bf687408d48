import type { Vocabulary } from '../api/vocabulary';
import { ofProcedure } from '../model/compare';
import type { Json } from '../model/json';
import { isList, isObject, listOf, objectOf, objectsOf, stringOf, stringsOf } from '../model/json';
import type { Editor, Kinds } from '../model/kinds';
import { portsOf } from '../model/kinds';
import type { Question } from '../model/merge';
import { textOf } from '../model/text';
import type { Workflow } from '../model/workflow';
import { activityOf, labelOf, procedureOf, unwrapped } from '../model/workflow';
import { deadlineWords, effectWords, labelFor, ruleWords, stepsWords, whoWords } from './describe';
import { pathsFor } from './drawingPaths';
import { conditionWords, literalWords, termWords } from './sentences';
import { t, words } from './say';

/** Describes a merge conflict: its place, and the value on each side. */
interface ConflictDescription {
  readonly what: string;
  readonly mine: string;
  readonly theirs: string;
}

interface Around {
  readonly kinds: Kinds;
  readonly vocabulary: Vocabulary;
  readonly mine: Workflow;
  readonly theirs: Workflow;
}

export function describeConflict(question: Question, around: Around): ConflictDescription {
  const {
    path: [where, id = '', property = '', ...rest],
    mine,
    theirs,
  } = question;
  const name = nameOf(id, around);
  const put = (what: string, said: (value: Json | undefined, workflow: Workflow) => string): ConflictDescription => ({
    what,
    mine: said(mine, around.mine),
    theirs: said(theirs, around.theirs),
  });
  switch (where) {
    case 'name':
      return put(t('Đổi tên của quy trình', 'The name of the procedure'), general);
    case 'description':
      return put(t('Đổi mô tả của quy trình', 'The description of the procedure'), general);
    case 'ways':
      return put(
        t(
          `Bước “${name}”: lối “${portName(id, property, around)}” dẫn đến`,
          `Step “${name}”: the way “${portName(id, property, around)}” leads to`,
        ),
        (value, workflow) => stepsWords(workflow, value),
      );
    case 'steps': {
      if (property === '')
        return put(
          t(
            `Bước “${name}”: một người xóa, người kia vừa sửa`,
            `Step “${name}”: one removed it, the other has just worked on it`,
          ),
          (value) =>
            value === undefined ? t('Đã xóa bước này', 'The step is removed') : t('Giữ lại bước này', 'The step stays'),
        );
      const [label, editor] = labelled(id, property, rest, around);
      const item = objectOf(activityOf(around.mine, id))[property] ?? objectOf(activityOf(around.theirs, id))[property];
      return put(
        t(
          `Bước “${name}”: đổi ${[label, ...inside(item, rest)].join(' › ')}`,
          `Step “${name}”: ${[label, ...inside(item, rest)].join(' › ')}`,
        ),
        (value, workflow) => said(value, rest.length === 0 ? editor : undefined, id, workflow, around),
      );
    }
    default: {
      // customProperties / procedure / <property> / …
      const label =
        ofProcedure[property] === undefined
          ? t('phần chung của quy trình', 'the procedure itself')
          : words(ofProcedure[property]);
      const item = procedureOf(around.mine)[property] ?? procedureOf(around.theirs)[property];
      return put(
        t(`Đổi ${[label, ...inside(item, rest)].join(' › ')}`, [label, ...inside(item, rest)].join(' › ')),
        (value, workflow) => said(value, undefined, undefined, workflow, around),
      );
    }
  }
}

const nameOf = (id: string, { mine, theirs }: Around): string => {
  const step = activityOf(mine, id) ?? activityOf(theirs, id);
  return step === undefined ? id : words(labelOf(step));
};

function portName(id: string, port: string, { mine, theirs, kinds }: Around): string {
  const step = activityOf(mine, id) ?? activityOf(theirs, id);
  const found = step === undefined ? undefined : portsOf(step, kinds.get(step.type)).find((each) => each.id === port);
  return (found === undefined ? '' : words(found.label)) || port;
}

/** What a property of a step is called where it is edited. */
function labelled(
  id: string,
  property: string,
  [inner]: readonly string[],
  { mine, theirs, kinds }: Around,
): readonly [string, Editor | undefined] {
  if (property === 'metadata')
    return [inner === 'displayText' ? t('tên', 'its name') : t('chữ trên các lối đi', 'words of its ways'), undefined];
  if (property === 'en') return [t('chữ tiếng Anh', 'its English words'), undefined];
  if (property === 'type') return [t('loại bước', 'its kind'), undefined];
  const input = kinds
    .get((activityOf(mine, id) ?? activityOf(theirs, id))?.type ?? '')
    ?.inputs.find((each) => each.property === property);
  const label = input === undefined ? '' : words(input.label);
  return [label === '' ? t('thuộc tính', 'a property') : label.charAt(0).toLowerCase() + label.slice(1), input?.editor];
}

const parts: Readonly<Record<string, readonly [string, string]>> = {
  vi: ['tên', 'name'],
  en: ['tên tiếng Anh', 'English name'],
  subject: ['tiêu đề', 'subject'],
  text: ['nội dung', 'text'],
  help: ['giải thích', 'help'],
  required: ['bắt buộc', 'required'],
  requiredWhen: ['bắt buộc khi', 'required when'],
  when: ['chỉ khi', 'only when'],
  options: ['các lựa chọn', 'options'],
  returnsTo: ['trả về bước', 'goes back to'],
  consequence: ['hệ quả', 'consequence'],
  template: ['mẫu văn bản', 'template'],
  who: ['ai', 'who'],
  rule: ['quy định', 'rule'],
  message: ['câu báo', 'message'],
};

/** The labels of the items and properties along a path. */
function inside(value: Json | undefined, path: readonly string[]): readonly string[] {
  const [key, ...rest] = path;
  if (key === undefined || key === 'displayText') return [];
  const next = isList(value)
    ? value.find((each) => isObject(each) && [each['id'], each['code'], each['label']].includes(key))
    : objectOf(value)[key];
  const name =
    isObject(next) && textOf(next).vi !== '' && isList(value)
      ? words(textOf(next))
      : parts[key] === undefined
        ? ''
        : t(...parts[key]);
  return [...(name === '' ? [] : [name]), ...inside(next, rest)];
}

/** Puts a value into words. */
function said(
  value: Json | undefined,
  editor: Editor | undefined,
  step: string | undefined,
  workflow: Workflow,
  { kinds, vocabulary }: Around,
): string {
  const bare = unwrapped(value);
  if (bare === undefined || bare === null || bare === '' || (isList(bare) && bare.length === 0))
    return t('Để trống', 'Empty');
  const paths = () => pathsFor(workflow, vocabulary, kinds, step);
  switch (editor) {
    case 'who':
      return whoWords(bare, vocabulary);
    case 'deadline':
      return deadlineWords(bare, vocabulary);
    case 'rule':
      return ruleWords(vocabulary, stringOf(bare));
    case 'condition':
      return conditionWords(bare, { paths: paths(), vocabulary });
    case 'term':
      return termWords(bare, { paths: paths(), vocabulary });
    case 'place':
      return labelFor(vocabulary.places, stringOf(bare));
    case 'class':
      return labelFor(vocabulary.classes, stringOf(bare));
    case 'step':
      return stepsWords(workflow, typeof bare === 'string' ? [bare] : bare);
    case 'effects':
      return objectsOf(bare)
        .map((effect) => effectWords(effect, vocabulary))
        .join('; ');
    default:
      break;
  }
  if (isObject(bare) && ['all', 'any', 'not', 'op'].some((name) => name in bare))
    return conditionWords(bare, { paths: paths(), vocabulary });
  if (objectsOf(bare).some((each) => each['role'] !== undefined || each['person'] !== undefined))
    return whoWords(bare, vocabulary);
  const ids = stringsOf(bare);
  if (ids.length > 0 && ids.some((id) => activityOf(workflow, id) !== undefined)) return stepsWords(workflow, bare);
  return general(bare);
}

function general(value: Json | undefined): string {
  if (value === undefined || value === null || value === '') return t('Để trống', 'Empty');
  if (isObject(value) && textOf(value).vi !== '') return words(textOf(value));
  const named = listOf(value).map((each) => (isObject(each) ? words(textOf(each)) : literalWords(each)));
  return named.length > 0 && named.every((name) => name !== '') ? named.join('; ') : literalWords(value);
}
