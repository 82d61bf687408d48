import { useId, useRef, useState } from 'react';
import type { Choice } from '../editor/Picker';
import { Picker } from '../editor/Picker';
import { fitsInSentence } from '../model/fieldTypes';
import { stringOf } from '../model/json';
import { textOf } from '../model/text';
import { ruleWords } from '../words/describe';
import { marksFor, shownText, storedText } from '../words/marks';
import type { Paths } from '../words/paths';
import { mergeFieldWords } from '../words/paths';
import { t, words } from '../words/say';
import { AddButton } from './buttons';
import { TextObject } from './fields';
import type { Edits, Frame } from './frame';
import { asObject, at, useFrame } from './frame';
import { pathChoices } from './picks';

/** A text with merge fields, which stand in it by name. A field or a rule value is inserted at the caret. */
export function MergeText({
  label,
  help,
  edits,
  rows = 3,
  extra = [],
  offers = () => true,
}: {
  readonly label: string;
  readonly help?: string | undefined;
  readonly edits: Edits;
  readonly rows?: number;
  readonly extra?: readonly { readonly id: string; readonly label: string }[];
  /** Narrows the fields that can be inserted. */
  readonly offers?: (field: Choice) => boolean;
}) {
  const frame = useFrame();
  const id = useId();
  const control = useRef<HTMLTextAreaElement>(null);
  const [picking, setPicking] = useState(false);
  const stored = stringOf(edits.value);
  const marks = marksFor(stored, frame);
  const value = shownText(stored, marks);
  const own = frame.problems.filter((problem) => problem.path === edits.path);
  const put = (path: string) => {
    const from = control.current?.selectionStart ?? value.length;
    const to = control.current?.selectionEnd ?? from;
    const before = value.slice(0, from) + shownText(`{${path}}`, marks);
    edits.change(storedText(before + value.slice(to), marks));
    setPicking(false);
    requestAnimationFrame(() => {
      control.current?.focus();
      control.current?.setSelectionRange(before.length, before.length);
    });
  };
  return (
    <div className={`f ${own.length > 0 ? 'wrong' : ''}`} data-path={edits.path}>
      <div className="label-row">
        <label htmlFor={id}>{label}</label>
        {!frame.locked && <AddButton onClick={() => setPicking(true)}>{t('Chèn trường', 'Insert a field')}</AddButton>}
      </div>
      {help !== undefined && <small className="help">{help}</small>}
      {own.length > 0 && <span className="error">{own.map((problem) => words(problem.text)).join(' ')}</span>}
      <textarea
        id={id}
        ref={control}
        rows={rows}
        value={value}
        readOnly={frame.locked}
        onChange={(event) => edits.change(storedText(event.target.value, marks), 'text')}
      />
      {picking && (
        <Picker
          title={t('Chèn trường', 'Insert a field')}
          placeholder={t('Tên trường hoặc tên bước', 'Name of a field or step')}
          choices={[...extra, ...pathChoices(frame, fitsInSentence).filter(offers), ...ruleChoices(frame)]}
          choose={put}
          close={() => setPicking(false)}
        />
      )}
    </div>
  );
}

/** Offers the rule values, so that nobody types a number that the law may change. */
const ruleChoices = ({ vocabulary }: Frame): readonly Choice[] =>
  vocabulary.rules.map((rule) => ({
    id: `rule.${rule.id}`,
    label: words(rule.label),
    group: t('Giá trị quy định', 'Rule values'),
    detail: ruleWords(vocabulary, rule.id),
  }));

/** Previews a text, with the names of its merge fields. */
function Merged({ text, paths }: { readonly text: string; readonly paths: Paths }) {
  const { vocabulary } = useFrame();
  return (
    <>
      {text
        .split(/(\{[^{}\s]+\})/)
        .map((part, index) =>
          /^\{[^{}\s]+\}$/.test(part) ? (
            <mark key={index}>{mergeFieldWords(part.slice(1, -1), paths, vocabulary)}</mark>
          ) : (
            <span key={index}>{part}</span>
          ),
        )}
    </>
  );
}

/** Edits the subject and text of a mail, with a preview. */
export function MailEditor({ edits }: { readonly edits: Edits }) {
  const { paths } = useFrame();
  const subject = at(asObject(edits), 'subject');
  const body = at(asObject(edits), 'text');
  return (
    <div data-path={edits.path}>
      <TextObject label={t('Tiêu đề thư', 'Subject')} edits={subject} control={MergeText} />
      <TextObject label={t('Nội dung thư', 'Text')} edits={body} control={MergeText} />
      <figure className="mail" aria-label={t('Thư sẽ gửi', 'The mail as it will be sent')}>
        <figcaption>{t('Thư sẽ gửi', 'The mail as it will be sent')}</figcaption>
        <p className="mail-subject">
          <Merged text={words(textOf(subject.value)) || t('(chưa có tiêu đề)', '(no subject yet)')} paths={paths} />
        </p>
        <p className="mail-text">
          <Merged text={words(textOf(body.value)) || t('(chưa có nội dung)', '(no text yet)')} paths={paths} />
        </p>
      </figure>
    </div>
  );
}
