import type { KeyboardEvent } from 'react';
import { useEffect, useMemo, useRef } from 'react';
import { useSession, useSessionState, useSurroundings, useWorkflow } from '../editor/context';
import { showEnglish, useEnglish } from '../editor/english';
import type { Found } from '../editor/problems';
import { Icon } from '../icons/Icon';
import { withActivity } from '../model/edits';
import type { Path } from '../model/json';
import { objectsOf, stringOf, written } from '../model/json';
import { activityOf, procedureOf } from '../model/workflow';
import { pathsFor } from '../words/drawingPaths';
import { withPaths } from '../words/paths';
import { t } from '../words/say';
import type { Frame } from './frame';
import { FrameContext } from './frame';
import './inspector.css';
import { ProcedureInspector } from './ProcedureInspector';
import { addRow, keepFocus, neighbour, outwards } from './reach';
import { relatedPaths } from '../words/relatedPaths';
import { useDrawn } from './drawn';
import { StepInspector } from './StepInspector';

/** Shows the properties of the chosen step, or of the procedure. Escape goes one level out, and finally back to the drawing. */
export function Inspector({
  found,
  close,
  leave,
}: {
  readonly found: Found;
  readonly close: () => void;
  readonly leave: () => void;
}) {
  const session = useSession();
  const { kinds, vocabulary } = useSurroundings();
  const workflow = useWorkflow();
  const chosen = useSessionState((state) => state.chosen);
  const choice = useSessionState((state) => state.choice);
  const focus = useSessionState((state) => state.focus);
  const locked = useSessionState((state) => state.heldBy) !== undefined;
  const english = useEnglish();
  const id = chosen.length === 1 ? chosen[0] : undefined;
  const activity = id === undefined ? undefined : activityOf(workflow, id);
  const panel = useRef<HTMLElement>(null);

  useEffect(() => {
    if (focus !== undefined) goTo(panel.current, focus.path);
  }, [focus]);

  useEffect(() => (panel.current === null ? undefined : keepFocus(panel.current, leave)), [leave]);

  const keyed = (event: KeyboardEvent): void => {
    const { target, currentTarget } = event;
    if (event.defaultPrevented || !(target instanceof Element) || !currentTarget.contains(target)) return;
    const next =
      (event.key === 'ArrowDown' || event.key === 'ArrowUp') && !event.altKey
        ? neighbour(target, currentTarget, event.key === 'ArrowDown' ? 1 : -1)
        : undefined;
    if (event.key === 'Escape') {
      if (!outwards(target, currentTarget)) leave();
    } else if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      if (!addRow(target, currentTarget)) return;
    } else if (next !== undefined) next.focus();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };

  const related = procedureOf(workflow)['related'];
  const { found: drawings, isLoading } = useDrawn(objectsOf(related).map((each) => stringOf(each['procedure'])));
  const ofRelated = useMemo(
    () => objectsOf(related).flatMap((each) => relatedPaths(each, drawings, { kinds, vocabulary })),
    [related, drawings, kinds, vocabulary],
  );

  const frame = useMemo(
    (): Frame => ({
      workflow,
      step: activity?.id,
      kinds,
      vocabulary,
      paths: withPaths(pathsFor(workflow, vocabulary, kinds, activity?.id), ofRelated),
      fields: objectsOf(activity?.['fields']),
      english,
      locked,
      problems: found.of.get(activity?.id ?? null) ?? [],
      changeStep: (change, burst) => {
        if (activity !== undefined) session.edit(withActivity(activity.id, change), '', burst);
      },
    }),
    [workflow, activity, kinds, vocabulary, english, locked, found, session, ofRelated],
  );

  return (
    <FrameContext value={frame}>
      <aside
        className="inspector"
        ref={panel}
        aria-busy={isLoading}
        aria-label={t('Thuộc tính', 'Properties')}
        onBlur={() => session.pause()}
        onKeyDown={keyed}
      >
        <div className="inspector-top">
          <label className="english">
            <input type="checkbox" checked={english} onChange={(event) => showEnglish(event.target.checked)} />
            <span>{t('Hiện chữ tiếng Anh', 'Show Vietnamese words')}</span>
          </label>
          <button
            type="button"
            className="quiet"
            onClick={close}
            aria-label={t('Đóng bảng thuộc tính', 'Close the properties')}
          >
            <Icon name="x" />
          </button>
        </div>
        {chosen.length > 1 ? (
          <div className="inspector-body">
            <h2>{t(`${chosen.length} bước đang chọn`, `${chosen.length} steps chosen`)}</h2>
            <p className="hint">
              {t('Ctrl+C để chép sang quy trình khác; Del để xóa.', 'Ctrl+C copies to another procedure; Del removes.')}
            </p>
          </div>
        ) : activity === undefined ? (
          <ProcedureInspector found={found} />
        ) : (
          <StepInspector key={choice} activity={activity} kind={kinds.get(activity.type)} found={found} />
        )}
      </aside>
    </FrameContext>
  );
}

/** Opens the sections that hide the field of a path, and focuses the field. */
function goTo(panel: HTMLElement | null, path: Path): void {
  if (panel === null) return;
  const tryNow = (left: number): void => {
    for (let length = path.length; length > 0; length--) {
      const owner = panel.querySelector<HTMLElement>(`[data-path="${CSS.escape(written(path.slice(0, length)))}"]`);
      if (owner === null) continue;
      for (let each: HTMLElement | null = owner; each !== null && each !== panel; each = each.parentElement)
        if (each instanceof HTMLDetailsElement) each.open = true;
      const closed = owner.matches('li')
        ? owner.querySelector<HTMLElement>(':scope > .item-head > .item-open[aria-expanded=false]')
        : null;
      if (closed !== null && left > 0) {
        closed.click();
        requestAnimationFrame(() => tryNow(left - 1));
        return;
      }
      const control = owner.matches('input, select, textarea, button')
        ? owner
        : owner.querySelector<HTMLElement>('input, select, textarea, .pick, .item-open, .add, button');
      owner.scrollIntoView({ block: 'center' });
      control?.focus();
      if ((control instanceof HTMLInputElement || control instanceof HTMLTextAreaElement) && path[0] === 'name')
        control.select();
      return;
    }
  };
  // focus at once if the field is already there, so a user who types after Enter loses no letter
  if (panel.querySelector(`[data-path="${CSS.escape(written(path))}"]`) !== null) tryNow(path.length);
  else requestAnimationFrame(() => tryNow(path.length));
}
