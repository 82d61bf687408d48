import type { Surroundings } from '../api/vocabulary';
import { graphOf, layout } from '../positions/layout';
import {
  add,
  addAfter,
  clear,
  connect,
  copied,
  describeStep,
  disconnect,
  insertOn,
  paste,
  readClip,
  stepOf,
} from '../model/edits';
import type { Edit } from '../model/edits';
import { Pitch } from '../model/edits';
import type { Port } from '../model/kinds';
import { portsOf } from '../model/kinds';
import type { Outlet } from '../model/rewiring';
import {
  connectCalmly,
  keepingMainPath,
  moveTo,
  removeAndClose,
  spliceIn,
  targetOf,
  usualOutletOf,
  usualPathOf,
} from '../model/rewiring';
import type { Activity, Workflow } from '../model/workflow';
import { activitiesOf, activityOf, connectionsOf, labelOf, lineId, portOf, positionOf } from '../model/workflow';
import { t, words } from '../words/say';
import type { Session } from './session';
import { workflowOf } from './session';

/** The user's actions. Canvas, outline, palette and keyboard all call them, and a screen reader announces each one. */
export interface Acts {
  /** Adds a step at an outcome, or else at the selection. Returns its id. */
  readonly addStep: (type: string, at?: Outlet) => string | undefined;
  readonly moveStep: (step: string, to: Outlet) => void;
  readonly connectTo: (from: Outlet, to: string) => void;
  /** The outcome of the selected line. */
  readonly chosenOutlet: () => Outlet | undefined;
  readonly removeChosen: () => void;
  readonly copyChosen: () => Promise<void>;
  readonly cutChosen: () => Promise<void>;
  /** Without a text, it pastes what was last copied in the designer. */
  readonly pasteClip: (text?: string) => void;
  readonly duplicateChosen: () => void;
  readonly arrange: () => Promise<void>;
  readonly portsOfStep: (id: string) => readonly Port[];
}

/** A menu may not read the clipboard, and a page without HTTPS may not write it. So the tab keeps a copy. */
const ClipKey = 'designer:clip';

export function actsOf(session: Session, surroundings: Surroundings): Acts {
  const { kinds } = surroundings;
  const now = (): Workflow => workflowOf(session.state());
  const name = (id: string): string => words(describeStep(now(), id));

  /** The usual outcome by which a case leaves these steps. */
  const outletAfter = (steps: readonly string[]): Outlet | undefined => {
    const outlets = steps.flatMap((step) => usualOutletOf(now(), step, kinds) ?? []);
    return outlets.findLast((outlet) => !steps.includes(targetOf(now(), outlet) ?? ''));
  };
  const addAt = (at: Outlet, step: Activity): Edit => {
    const line = connectionsOf(now()).find((drawn) => drawn.source.activity === at.step && portOf(drawn) === at.port);
    if (line !== undefined) return insertOn(line, step, kinds);
    return (workflow) => connect(at.step, at.port, step.id)(add(step)(workflow));
  };
  const lastOfMainPath = (): Outlet | undefined => {
    const outlets = usualPathOf(now(), kinds).map((step) => usualOutletOf(now(), step, kinds));
    return outlets.findLast((outlet) => outlet !== undefined);
  };

  const acts: Acts = {
    addStep: (type, at) => {
      const kind = kinds.get(type);
      if (kind === undefined || session.state().heldBy !== undefined) return undefined;
      const lowest = Math.max(0, ...activitiesOf(now()).map((drawn) => positionOf(drawn).y));
      const step = stepOf(now(), kind, { x: 0, y: lowest + Pitch });
      const chosen = session.state().chosen.at(-1);
      const outlet = at ?? acts.chosenOutlet() ?? (chosen === undefined ? lastOfMainPath() : undefined);
      const connected = outlet === undefined ? addAfter(chosen ?? '', step, kinds) : addAt(outlet, step);
      const edit = kind.isStart ? add(step) : keepingMainPath(connected, kinds);
      session.edit(edit, t(`Đã thêm bước ${words(kind.name)}`, `Added step ${words(kind.name)}`));
      session.choose([step.id]);
      return step.id;
    },
    moveStep: (step, to) => {
      session.edit(moveTo(step, to, kinds), t(`Đã dời bước ${name(step)}`, `Moved step ${name(step)}`));
      session.choose([step]);
    },
    connectTo: ({ step, port }, to) => {
      if (activityOf(now(), to)?.type === 'Elsa.Start') return;
      session.edit(
        connectCalmly({ step, port }, to, kinds),
        t(`Đã nối ${name(step)} đến ${name(to)}`, `Connected ${name(step)} to ${name(to)}`),
      );
    },
    chosenOutlet: () => {
      const line = connectionsOf(now()).find((drawn) => lineId(drawn) === session.state().line);
      return line && { step: line.source.activity, port: portOf(line) };
    },
    removeChosen: () => {
      const { chosen, line } = session.state();
      if (line !== undefined) {
        session.edit(disconnect(new Set([line])), t('Đã bỏ đường nối', 'Removed the line'));
        session.chooseLine(undefined);
      } else if (chosen.length > 0) {
        const [first] = chosen;
        const next = connectionsOf(now()).find((each) => each.target.activity === first)?.source.activity;
        session.edit(
          removeAndClose(new Set(chosen), kinds),
          chosen.length === 1 && first !== undefined
            ? t(`Đã xóa bước ${name(first)}`, `Removed step ${name(first)}`)
            : t(`Đã xóa ${chosen.length} bước`, `Removed ${chosen.length} steps`),
        );
        session.choose(next !== undefined && activityOf(now(), next) !== undefined ? [next] : []);
      }
    },
    copyChosen: async () => {
      const { chosen } = session.state();
      if (chosen.length === 0) return;
      const text = JSON.stringify(copied(now(), new Set(chosen)), null, 2);
      sessionStorage.setItem(ClipKey, text);
      if (window.isSecureContext) await navigator.clipboard.writeText(text).catch(console.warn);
      session.say(t(`Đã chép ${chosen.length} bước`, `Copied ${chosen.length} steps`));
    },
    cutChosen: async () => {
      await acts.copyChosen();
      acts.removeChosen();
    },
    pasteClip: (text) => {
      const clip = readClip((window.isSecureContext ? text : undefined) ?? sessionStorage.getItem(ClipKey) ?? '');
      if (clip === undefined) {
        session.say(t('Bộ nhớ tạm không có bước nào của quy trình', 'The clipboard holds no steps of a procedure'));
        return;
      }
      const base = now();
      const top = clip.activities[0] === undefined ? { x: 0, y: 0 } : positionOf(clip.activities[0]);
      const at = clear(base, { x: top.x + 40, y: top.y + 40 });
      const { workflow, ids } = paste(base, clip, { x: at.x - top.x, y: at.y - top.y });
      const entered = new Set(connectionsOf(workflow).map((line) => line.target.activity));
      const first = ids.find((id) => !entered.has(id)) ?? ids[0] ?? '';
      const outlet = acts.chosenOutlet() ?? outletAfter(session.state().chosen);
      const staysLoose = outlet === undefined || clip.activities.some((step) => step.type === 'Elsa.Start');
      session.edit(
        () => (staysLoose ? workflow : spliceIn(first, outlet, kinds)(workflow)),
        t(`Đã dán ${ids.length} bước`, `Pasted ${ids.length} steps`),
      );
      session.choose(ids);
    },
    duplicateChosen: () => {
      const { chosen } = session.state();
      if (chosen.length > 0) acts.pasteClip(JSON.stringify(copied(now(), new Set(chosen))));
    },
    arrange: async () => {
      session.say(t('Đang xếp lại vị trí…', 'Renewing the positions…'));
      try {
        session.edit(await layout(graphOf(now(), surroundings)), t('Đã xếp lại vị trí', 'Renewed the positions'));
      } catch {
        session.say(t('Chưa sắp xếp được sơ đồ. Đề nghị tải lại trang.', 'The layout failed. Reload the page.'));
      }
    },
    portsOfStep: (id) => {
      const activity = activityOf(now(), id);
      return activity === undefined ? [] : portsOf(activity, kinds.get(activity.type));
    },
  };
  return acts;
}

export const stepName = (workflow: Workflow, id: string): string => {
  const activity = activityOf(workflow, id);
  return activity === undefined ? id : words(labelOf(activity));
};
