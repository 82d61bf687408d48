import type { Dispatch, SetStateAction } from 'react';
import { flushSync } from 'react-dom';
import type { Place } from '../inspector/reach';
import { dependentsOf } from '../model/dependents';
import type { Path } from '../model/json';
import { PhasePath } from '../model/phases';
import type { Outlet } from '../model/rewiring';
import type { Text } from '../model/text';
import type { Point } from '../model/workflow';
import { activitiesOf } from '../model/workflow';
import { exportBpmn, exportJson, exportPng, exportSvg } from '../picture/exports';
import { t } from '../words/say';
import type { Acts } from './acts';
import type { Autosave } from './autosave';
import type { Command } from './commands';
import { groupWords } from './commands';
import type { useSession, useSurroundings } from './context';
import { properties, standOnPane, standOnProblems } from './panes';
import type { View } from './views';

/** What is being chosen in a dialog. */
export type Asking =
  | { readonly kind: 'commands' }
  | { readonly kind: 'find' }
  | { readonly kind: 'help' }
  | { readonly kind: 'removal'; readonly dependents: readonly Text[] }
  | { readonly kind: 'place'; readonly places: readonly Place[] }
  | { readonly kind: 'menu'; readonly at: Point }
  | { readonly kind: 'add'; readonly at?: Outlet }
  | { readonly kind: 'port'; readonly step: string }
  | { readonly kind: 'target'; readonly step: string; readonly port: string };

/** What the commands read of the editor, and what they may do to it. */
interface EditorState {
  readonly id: string;
  readonly session: ReturnType<typeof useSession>;
  readonly surroundings: ReturnType<typeof useSurroundings>;
  readonly acts: Acts;
  readonly saving: Autosave;
  /** The chosen step, when exactly one is chosen. */
  readonly chosenStep: string | undefined;
  readonly chosenCount: number;
  readonly line: string | undefined;
  readonly locked: boolean;
  readonly canUndo: boolean;
  readonly canRedo: boolean;
  readonly setAsking: (asking: Asking) => void;
  readonly setPanel: Dispatch<SetStateAction<boolean>>;
  readonly setProblems: Dispatch<SetStateAction<boolean>>;
  /** Puts the focus on the chosen step. */
  readonly stand: () => void;
  readonly see: (view: View) => void;
  readonly openInspector: (step: string, field?: Path) => void;
  readonly askPlace: () => void;
  readonly rename: (step: string) => void;
  readonly askPort: (step: string) => void;
}

/** Every command of the editor. Keys, the list of commands and the help all read this list. */
export function commandsOf(editor: EditorState): readonly Command[] {
  const { id, session, surroundings, acts, saving, chosenStep, chosenCount, line, locked, canUndo, canRedo } = editor;
  const { setAsking, setPanel, setProblems, stand, see, openInspector, askPlace, askPort, rename } = editor;
  const any = chosenCount > 0 || line !== undefined;
  return [
    {
      id: 'add',
      label:
        line === undefined
          ? t('Thêm bước sau bước đang chọn', 'Add a step after this one')
          : t('Chèn bước vào đường đang chọn', 'Insert a step on this line'),
      icon: 'plus',
      group: groupWords.steps,
      keys: 'A',
      bare: true,
      run: () => setAsking({ kind: 'add' }),
      disabled: locked,
    },
    {
      id: 'rename',
      label: t('Đổi tên bước', 'Rename the step'),
      icon: 'clipboardPen',
      group: groupWords.steps,
      keys: 'F2',
      run: () => {
        if (chosenStep !== undefined) rename(chosenStep);
      },
      disabled: locked || chosenStep === undefined,
    },
    {
      id: 'inspect',
      label: t('Thuộc tính của bước', 'Properties of the step'),
      icon: 'settings',
      group: groupWords.steps,
      run: () => {
        if (chosenStep !== undefined) openInspector(chosenStep);
      },
      disabled: chosenStep === undefined,
    },
    {
      id: 'phase',
      label: t('Mở đầu giai đoạn tại đây', 'Begin a phase here'),
      icon: 'listChecks',
      group: groupWords.steps,
      run: () => {
        if (chosenStep !== undefined) openInspector(chosenStep, PhasePath);
      },
      disabled: locked || chosenStep === undefined,
    },
    {
      id: 'remove',
      label: line === undefined ? t('Xóa bước', 'Delete the step') : t('Xóa đường nối', 'Delete the line'),
      icon: 'trash',
      group: groupWords.steps,
      keys: 'Del',
      bare: true,
      run: () => {
        const { history, chosen } = session.state();
        const dependents = line === undefined ? dependentsOf(history.present, chosen) : [];
        if (dependents.length === 0) acts.removeChosen();
        else setAsking({ kind: 'removal', dependents });
      },
      disabled: locked || !any,
    },
    {
      id: 'find',
      label: t('Tìm bước', 'Find a step'),
      icon: 'search',
      group: groupWords.steps,
      keys: 'Ctrl+F',
      run: () => setAsking({ kind: 'find' }),
    },
    {
      id: 'connect',
      label: t('Nối đến bước khác', 'Connect to another step'),
      icon: 'link',
      group: groupWords.ways,
      keys: 'C',
      bare: true,
      run: () => {
        const outlet = acts.chosenOutlet();
        if (outlet !== undefined) setAsking({ kind: 'target', ...outlet });
        else if (chosenStep !== undefined) askPort(chosenStep);
      },
      disabled: locked || (chosenStep === undefined && line === undefined),
    },
    {
      id: 'arrange',
      label: t('Xếp lại vị trí cho Elsa Studio và BPMN', 'Renew the positions for Elsa Studio and BPMN'),
      icon: 'layoutGrid',
      group: groupWords.procedure,
      run: () => void acts.arrange(),
      disabled: locked,
    },
    {
      id: 'canvas',
      label: t('Sơ đồ', 'Diagram'),
      icon: 'workflow',
      group: groupWords.view,
      keys: 'Ctrl+1',
      run: () => see('canvas'),
    },
    {
      id: 'outline',
      label: t('Dàn ý', 'Outline'),
      icon: 'listTree',
      group: groupWords.view,
      keys: 'Ctrl+2',
      run: () => see('outline'),
    },
    {
      id: 'panel',
      label: t('Bảng thuộc tính', 'Properties'),
      icon: 'settings',
      group: groupWords.view,
      keys: 'Ctrl+I',
      run: () => {
        const inside = properties()?.contains(document.activeElement) === true;
        flushSync(() => setPanel((shown) => !shown));
        if (inside) stand();
      },
    },
    {
      id: 'place',
      label: t('Đến một mục trong bảng thuộc tính', 'Go to a part of the properties'),
      icon: 'search',
      group: groupWords.view,
      keys: 'Ctrl+G',
      run: askPlace,
    },
    {
      id: 'pane',
      label: t(
        'Sang vùng kế tiếp: bản vẽ, thuộc tính, điểm cần xem',
        'To the next part: drawing, properties, what needs a look',
      ),
      icon: 'columns',
      group: groupWords.view,
      keys: 'F6',
      run: () => standOnPane(1, chosenStep),
    },
    {
      id: 'pane-before',
      label: t('Về vùng trước', 'To the part before'),
      icon: 'columns',
      group: groupWords.view,
      keys: 'Shift+F6',
      run: () => standOnPane(-1, chosenStep),
    },
    {
      id: 'problems',
      label: t('Các điểm cần xem', 'What needs a look'),
      icon: 'triangleAlert',
      group: groupWords.view,
      keys: 'Ctrl+M',
      run: () => {
        flushSync(() => setProblems((shown) => !shown));
        if (!standOnProblems()) stand();
      },
    },
    {
      id: 'undo',
      label: t('Hoàn tác', 'Undo'),
      icon: 'undo',
      group: groupWords.edit,
      keys: 'Ctrl+Z',
      run: session.undo,
      disabled: locked || !canUndo,
    },
    {
      id: 'redo',
      label: t('Làm lại', 'Redo'),
      icon: 'redo',
      group: groupWords.edit,
      keys: 'Ctrl+Y Ctrl+Shift+Z',
      run: session.redo,
      disabled: locked || !canRedo,
    },
    {
      id: 'copy',
      label: t('Chép bước', 'Copy steps'),
      icon: 'copy',
      group: groupWords.edit,
      keys: 'Ctrl+C',
      bare: true,
      run: () => void acts.copyChosen(),
      disabled: chosenCount === 0,
    },
    {
      id: 'cut',
      label: t('Cắt bước', 'Cut steps'),
      icon: 'copy',
      group: groupWords.edit,
      keys: 'Ctrl+X',
      bare: true,
      run: () => void acts.cutChosen(),
      disabled: locked || chosenCount === 0,
    },
    {
      id: 'paste',
      label: t('Dán vào sau', 'Paste after this'),
      icon: 'copy',
      group: groupWords.edit,
      run: () => acts.pasteClip(),
      disabled: locked,
    },
    {
      id: 'duplicate',
      label: t('Nhân đôi bước', 'Duplicate steps'),
      icon: 'copy',
      group: groupWords.edit,
      keys: 'Ctrl+D',
      run: acts.duplicateChosen,
      disabled: locked || chosenCount === 0,
    },
    {
      id: 'all',
      label: t('Chọn mọi bước', 'Choose every step'),
      icon: 'check',
      group: groupWords.edit,
      keys: 'Ctrl+A',
      bare: true,
      run: () => session.choose(activitiesOf(session.state().history.present).map((each) => each.id)),
    },
    {
      id: 'save',
      label: t('Lưu ngay', 'Save now'),
      icon: 'check',
      group: groupWords.procedure,
      keys: 'Ctrl+S',
      run: () => void saving.flush(),
    },
    {
      id: 'properties',
      label: t('Thuộc tính của quy trình', 'Properties of the procedure'),
      icon: 'settings',
      group: groupWords.procedure,
      run: () => {
        setPanel(true);
        session.choose([], ['name']);
      },
    },
    {
      id: 'simulate',
      label: t('Chạy thử', 'Try it'),
      icon: 'flask',
      group: groupWords.procedure,
      run: () => {
        location.href = `/designer/${encodeURIComponent(id)}/simulator`;
      },
    },
    {
      id: 'versions',
      label: t('Các phiên bản', 'Versions'),
      icon: 'history',
      group: groupWords.procedure,
      run: () => {
        location.href = `/designer/${encodeURIComponent(id)}/versions`;
      },
    },
    {
      id: 'publish',
      label: t('Công bố', 'Publish'),
      icon: 'flag',
      group: groupWords.procedure,
      run: () => {
        void saving.flush().then(() => {
          location.href = `/designer/${encodeURIComponent(id)}/publish`;
        });
      },
    },
    {
      id: 'svg',
      label: t('Lưu sơ đồ thành ảnh SVG', 'Save the diagram as SVG'),
      icon: 'download',
      group: groupWords.procedure,
      run: () => exportSvg(session.state().history.present, surroundings),
    },
    {
      id: 'png',
      label: t('Lưu sơ đồ thành ảnh PNG', 'Save the diagram as PNG'),
      icon: 'download',
      group: groupWords.procedure,
      run: () => void exportPng(session.state().history.present, surroundings),
    },
    {
      id: 'json',
      label: t('Lưu quy trình thành tệp', 'Save the procedure as a file'),
      icon: 'download',
      group: groupWords.procedure,
      run: () => void exportJson(session.state().history.present),
    },
    {
      id: 'bpmn',
      label: t('Lưu quy trình thành tệp BPMN', 'Save the procedure as BPMN'),
      icon: 'download',
      group: groupWords.procedure,
      run: () => void exportBpmn(session.state().history.present, surroundings),
    },
    {
      id: 'print',
      label: t('Bản mô tả để in', 'Description for print'),
      icon: 'printer',
      group: groupWords.procedure,
      keys: 'Ctrl+P',
      run: () => {
        void saving.flush().then(() => {
          location.href = `/procedures/${encodeURIComponent(id)}?draft=true`;
        });
      },
    },
    {
      id: 'commands',
      label: t('Tìm lệnh', 'Find a command'),
      icon: 'search',
      group: groupWords.view,
      keys: 'Ctrl+K',
      run: () => setAsking({ kind: 'commands' }),
    },
    {
      id: 'help',
      label: t('Phím tắt', 'Keys'),
      icon: 'keyboard',
      group: groupWords.view,
      keys: '?',
      bare: true,
      run: () => setAsking({ kind: 'help' }),
    },
  ];
}
