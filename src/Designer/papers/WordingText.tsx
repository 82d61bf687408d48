import { useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { PaperField } from '../api/designer';
import { Picker } from '../editor/Picker';
import { AddButton } from '../inspector/buttons';
import { Field } from '../inspector/fields';
import type { Edits } from '../inspector/frame';
import { useFrame } from '../inspector/frame';
import { stringOf } from '../model/json';
import { shownText, storedText } from '../words/marks';
import { t, words } from '../words/say';
import { marksOf } from './wording';

interface WordingTextProps {
  readonly label: string;
  readonly help?: string;
  readonly rows: number;
  readonly edits: Edits;
  readonly fields: readonly PaperField[];
}

/** A part of a paper. A field is inserted at the caret, and stands there under its name. */
export function WordingText({ label, help, rows, edits, fields }: WordingTextProps) {
  const { locked } = useFrame();
  const area = useRef<HTMLTextAreaElement>(null);
  const [isPicking, setPicking] = useState(false);
  const marks = useMemo(() => marksOf(fields), [fields]);
  const shown = shownText(stringOf(edits.value), marks);
  const title = t('Chèn trường', 'Insert a field');

  const insert = (path: string): void => {
    if (area.current === null) return;
    const before = shown.slice(0, area.current.selectionStart) + (marks.get(path) ?? '');
    const after = shown.slice(area.current.selectionEnd);
    flushSync(() => {
      edits.change(storedText(before + after, marks));
      setPicking(false);
    });
    area.current.focus();
    area.current.setSelectionRange(before.length, before.length);
  };

  return (
    <Field label={label} help={help} path={edits.path}>
      {({ id, describedBy }) => (
        <>
          <textarea
            id={id}
            ref={area}
            rows={rows}
            value={shown}
            readOnly={locked}
            aria-describedby={describedBy}
            onChange={(event) => edits.change(storedText(event.target.value, marks), 'text')}
          />
          <AddButton
            disabled={locked || fields.length === 0}
            aria-label={`${title}: ${label}`}
            onClick={() => setPicking(true)}
          >
            {title}
          </AddButton>
          {isPicking && (
            <Picker
              title={title}
              placeholder={t('Tên trường hoặc tên bước', 'Name of a field or step')}
              choices={fields.map((field) => ({
                id: field.path,
                label: words(field.label),
                group: words(field.group),
              }))}
              choose={insert}
              close={() => setPicking(false)}
            />
          )}
        </>
      )}
    </Field>
  );
}
