import { useEffect, useMemo, useState } from 'react';
import type { PaperPlace, PaperPreview, Problem } from '../../api/designer';
import { previewPaper } from '../../api/designer';
import { Dialog } from '../../controls/Dialog';
import { ErrorLine, errorMessageOf } from '../../controls/states';
import type { Edits } from '../context';
import { asObject, at, useInspector } from '../context';
import type { JsonObject } from '../../model/json';
import { textOf } from '../../model/text';
import { t, localise } from '../../words/locale';
import '../../papers/papers.css';
import { shownContent, tokenMarks } from './passageText';
import { PassagesEditor } from './PassagesEditor';
import { TypingDelay, WordingParts } from './WordingEditor';

interface PaperDialogProps {
  readonly paper: Edits<JsonObject>;
  readonly place: PaperPlace;
  readonly problems: readonly Problem[];
  readonly close: () => void;
}

/** Edits the text of a paper beside its preview. Every edit goes into the draft at once. */
export function PaperDialog({ paper, place, problems, close }: PaperDialogProps) {
  const { preview, failure } = usePreview(place);
  // the host names conditions and tags as the template writes them
  const marks = useMemo(() => tokenMarks(preview?.template ?? '', preview?.fields ?? []), [preview]);
  const wording = at(paper, 'wording');
  return (
    <Dialog title={localise(textOf(paper.value))} close={close} wide>
      <ErrorLine text={failure} />
      <div className="paper-desk">
        <div>
          {wording.value !== undefined && <WordingParts wording={asObject(wording)} />}
          {wording.value === undefined && preview !== undefined && (
            <PassagesEditor edits={at(paper, 'html')} preview={preview} />
          )}
        </div>
        <div className="paper-side">
          {problems.map((problem) => (
            <ErrorLine key={problem.text.vi} text={shownContent(localise(problem.text), marks)} />
          ))}
          {preview === undefined && <p role="status">{t('Đang in thử…', 'Loading preview…')}</p>}
          {/* the host has checked the template and escaped every value */}
          {typeof preview?.html === 'string' && (
            <article
              className="paper"
              lang="vi"
              tabIndex={0}
              aria-label={t('Bản in thử', 'Preview')}
              dangerouslySetInnerHTML={{ __html: preview.html }}
            />
          )}
        </div>
      </div>
      <div className="acts">
        <button type="button" className="button main" onClick={close}>
          {t('Xong', 'Done')}
        </button>
        <span className="hint">
          {t('Lời văn mới có hiệu lực khi công bố quy trình.', 'The new text applies once the procedure is published.')}
        </span>
      </div>
    </Dialog>
  );
}

/** The last preview stays until the host has rendered the next one. */
function usePreview(place: PaperPlace): { readonly preview: PaperPreview | undefined; readonly failure: string } {
  const { workflow } = useInspector();
  const [firstDraft] = useState(workflow);
  const [preview, setPreview] = useState<PaperPreview>();
  const [failure, setFailure] = useState('');
  useEffect(() => {
    let isOutdated = false;
    const show = (next: PaperPreview): void => {
      if (isOutdated) return;
      setPreview(next);
      setFailure('');
    };
    const ask = (): void =>
      void previewPaper(workflow, place).then(show, (reason: unknown) => setFailure(errorMessageOf(reason)));
    const timer = setTimeout(ask, workflow === firstDraft ? 0 : TypingDelay);
    return () => {
      isOutdated = true;
      clearTimeout(timer);
    };
  }, [workflow, firstDraft, place]);
  return { preview, failure };
}
