import { flushSync } from 'react-dom';
import { isEnd } from '../icons/kinds';
import { revealAndFocus } from '../inspector/keyboard';
import { stepChoices } from '../inspector/pickers';
import type { Outlet } from '../model/rewiring';
import { targetOf } from '../model/rewiring';
import { activitiesOf, activityOf } from '../model/workflow';
import { keywordsOf } from '../words/keywords';
import { localise, t } from '../words/locale';
import { announcementOf } from '../session/announcement';
import type { Command } from './commands';
import { ConfirmRemoval } from './ConfirmRemoval';
import { useCatalogue, useSession, useWorkflow } from '../session/context';
import { ContextMenu } from './ContextMenu';
import type { EditActions } from '../session/editActions';
import { stepName } from '../session/editActions';
import { Help } from './Help';
import { kindChoices } from './Palette';
import { focusStep } from '../session/panes';
import type { Choice } from '../controls/Picker';
import { Picker } from '../controls/Picker';
import type { OpenDialog } from './usePanes';

interface EditorDialogsProps {
  readonly dialog: OpenDialog;
  readonly setDialog: (dialog: OpenDialog | undefined) => void;
  readonly commands: readonly Command[];
  readonly actions: EditActions;
  readonly addStep: (type: string, at?: Outlet) => void;
}

/** The dialog that the editor has open. */
export function EditorDialogs({ dialog, setDialog, commands, actions, addStep }: EditorDialogsProps) {
  const session = useSession();
  const catalogue = useCatalogue();
  const { kinds, vocabulary } = catalogue;
  const workflow = useWorkflow();

  /** Closes the dialog and restores the focus at once, so a user who keeps typing loses no letter. */
  const closeDialog = (): void => flushSync(() => setDialog(undefined));
  const goTo = (step: string): void => {
    session.select([step]);
    session.announce(announcementOf(step, workflow, catalogue));
    focusStep(step);
  };

  const hasStart = activitiesOf(workflow).some((step) => step.type === 'Elsa.Start');
  const newSteps = kindChoices(kinds).filter((choice) => !hasStart || choice.id !== 'Elsa.Start');
  const existingSteps = (isWanted: (type: string) => boolean): readonly Choice[] =>
    stepChoices({ workflow, kinds }, (type) => type !== 'Elsa.Start' && isWanted(type));
  /** A free outcome may also lead to a step that is already drawn. That is often an end, so the ends follow the common kinds. */
  const choicesAt = (at: Outlet | undefined): readonly Choice[] => {
    if (at === undefined || targetOf(workflow, at) !== undefined) return newSteps;
    const asTarget = (step: Choice): Choice => ({ ...step, label: t(`Đến: ${step.label}`, `Go to: ${step.label}`) });
    const common = newSteps.filter((kind) => kind.group === newSteps[0]?.group);
    const ends = existingSteps(isEnd).map(asTarget);
    const others = existingSteps((type) => !isEnd(type)).map(asTarget);
    return [...common, ...ends, ...newSteps.slice(common.length), ...others];
  };
  /** `picked` is the type of a new step, or the id of an existing one. */
  const leadTo = (picked: string, from: Outlet | undefined): void => {
    closeDialog();
    if (newSteps.some((kind) => kind.id === picked) || from === undefined) {
      addStep(picked, from);
      return;
    }
    flushSync(() => actions.connectTo(from, picked));
    // in the outline, the focused exit may now be on the main path, where it has no row of its own
    if (document.activeElement === document.body) focusStep(from.step);
  };

  return (
    <>
      {dialog.kind === 'menu' && <ContextMenu at={dialog.at} commands={commands} close={closeDialog} />}
      {dialog.kind === 'commands' && (
        <Picker
          title={t('Lệnh', 'Commands')}
          placeholder={t('Tìm lệnh hoặc bước', 'Find a command or step')}
          close={closeDialog}
          choices={[
            ...commands
              .filter((command) => command.id !== 'commands')
              .map((command): Choice => ({
                id: `!${command.id}`,
                label: command.label,
                group: command.group,
                icon: command.icon,
                disabled: command.disabled === true,
                ...(command.keys === undefined ? {} : { keys: command.keys.split(' ')[0] ?? '' }),
              })),
            ...stepChoices({ workflow, kinds }),
          ]}
          choose={(picked) => {
            closeDialog();
            if (picked.startsWith('!')) commands.find((command) => `!${command.id}` === picked)?.run();
            else goTo(picked);
          }}
        />
      )}
      {dialog.kind === 'place' && (
        <Picker
          title={t('Đến một mục trong bảng thuộc tính', 'Go to a property')}
          placeholder={t('Tên mục, trường hoặc nút', 'Section, field or button name')}
          close={closeDialog}
          choices={dialog.places.map((place, index): Choice => ({
            id: `#${index}`,
            label: place.label,
            ...(place.where === '' ? {} : { detail: place.where }),
          }))}
          choose={(picked) => {
            const place = dialog.places[Number(picked.slice(1))];
            closeDialog();
            if (place !== undefined) revealAndFocus(place.element);
          }}
        />
      )}
      {dialog.kind === 'find' && (
        <Picker
          title={t('Tìm bước', 'Find a step')}
          placeholder={t('Tên bước, chức danh, trường hoặc giá trị', 'A step, post, field or value')}
          choices={stepChoices({ workflow, kinds }).map((choice) => ({
            ...choice,
            keywords: keywordsOf(activityOf(workflow, choice.id), vocabulary),
          }))}
          close={closeDialog}
          choose={(picked) => {
            closeDialog();
            goTo(picked);
          }}
        />
      )}
      {dialog.kind === 'removal' && (
        <ConfirmRemoval
          dependents={dialog.dependents}
          close={closeDialog}
          remove={() => {
            closeDialog();
            flushSync(actions.removeSelection);
            focusStep(session.state().selection[0]);
          }}
        />
      )}
      {dialog.kind === 'help' && <Help commands={commands} close={closeDialog} />}
      {dialog.kind === 'add' && (
        <Picker
          title={t('Thêm bước', 'Add a step')}
          placeholder={t('Loại bước', 'Step type')}
          choices={choicesAt(dialog.at)}
          close={closeDialog}
          choose={(picked) => leadTo(picked, dialog.at)}
        />
      )}
      {dialog.kind === 'port' && (
        <Picker
          title={t(
            `Nối từ “${stepName(workflow, dialog.step)}”: khi nào?`,
            `Connect which outcome of “${stepName(workflow, dialog.step)}”?`,
          )}
          placeholder={t('Kết quả', 'Outcome')}
          close={closeDialog}
          choices={actions.portsOfStep(dialog.step).map((port) => {
            const to = targetOf(workflow, { step: dialog.step, port: port.id });
            return {
              id: port.id,
              label: localise(port.label) || port.id,
              detail:
                to === undefined
                  ? t('chưa nối', 'not connected')
                  : t(`đang đến: ${stepName(workflow, to)}`, `leads to: ${stepName(workflow, to)}`),
            };
          })}
          choose={(port) => setDialog({ kind: 'target', step: dialog.step, port })}
        />
      )}
      {dialog.kind === 'target' && (
        <Picker
          key="target"
          title={t('Nối đến bước', 'Connect to')}
          placeholder={t('Tên bước', 'Step name')}
          choices={[
            ...existingSteps(() => true),
            ...newSteps.map((kind) => ({ ...kind, label: t(`Bước mới: ${kind.label}`, `New step: ${kind.label}`) })),
          ]}
          close={closeDialog}
          choose={(picked) => leadTo(picked, dialog)}
        />
      )}
    </>
  );
}
