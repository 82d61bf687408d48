import type { Vocabulary } from '../api/vocabulary';
import { isDate } from '../model/fieldTypes';
import { isList, stringOf } from '../model/json';
import type { Input, Option, StepKind } from '../model/kinds';
import { textIn, textOf, withBothIn } from '../model/text';
import { activityOf } from '../model/workflow';
import { helpOf, joinWords } from '../words/describe';
import { pathWords } from '../words/paths';
import { t, words } from '../words/say';
import { Asked } from './Asked';
import { BranchesEditor, CasesEditor } from './branches';
import { ClassField } from './ClassField';
import { ConditionField } from './ConditionEditor';
import { DeadlineEditor } from './DeadlineEditor';
import type { Control } from './fields';
import { AreaField, CheckField, ManyField, NumberField, SelectField, SplitText, TextField, TextObject } from './fields';
import { FormEditor } from './FormEditor';
import type { Edits } from './frame';
import { useFrame } from './frame';
import { GivenEditor } from './GivenEditor';
import { MailEditor } from './MergeText';
import { NamedField } from './NamedField';
import { ObjectEditor, ObjectsEditor } from './ObjectEditor';
import {
  BasisField,
  BodyEditor,
  ChecksEditor,
  DocumentEditor,
  EffectsEditor,
  JsonEditor,
  RecordValues,
  RemindersEditor,
  StepDossierEditor,
} from './others';
import { OutcomesEditor } from './OutcomesEditor';
import { PathField, RuleField, StepField } from './picks';
import { RealDates } from './RealDates';
import { fieldsOfType, notedRecordOf, suggestionsFor } from './suggestions';
import { TermField } from './TermEditor';
import { WhoEditor, WhoOrNobody } from './WhoEditor';

export const isWords = (input: Input): boolean => input.property === 'neutral' || input.property === 'question';

/** The options, plus the posts and bodies that the office has added. The proposer and the decider of the competence table are left out. */
const optionsOf = (input: Input, vocabulary: Vocabulary): readonly Option[] =>
  input.known === undefined
    ? input.options
    : [
        ...input.options,
        ...(vocabulary[input.known] ?? []).filter(
          (known) =>
            !['proposer', 'decider'].includes(known.id) && input.options.every((option) => option.id !== known.id),
        ),
      ];

/** Rows of a shared sheet are sorted by their letters. */
const sortsLast: Option = { id: 'zzz', label: { vi: 'Cuối phiếu', en: 'Last on the sheet' } };

interface Edited {
  readonly input: Input;
  readonly kind: StepKind | undefined;
  readonly edits: Edits;
}

export function InputEditor(edited: Edited) {
  const isTableColumn = /^table\.columns\[\d+\]\.(of|typed)$/.test(edited.edits.path);
  const asks = isTableColumn ? 'subCase' : edited.input.asks;
  return asks === undefined ? (
    <EditorOf {...edited} />
  ) : (
    <Asked of={asks}>
      <EditorOf {...edited} />
    </Asked>
  );
}

function EditorOf({ input, kind, edits }: Edited) {
  const frame = useFrame();
  const { vocabulary, fields, paths } = frame;
  const suggestions = suggestionsFor(edits.path, frame);
  const label = words(input.label);
  const help = helpOf(input) || undefined;
  const human = kind?.isHuman === true;
  const draw = (inner: Input, own: Edits) => <InputEditor input={inner} kind={kind} edits={own} />;
  switch (input.editor) {
    case 'who':
      return kind?.unattended === undefined || edits.path !== 'who' ? (
        <WhoEditor edits={edits} name={label} />
      ) : (
        <WhoOrNobody edits={edits} name={label} alone={words(kind.unattended)} />
      );
    case 'form':
      return <FormEditor edits={edits} name={label} />;
    case 'dossier':
      return <StepDossierEditor edits={edits} name={label} />;
    case 'outcomes':
      return kind === undefined ? (
        <JsonEditor edits={edits} label={label} />
      ) : (
        <OutcomesEditor edits={edits} name={label} kind={kind} />
      );
    case 'checks':
      return <ChecksEditor edits={edits} name={label} />;
    case 'deadline':
      return <DeadlineEditor edits={edits} />;
    case 'reminders':
      return <RemindersEditor edits={edits} name={label} />;
    case 'effects':
      return <EffectsEditor edits={edits} name={label} human={human} />;
    case 'body':
      return <BodyEditor edits={edits} label={label} others={input.options} />;
    case 'document':
      return <DocumentEditor edits={edits} />;
    // the term `until` also shows an example date
    case 'term':
      return (
        <>
          <TermField
            label={label}
            help={help}
            edits={edits}
            type={['until', 'on', 'due'].includes(input.property) ? 'date' : undefined}
            options={edits.path === 'together.order' ? [sortsLast] : []}
          />
          {input.property === 'until' && edits.value !== undefined && edits.value !== null && (
            <RealDates deadline={{ due: edits.value }} />
          )}
        </>
      );
    case 'condition':
      return <ConditionField label={label} help={help} edits={edits} />;
    case 'cases':
      return <CasesEditor edits={edits} name={label} />;
    case 'branches':
      return <BranchesEditor edits={edits} name={label} />;
    case 'mail':
      return <MailEditor edits={edits} />;
    case 'list':
      return <ObjectsEditor edits={edits} input={input} name={label} draw={draw} />;
    case 'object':
      return (
        <>
          {help !== undefined && <small className="help">{help}</small>}
          <ObjectEditor edits={edits} input={input} draw={draw} />
        </>
      );
    case 'words':
      return <TextObject label={label} help={help} edits={edits} />;
    case 'path':
      return <PathField label={label} help={help} edits={edits} />;
    case 'place':
      return (
        <SelectField
          label={label}
          help={help}
          edits={edits}
          options={vocabulary.places}
          empty={t('Không đặt', 'Not set')}
        />
      );
    case 'procedure':
      return <SelectField label={label} help={help} edits={edits} options={vocabulary.published ?? []} />;
    case 'given':
      return <GivenEditor label={label} help={help} edits={edits} />;
    case 'fields':
      return (
        <ManyField
          label={label}
          help={help}
          edits={edits}
          options={fields.map((field) => ({
            id: stringOf(field['id']),
            label: words(textOf(field)) || pathWords(stringOf(field['id']), paths),
          }))}
        />
      );
    case 'number':
      return <NumberField label={label} help={help} edits={edits} />;
    case 'longText':
      if (edits.path === 'instructions') return <Instructions label={label} help={help} edits={edits} />;
      return <AreaField label={label} help={help} edits={edits} />;
    case 'yesNo':
      return <CheckField label={label} help={help} edits={edits} />;
    case 'class':
      return (
        <ClassField
          label={label}
          help={help}
          edits={edits}
          options={input.options.length > 0 ? input.options : vocabulary.classes}
        />
      );
    case 'choice':
      return (
        <SelectField
          label={label}
          help={help}
          edits={{ ...edits, value: edits.value ?? input.defaultValue }}
          options={
            input.property === 'mode' && input.options.length === 0
              ? ['WaitAllActive', 'WaitAll', 'WaitAny'].map((id) => ({ id, label: { vi: joinWords(id) } }))
              : optionsOf(input, vocabulary)
          }
          empty={t('Không đặt', 'Not set')}
        />
      );
    case 'rule':
      if (input.property === 'basis') return <BasisField label={label} help={help} edits={edits} />;
      return (
        <RuleField
          label={label}
          help={help}
          edits={edits}
          extra={input.options.map((option) => ({ id: option.id, label: words(option.label) }))}
        />
      );
    // for another procedure, the user may choose several steps or their outcomes
    case 'step':
      return input.asks === undefined ? (
        <StepField label={label} help={help} edits={edits} itself />
      ) : (
        <StepField
          label={label}
          help={help}
          edits={{
            ...edits,
            change: (value, burst) => edits.change(isList(value) && value.length === 1 ? value[0] : value, burst),
          }}
          many
          outcomes
          typed
        />
      );
    case 'text':
      if (input.property === 'eventDate') return <EventDate label={label} help={help} edits={edits} />;
      if (isWords(input)) return <TextObject label={label} help={help} edits={edits} />;
      if (suggestions !== undefined)
        return <NamedField label={label} help={help} edits={edits} options={suggestions} />;
      return <TextField label={label} help={help} edits={edits} />;
    case 'json':
      if (edits.path === 'noted.values') return <RecordValues record={notedRecordOf(frame)} edits={edits} />;
      if (isWords(input)) return <TextObject label={label} help={help} edits={edits} />;
      return <JsonEditor edits={edits} label={label} help={help} />;
    default:
      return input.editor satisfies never;
  }
}

function Instructions({ label, help, edits }: Control) {
  const { workflow, step = '', changeStep } = useFrame();
  const { en } = textIn(activityOf(workflow, step) ?? {}, edits.path);
  return (
    <SplitText
      label={label}
      help={help}
      property={edits.path}
      control={AreaField}
      value={{ vi: stringOf(edits.value), en }}
      change={(next, burst) => changeStep((before) => withBothIn(before, edits.path, next), burst)}
    />
  );
}

function EventDate({ label, help, edits }: Control) {
  const { fields } = useFrame();
  return (
    <SelectField
      label={label}
      help={help}
      edits={edits}
      options={fieldsOfType(fields, isDate)}
      empty={t('Ngày nhập vào hệ thống', 'The day it was entered')}
    />
  );
}
