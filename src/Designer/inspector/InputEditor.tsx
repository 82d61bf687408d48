import type { Vocabulary } from '../api/vocabulary';
import { isDate } from '../model/fieldTypes';
import { isList, stringOf } from '../model/json';
import type { Input, Option, StepKind } from '../model/kinds';
import { textIn, textOf, withBothIn } from '../model/text';
import { activityOf } from '../model/workflow';
import { describeJoin, helpOf } from '../words/describe';
import { localise, t } from '../words/locale';
import { describePath } from '../words/paths';
import { AssigneeEditor, OptionalAssigneeEditor } from './AssigneeEditor';
import { BasisField } from './BasisField';
import { BodyEditor } from './BodyEditor';
import { BranchesEditor, CasesEditor } from './branches';
import { ClassField } from './ClassField';
import { ConditionField } from './ConditionEditor';
import type { Edits } from './context';
import { useInspector } from './context';
import { DeadlineEditor } from './DeadlineEditor';
import { DocumentEditor } from './DocumentEditor';
import { ExampleDates } from './ExampleDates';
import type { Control } from './fields';
import { AreaField, CheckField, ManyField, NumberField, SelectField, SplitText, TextField, TextObject } from './fields';
import { FormEditor } from './FormEditor';
import { JsonEditor } from './JsonEditor';
import { MailEditor } from './MergeText';
import { NamedField } from './NamedField';
import { ObjectEditor, ObjectsEditor } from './ObjectEditor';
import { OutcomesEditor } from './OutcomesEditor';
import { PathField, RuleField, StepField } from './pickers';
import { PrefillEditor } from './PrefillEditor';
import { ChecksEditor, EffectsEditor, RecordValues, RemindersEditor, StepDossierEditor } from './stepLists';
import { SubjectScope } from './SubjectScope';
import { fieldsOfType, notedRecordOf, suggestionsFor } from './suggestions';
import { TermField } from './TermEditor';

export const isBilingualText = (input: Input): boolean => input.property === 'neutral' || input.property === 'question';

/** The options, plus the posts and bodies that the office has added. The proposer and the decider of the competence table are left out. */
const optionsOf = (input: Input, vocabulary: Vocabulary): readonly Option[] =>
  input.vocabularyList === undefined
    ? input.options
    : [
        ...input.options,
        ...(vocabulary[input.vocabularyList] ?? []).filter(
          (added) =>
            !['proposer', 'decider'].includes(added.id) && input.options.every((option) => option.id !== added.id),
        ),
      ];

/** Rows of a shared sheet are sorted alphabetically, so "zzz" comes last. */
const sortsLast: Option = { id: 'zzz', label: { vi: 'Cuối phiếu', en: 'Last on the sheet' } };

interface InputEditorProps {
  readonly input: Input;
  readonly kind: StepKind | undefined;
  readonly edits: Edits;
}

export function InputEditor(props: InputEditorProps) {
  const isTableColumn = /^table\.columns\[\d+\]\.(of|typed)$/.test(props.edits.path);
  const scope = isTableColumn ? 'subCase' : props.input.scope;
  return scope === undefined ? (
    <EditorOf {...props} />
  ) : (
    <SubjectScope of={scope}>
      <EditorOf {...props} />
    </SubjectScope>
  );
}

function EditorOf({ input, kind, edits }: InputEditorProps) {
  const inspector = useInspector();
  const { vocabulary, fields, paths } = inspector;
  const suggestions = suggestionsFor(edits.path, inspector);
  const label = localise(input.label);
  const help = helpOf(input) || undefined;
  const human = kind?.isHuman === true;
  const renderInput = (inner: Input, innerEdits: Edits) => <InputEditor input={inner} kind={kind} edits={innerEdits} />;
  switch (input.editor) {
    case 'who':
      return kind?.unattended === undefined || edits.path !== 'who' ? (
        <AssigneeEditor edits={edits} name={label} />
      ) : (
        <OptionalAssigneeEditor edits={edits} name={label} unattendedLabel={localise(kind.unattended)} />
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
            <ExampleDates deadline={{ due: edits.value }} />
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
      return <ObjectsEditor edits={edits} input={input} name={label} renderInput={renderInput} />;
    case 'object':
      return (
        <>
          {help !== undefined && <small className="help">{help}</small>}
          <ObjectEditor edits={edits} input={input} renderInput={renderInput} />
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
      return <PrefillEditor label={label} help={help} edits={edits} />;
    case 'fields':
      return (
        <ManyField
          label={label}
          help={help}
          edits={edits}
          options={fields.map((field) => ({
            id: stringOf(field['id']),
            label: localise(textOf(field)) || describePath(stringOf(field['id']), paths),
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
              ? ['WaitAllActive', 'WaitAll', 'WaitAny'].map((id) => ({ id, label: { vi: describeJoin(id) } }))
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
          extra={input.options.map((option) => ({ id: option.id, label: localise(option.label) }))}
        />
      );
    // for another procedure, the user may choose several steps or their outcomes
    case 'step':
      return input.scope === undefined ? (
        <StepField label={label} help={help} edits={edits} itself />
      ) : (
        <StepField
          label={label}
          help={help}
          edits={{
            ...edits,
            change: (value, undoGroup) =>
              edits.change(isList(value) && value.length === 1 ? value[0] : value, undoGroup),
          }}
          many
          outcomes
          typed
        />
      );
    case 'text':
      if (input.property === 'eventDate') return <EventDate label={label} help={help} edits={edits} />;
      if (isBilingualText(input)) return <TextObject label={label} help={help} edits={edits} />;
      if (suggestions !== undefined)
        return <NamedField label={label} help={help} edits={edits} options={suggestions} />;
      return <TextField label={label} help={help} edits={edits} />;
    case 'json':
      if (edits.path === 'noted.values') return <RecordValues record={notedRecordOf(inspector)} edits={edits} />;
      if (isBilingualText(input)) return <TextObject label={label} help={help} edits={edits} />;
      return <JsonEditor edits={edits} label={label} help={help} />;
    default:
      return input.editor satisfies never;
  }
}

function Instructions({ label, help, edits }: Control) {
  const { workflow, step = '', changeStep } = useInspector();
  const { en } = textIn(activityOf(workflow, step) ?? {}, edits.path);
  return (
    <SplitText
      label={label}
      help={help}
      property={edits.path}
      control={AreaField}
      value={{ vi: stringOf(edits.value), en }}
      change={(next, undoGroup) => changeStep((before) => withBothIn(before, edits.path, next), undoGroup)}
    />
  );
}

function EventDate({ label, help, edits }: Control) {
  const { fields } = useInspector();
  return (
    <SelectField
      label={label}
      help={help}
      edits={edits}
      options={fieldsOfType(fields, isDate)}
      empty={t('Ngày nhập vào hệ thống', 'Date of entry')}
    />
  );
}
