import type { Json, JsonObject } from './json';
import { stringOf } from './json';

/** What the designer needs to know about a type of form field. The host's vocabulary gives the names of the types. */
interface FieldType {
  /** What one value is. This decides how a condition compares it, and which settings of a step may point to the field. */
  readonly value:
    'shortText' | 'longText' | 'number' | 'date' | 'boolean' | 'option' | 'registerId' | 'file' | 'row' | 'other';
  /** The control that the simulator shows. A single control becomes a drop-down list when the host sends options. */
  readonly control:
    'line' | 'area' | 'number' | 'date' | 'points' | 'upload' | 'yesOrNo' | 'radios' | 'checkboxes' | 'rows';
  /** `listed`: the author lists the options or names their source. `register`: the author can only name a source. */
  readonly options: 'none' | 'listed' | 'register';
  /** The field holds a list, and the author may limit its length. */
  readonly holdsMany: boolean;
  /** The author may give a lower and an upper bound. */
  readonly hasRange: boolean;
  /** The value can be used in an email, a message or a title. */
  readonly fitsInSentence: boolean;
  /** The designer offers to name the case after this field. */
  readonly mayNameCase: boolean;
}

/** These also describe a type that is not listed below, such as the `any` of a named value. */
const defaults: FieldType = {
  value: 'other',
  control: 'line',
  options: 'none',
  holdsMany: false,
  hasRange: false,
  fitsInSentence: true,
  mayNameCase: false,
};

const fieldTypes: Readonly<Record<string, FieldType>> = {
  text: { ...defaults, value: 'shortText', control: 'line', mayNameCase: true },
  longText: { ...defaults, value: 'longText', control: 'area', mayNameCase: true },
  number: { ...defaults, value: 'number', control: 'number', hasRange: true },
  money: { ...defaults, value: 'number', control: 'number', hasRange: true },
  date: { ...defaults, value: 'date', control: 'date', hasRange: true },
  choice: { ...defaults, value: 'option', control: 'radios', options: 'listed', mayNameCase: true },
  multiChoice: { ...defaults, value: 'option', control: 'checkboxes', options: 'listed', holdsMany: true },
  yesNo: { ...defaults, value: 'boolean', control: 'yesOrNo' },
  member: { ...defaults, value: 'registerId', control: 'line', options: 'register' },
  organisation: { ...defaults, value: 'registerId', control: 'line', options: 'register' },
  file: { ...defaults, value: 'file', control: 'upload', holdsMany: true, fitsInSentence: false },
  repeat: { ...defaults, value: 'row', control: 'rows', holdsMany: true, fitsInSentence: false },
  scores: { ...defaults, value: 'other', control: 'points' },
};

const byName = new Map(Object.entries(fieldTypes));
export const fieldType = (name: Json | undefined): FieldType => byName.get(stringOf(name)) ?? defaults;

export const fitsInSentence = (type: string): boolean => fieldType(type).fitsInSentence;
export const isShortText = (type: string): boolean => fieldType(type).value === 'shortText';
export const isLongText = (type: string): boolean => fieldType(type).value === 'longText';
export const isNumber = (type: string): boolean => fieldType(type).value === 'number';
export const isDate = (type: string): boolean => fieldType(type).value === 'date';
export const isSingleChoice = (type: string): boolean =>
  fieldType(type).value === 'option' && !fieldType(type).holdsMany;
export const isMultipleChoice = (type: string): boolean =>
  fieldType(type).value === 'option' && fieldType(type).holdsMany;

/** Append this to the path of a column to get the path of the column's total. */
export const TotalSuffix = '-total';

/** A column of money has a total unless the author says otherwise. */
export const hasTotal = (column: JsonObject): boolean =>
  isNumber(stringOf(column['type'])) && (column['total'] ?? column['type'] === 'money') === true;
