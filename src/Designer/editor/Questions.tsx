import { flushSync } from 'react-dom';
import { isEnd } from '../icons/kinds';
import { stepChoices } from '../inspector/picks';
import { enter } from '../inspector/reach';
import type { Outlet } from '../model/rewiring';
import { targetOf } from '../model/rewiring';
import { activitiesOf, activityOf } from '../model/workflow';
import { keywordsOf } from '../words/keywords';
import { t, words } from '../words/say';
import type { Acts } from './acts';
import { stepName } from './acts';
import { announcementOf } from './announcement';
import type { Command } from './commands';
import { ConfirmRemoval } from './ConfirmRemoval';
import { useSession, useSurroundings, useWorkflow } from './context';
import { ContextMenu } from './ContextMenu';
import type { Asking } from './editorCommands';
import { Help } from './Help';
import { kindChoices } from './Palette';
import { standOn } from './panes';
import type { Choice } from './Picker';
import { Picker } from './Picker';

interface QuestionsProps {
  readonly asking: Asking;
  readonly setAsking: (asking: Asking | undefined) => void;
  readonly commands: readonly Command[];
  readonly acts: Acts;
  readonly addStep: (type: string, at?: Outlet) => void;
}

/** The dialog that the editor has open. */
export function Questions({ asking, setAsking, commands, acts, addStep }: QuestionsProps) {
  const session = useSession();
  const surroundings = useSurroundings();
  const { kinds, vocabulary } = surroundings;
  const workflow = useWorkflow();

  /** Closes the dialog and restores the focus at once, so a user who keeps typing loses no letter. */
  const answered = (): void => flushSync(() => setAsking(undefined));
  const goTo = (step: string): void => {
    session.choose([step]);
    session.say(announcementOf(step, workflow, surroundings));
    standOn(step);
  };

  const hasStart = activitiesOf(workflow).some((step) => step.type === 'Elsa.Start');
  const newSteps = kindChoices(kinds).filter((choice) => !hasStart || choice.id !== 'Elsa.Start');
  const drawnSteps = (isWanted: (type: string) => boolean): readonly Choice[] =>
    stepChoices({ workflow, kinds }, (type) => type !== 'Elsa.Start' && isWanted(type));
  /** A free outcome may also lead to a step that is already drawn. That is often an end, so the ends follow the common kinds. */
  const choicesAt = (at: Outlet | undefined): readonly Choice[] => {
    if (at === undefined || targetOf(workflow, at) !== undefined) return newSteps;
    const asTarget = (step: Choice): Choice => ({ ...step, label: t(`Đến: ${step.label}`, `Go to: ${step.label}`) });
    const common = newSteps.filter((kind) => kind.group === newSteps[0]?.group);
    const ends = drawnSteps(isEnd).map(asTarget);
    const others = drawnSteps((type) => !isEnd(type)).map(asTarget);
    return [...common, ...ends, ...newSteps.slice(common.length), ...others];
  };
  /** `picked` is the type of a new step, or the id of a drawn one. */
  const leadTo = (picked: string, from: Outlet | undefined): void => {
    answered();
    if (kinds.has(picked) || from === undefined) {
      addStep(picked, from);
      return;
    }
    flushSync(() => acts.connectTo(from, picked));
    // in the outline, the focused way may have become the straight way, which has no row of its own
    if (document.activeElement === document.body) standOn(from.step);
  };

  return (
    <>
      {asking.kind === 'menu' && <ContextMenu at={asking.at} commands={commands} close={answered} />}
      {asking.kind === 'commands' && (
        <Picker
          title={t('Lệnh', 'Commands')}
          placeholder={t('Tìm lệnh hoặc bước', 'Find a command or step')}
          close={answered}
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
            answered();
            if (picked.startsWith('!')) commands.find((command) => `!${command.id}` === picked)?.run();
            else goTo(picked);
          }}
        />
      )}
      {asking.kind === 'place' && (
        <Picker
          title={t('Đến một mục trong bảng thuộc tính', 'Go to a part of the properties')}
          placeholder={t('Tên mục, trường hoặc nút', 'Name of a section, field or button')}
          close={answered}
          choices={asking.places.map((place, index): Choice => ({
            id: `#${index}`,
            label: place.label,
            ...(place.where === '' ? {} : { detail: place.where }),
          }))}
          choose={(picked) => {
            const place = asking.places[Number(picked.slice(1))];
            answered();
            if (place !== undefined) enter(place.element);
          }}
        />
      )}
      {asking.kind === 'find' && (
        <Picker
          title={t('Tìm bước', 'Find a step')}
          placeholder={t('Tên bước, chức danh, trường hoặc giá trị', 'A step, post, field or value')}
          choices={stepChoices({ workflow, kinds }).map((choice) => ({
            ...choice,
            keywords: keywordsOf(activityOf(workflow, choice.id), vocabulary),
          }))}
          close={answered}
          choose={(picked) => {
            answered();
            goTo(picked);
          }}
        />
      )}
      {asking.kind === 'removal' && (
        <ConfirmRemoval
          dependents={asking.dependents}
          close={answered}
          remove={() => {
            answered();
            flushSync(acts.removeChosen);
            standOn(session.state().chosen[0]);
          }}
        />
      )}
      {asking.kind === 'help' && <Help commands={commands} close={answered} />}
      {asking.kind === 'add' && (
        <Picker
          title={t('Thêm bước', 'Add a step')}
          placeholder={t('Loại bước', 'Kind of step')}
          choices={choicesAt(asking.at)}
          close={answered}
          choose={(picked) => leadTo(picked, asking.at)}
        />
      )}
      {asking.kind === 'port' && (
        <Picker
          title={t(
            `Nối từ “${stepName(workflow, asking.step)}”: khi nào?`,
            `From “${stepName(workflow, asking.step)}”: on which outcome?`,
          )}
          placeholder={t('Kết quả', 'Outcome')}
          close={answered}
          choices={acts.portsOfStep(asking.step).map((port) => {
            const to = targetOf(workflow, { step: asking.step, port: port.id });
            return {
              id: port.id,
              label: words(port.label) || port.id,
              detail:
                to === undefined
                  ? t('chưa nối', 'leads nowhere')
                  : t(`đang đến: ${stepName(workflow, to)}`, `leads to: ${stepName(workflow, to)}`),
            };
          })}
          choose={(port) => setAsking({ kind: 'target', step: asking.step, port })}
        />
      )}
      {asking.kind === 'target' && (
        <Picker
          key="target"
          title={t('Nối đến bước', 'Connect to')}
          placeholder={t('Tên bước', 'Name of a step')}
          choices={[
            ...drawnSteps(() => true),
            ...newSteps.map((kind) => ({ ...kind, label: t(`Bước mới: ${kind.label}`, `New step: ${kind.label}`) })),
          ]}
          close={answered}
          choose={(picked) => leadTo(picked, asking)}
        />
      )}
    </>
  );
}
