import type { Catalogue } from '../api/vocabulary';
import type { Edit } from '../model/edits';
import {
  add,
  addAfter,
  connect,
  copied,
  describeStep,
  disconnect,
  freePositionNear,
  insertOn,
  paste,
  readClip,
  RowPitch,
  stepOf,
  withProperty,
} from '../model/edits';
import type { Kinds, Port, StepKind } from '../model/kinds';
import { portsOf } from '../model/kinds';
import { emptyBranchesOf, Fork, InParallel, pairsAmong, ParallelName, removePair, withJoin } from '../model/parallel';
import { returningToForm } from '../model/returns';
import type { Outlet } from '../model/rewiring';
import {
  connectKeepingMainPath,
  keepingMainPath,
  moveTo,
  removeAndReconnect,
  spliceIn,
  targetOf,
  usualOutletOf,
  usualPathOf,
} from '../model/rewiring';
import { plural } from '../model/text';
import type { Text } from '../model/text';
import type { Activity, Workflow } from '../model/workflow';
import { activitiesOf, activityOf, connectionsOf, lineId, portOf, positionOf } from '../model/workflow';
import { graphOf, layout } from '../positions/layout';
import { localise, t } from '../words/locale';
import type { Session } from './session';
import { workflowOf } from './session';

/** The user's actions. Canvas, outline, palette and keyboard all call them, and a screen reader announces each one. */
export interface EditActions {
  /** Adds a step at an outcome, or else at the selection. Returns its id. */
  readonly addStep: (type: string, at?: Outlet) => string | undefined;
  /** Adds a "Request" step: an intake form that the requester fills in. Returns its id. */
  readonly addRequest: () => string | undefined;
  readonly moveStep: (step: string, to: Outlet) => void;
  readonly connectTo: (from: Outlet, to: string) => void;
  /** The outcome of the selected line. */
  readonly selectedOutlet: () => Outlet | undefined;
  readonly removeSelection: () => void;
  readonly copySelection: () => Promise<void>;
  readonly cutSelection: () => Promise<void>;
  /** Without a text, it pastes what was last copied in the designer. */
  readonly pasteClip: (text?: string) => void;
  readonly duplicateSelection: () => void;
  readonly arrange: () => Promise<void>;
  readonly portsOfStep: (id: string) => readonly Port[];
}

/** A menu item cannot read the clipboard, and a page without HTTPS cannot write it. So the tab keeps a copy. */
const ClipKey = 'designer:clip';

const renamed = (kind: StepKind | undefined, name: Text): StepKind | undefined => kind && { ...kind, name };

/** A fork and its join are deleted together. */
const removeSteps =
  (steps: ReadonlySet<string>, kinds: Kinds): Edit =>
  (workflow) => {
    const pairs = pairsAmong(workflow, steps);
    const withoutPairs = pairs.reduce((edited, pair) => removePair(pair, kinds)(edited), workflow);
    const others = new Set([...steps].filter((step) => !pairs.flat().includes(step)));
    return removeAndReconnect(others, kinds)(withoutPairs);
  };

export function editActionsOf(session: Session, catalogue: Catalogue): EditActions {
  const { kinds } = catalogue;
  const currentWorkflow = (): Workflow => workflowOf(session.state());
  const name = (id: string): string => localise(describeStep(currentWorkflow(), id));

  /** The usual outcome by which a case leaves these steps. */
  const outletAfter = (steps: readonly string[]): Outlet | undefined => {
    const outlets = steps.flatMap((step) => usualOutletOf(currentWorkflow(), step, kinds) ?? []);
    return outlets.findLast((outlet) => !steps.includes(targetOf(currentWorkflow(), outlet) ?? ''));
  };
  const addAt = (at: Outlet, step: Activity): Edit => {
    const line = connectionsOf(currentWorkflow()).find(
      (existing) => existing.source.activity === at.step && portOf(existing) === at.port,
    );
    if (line !== undefined) return insertOn(line, step, kinds);
    return (workflow) => connect(at.step, at.port, step.id)(add(step)(workflow));
  };
  const lastOfMainPath = (): Outlet | undefined => {
    const outlets = usualPathOf(currentWorkflow(), kinds).map((step) => usualOutletOf(currentWorkflow(), step, kinds));
    return outlets.findLast((outlet) => outlet !== undefined);
  };

  /** Where a step goes if no outcome was named. */
  const defaultOutlet = (): Outlet | undefined => {
    const selected = activityOf(currentWorkflow(), session.state().selection.at(-1) ?? '');
    if (selected === undefined) return actions.selectedOutlet() ?? lastOfMainPath();
    return actions.selectedOutlet() ?? emptyBranchesOf(currentWorkflow(), selected, kinds)[0];
  };

  const isEmptyBranch = (outlet: Outlet | undefined): boolean => {
    const step = activityOf(currentWorkflow(), outlet?.step ?? '');
    return (
      step !== undefined && emptyBranchesOf(currentWorkflow(), step, kinds).some(({ port }) => port === outlet?.port)
    );
  };

  const addKind = (kind: StepKind | undefined, at?: Outlet, then?: (id: string) => Edit): string | undefined => {
    if (kind === undefined || session.state().lockedBy !== undefined) return undefined;
    const lowest = Math.max(0, ...activitiesOf(currentWorkflow()).map((existing) => positionOf(existing).y));
    const step = stepOf(currentWorkflow(), kind, { x: 0, y: lowest + RowPitch });
    const outlet = at ?? defaultOutlet();
    const connected =
      outlet === undefined ? addAfter(session.state().selection.at(-1) ?? '', step, kinds) : addAt(outlet, step);
    const added = kind.isStart ? add(step) : keepingMainPath(connected, kinds);
    const edit: Edit = then === undefined ? added : (workflow) => then(step.id)(added(workflow));
    session.edit(edit, t(`Đã thêm bước ${localise(kind.name)}`, `Added step ${localise(kind.name)}`));
    session.select([step.id]);
    return step.id;
  };

  const actions: EditActions = {
    addStep: (type, at) =>
      type === InParallel
        ? addKind(renamed(kinds.get(Fork), ParallelName), at, (fork) => withJoin(fork, kinds))
        : addKind(
            kinds.get(type),
            at,
            isEmptyBranch(at ?? defaultOutlet()) ? (step) => returningToForm(step, kinds) : undefined,
          ),

    addRequest: () =>
      addKind(renamed(kinds.get('Procedures.Intake'), { vi: 'Đề nghị', en: 'Request' }), undefined, (step) =>
        withProperty(step, ['outcomes'], [{ id: 'send', vi: 'Gửi đề nghị', en: 'Send the request' }]),
      ),

    moveStep: (step, to) => {
      session.edit(moveTo(step, to, kinds), t(`Đã dời bước ${name(step)}`, `Moved step ${name(step)}`));
      session.select([step]);
    },
    connectTo: ({ step, port }, to) => {
      if (activityOf(currentWorkflow(), to)?.type === 'Elsa.Start') return;
      session.edit(
        connectKeepingMainPath({ step, port }, to, kinds),
        t(`Đã nối ${name(step)} đến ${name(to)}`, `Connected ${name(step)} to ${name(to)}`),
      );
    },
    selectedOutlet: () => {
      const line = connectionsOf(currentWorkflow()).find((existing) => lineId(existing) === session.state().line);
      return line && { step: line.source.activity, port: portOf(line) };
    },
    removeSelection: () => {
      const { selection, line } = session.state();
      if (line !== undefined) {
        session.edit(disconnect(new Set([line])), t('Đã bỏ đường nối', 'Deleted the connection'));
        session.selectLine(undefined);
      } else if (selection.length > 0) {
        const [first] = selection;
        const next = connectionsOf(currentWorkflow()).find((connection) => connection.target.activity === first)?.source
          .activity;
        session.edit(
          removeSteps(new Set(selection), kinds),
          selection.length === 1 && first !== undefined
            ? t(`Đã xóa bước ${name(first)}`, `Deleted step ${name(first)}`)
            : t(`Đã xóa ${selection.length} bước`, `Deleted ${plural(selection.length, 'step')}`),
        );
        session.select(next !== undefined && activityOf(currentWorkflow(), next) !== undefined ? [next] : []);
      }
    },
    copySelection: async () => {
      const { selection } = session.state();
      if (selection.length === 0) return;
      const text = JSON.stringify(copied(currentWorkflow(), new Set(selection)), null, 2);
      sessionStorage.setItem(ClipKey, text);
      if (window.isSecureContext) await navigator.clipboard.writeText(text).catch(console.warn);
      session.announce(t(`Đã chép ${selection.length} bước`, `Copied ${plural(selection.length, 'step')}`));
    },
    cutSelection: async () => {
      await actions.copySelection();
      actions.removeSelection();
    },
    pasteClip: (text) => {
      const clip = readClip((window.isSecureContext ? text : undefined) ?? sessionStorage.getItem(ClipKey) ?? '');
      if (clip === undefined) {
        session.announce(t('Bộ nhớ tạm không có bước nào của quy trình', 'There are no steps on the clipboard'));
        return;
      }
      const base = currentWorkflow();
      const top = clip.activities[0] === undefined ? { x: 0, y: 0 } : positionOf(clip.activities[0]);
      const at = freePositionNear(base, { x: top.x + 40, y: top.y + 40 });
      const { workflow, ids } = paste(base, clip, { x: at.x - top.x, y: at.y - top.y });
      const entered = new Set(connectionsOf(workflow).map((line) => line.target.activity));
      const first = ids.find((id) => !entered.has(id)) ?? ids[0] ?? '';
      const outlet = actions.selectedOutlet() ?? outletAfter(session.state().selection);
      const staysLoose = outlet === undefined || clip.activities.some((step) => step.type === 'Elsa.Start');
      session.edit(
        () => (staysLoose ? workflow : spliceIn(first, outlet, kinds)(workflow)),
        t(`Đã dán ${ids.length} bước`, `Pasted ${plural(ids.length, 'step')}`),
      );
      session.select(ids);
    },
    duplicateSelection: () => {
      const { selection } = session.state();
      if (selection.length > 0) actions.pasteClip(JSON.stringify(copied(currentWorkflow(), new Set(selection))));
    },
    arrange: async () => {
      session.announce(t('Đang xếp lại vị trí…', 'Updating the layout…'));
      try {
        session.edit(await layout(graphOf(currentWorkflow(), catalogue)), t('Đã xếp lại vị trí', 'Updated the layout'));
      } catch {
        session.announce(t('Chưa sắp xếp được sơ đồ. Đề nghị tải lại trang.', 'The layout failed. Reload the page.'));
      }
    },
    portsOfStep: (id) => {
      const activity = activityOf(currentWorkflow(), id);
      return activity === undefined ? [] : portsOf(activity, kinds.get(activity.type));
    },
  };
  return actions;
}

export const stepName = (workflow: Workflow, id: string): string => localise(describeStep(workflow, id));
