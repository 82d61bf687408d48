import { useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { PaperPreview } from '../../api/designer';
import { AddButton } from '../buttons';
import { FieldPicker, insertField } from '../FieldPicker';
import type { Edits } from '../context';
import { useInspector } from '../context';
import { t } from '../../words/locale';
import { passagesOf, withContent, withoutPassage, withPassageAfter } from './passages';
import { contentOf, shownContent, storedContent, tokenMarks } from './passageText';

/** Rewords a template passage by passage. The first edit copies the text in force into the workflow. */
export function PassagesEditor({ edits, preview }: { readonly edits: Edits; readonly preview: PaperPreview }) {
  const { locked } = useInspector();
  const { template, fields } = preview;
  const html = typeof edits.value === 'string' ? edits.value : template;
  // the names stay the same during typing, even for a half-deleted token
  const [firstText] = useState(html);
  const marks = useMemo(() => tokenMarks(firstText + template, fields), [firstText, template, fields]);
  const [chosen, setChosen] = useState(-1);
  const [isPicking, setPicking] = useState(false);
  const list = useRef<HTMLDivElement>(null);
  const passages = passagesOf(html);
  const passage = passages[chosen];
  const isLine = passage?.tag === 'p' || passage?.tag === 'li';
  const areaAt = (index: number): HTMLTextAreaElement | undefined => list.current?.querySelectorAll('textarea')[index];
  const change = (next: string, undoGroup?: string): void =>
    edits.change(next === template ? undefined : next, undoGroup);

  const insert = (path: string): void => {
    const area = areaAt(chosen);
    const field = fields.find((candidate) => candidate.path === path);
    if (area === undefined || passage === undefined || field === undefined) return;
    const before = area.value.slice(0, area.selectionStart) + shownContent(contentOf(field), marks);
    const after = area.value.slice(area.selectionEnd);
    flushSync(() => {
      change(withContent(html, passage, storedContent(before + after, marks)));
      setPicking(false);
    });
    area.focus();
    area.setSelectionRange(before.length, before.length);
  };
  const rearrange = (edit: typeof withoutPassage, nextChosen: number): void => {
    if (passage !== undefined) flushSync(() => change(edit(html, passage)));
    areaAt(nextChosen)?.focus();
  };

  return (
    <div className="passages" ref={list}>
      <div className="passage-tools">
        <AddButton disabled={locked || passage === undefined} onClick={() => setPicking(true)}>
          {insertField}
        </AddButton>
        <AddButton disabled={locked || !isLine} onClick={() => rearrange(withPassageAfter, chosen + 1)}>
          {t('Thêm đoạn', 'Add a paragraph')}
        </AddButton>
        <button
          type="button"
          className="pick small"
          disabled={locked || !isLine}
          onClick={() => rearrange(withoutPassage, chosen - 1)}
        >
          {t('Bỏ đoạn', 'Remove the paragraph')}
        </button>
      </div>
      <p className="hint">
        {t(
          'Bấm vào đoạn cần sửa. Chữ trong [ ] được lấy từ hồ sơ.',
          'Click a passage to edit it. Text in [ ] is filled in from the case.',
        )}
      </p>
      {passages.map((listed, index) => (
        <textarea
          key={index}
          lang="vi"
          className={index === chosen ? 'chosen' : undefined}
          aria-label={t(`Đoạn ${index + 1}`, `Passage ${index + 1}`)}
          value={shownContent(listed.content, marks)}
          readOnly={locked}
          onFocus={() => setChosen(index)}
          onChange={(event) => change(withContent(html, listed, storedContent(event.target.value, marks)), `${index}`)}
        />
      ))}
      {html !== template && (
        <button type="button" className="pick small" disabled={locked} onClick={() => change(template)}>
          {t('Dùng lại mẫu của cơ quan', 'Restore the office’s template')}
        </button>
      )}
      {isPicking && (
        <FieldPicker
          title={insertField}
          choices={fields.map(({ path, name, group }) => ({ id: path, label: name, group }))}
          choose={insert}
          close={() => setPicking(false)}
        />
      )}
    </div>
  );
}
