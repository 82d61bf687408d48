import type { KeyboardEvent } from 'react';
import { useCallback, useEffect, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import type { Flow } from '../canvas/Canvas';
import { Canvas } from '../canvas/Canvas';
import { topOf } from '../canvas/card';
import type { Direction } from '../canvas/spatial';
import { nearest } from '../canvas/spatial';
import { Icon } from '../icons/Icon';
import { Inspector } from '../inspector/Inspector';
import { stepChoices } from '../inspector/picks';
import { enter, placesOf } from '../inspector/reach';
import { placedByHand } from '../model/arranged';
import { moveByHand } from '../model/edits';
import type { Point } from '../model/workflow';
import { activitiesOf, activityOf, connectionsOf, nameOf, positionOf } from '../model/workflow';
import { Outline } from '../outline/Outline';
import { PhaseView } from '../phases/PhaseView';
import { keywordsOf } from '../words/keywords';
import { t, words } from '../words/say';
import { actsOf, stepName } from './acts';
import { announcementOf } from './announcement';
import type { Autosave, Kept } from './autosave';
import { Banners } from './Banners';
import { commandFor, isTyping } from './commands';
import { ConfirmRemoval } from './ConfirmRemoval';
import { Drafts } from './Conflicts';
import { useSession, useSessionState, useSurroundings, useWorkflow } from './context';
import type { Asking } from './editorCommands';
import { commandsOf } from './editorCommands';
import { FirstStep } from './FirstStep';
import { Help } from './Help';
import { Palette, kindChoices } from './Palette';
import { leaveProperties, properties, standOn } from './panes';
import type { Choice } from './Picker';
import { Picker } from './Picker';
import { Problems, problemCount } from './Problems';
import { SaveWords } from './SaveWords';
import { Tool } from './Tool';
import { useChecks } from './useChecks';
import { useLayout } from './useLayout';
import { useLock } from './useLock';
import type { View } from './views';
import { useView, ViewSwitch } from './views';

export function Editor({
  id,
  saving,
  kept: keptAtFirst,
}: {
  readonly id: string;
  readonly saving: Autosave;
  readonly kept: Kept | undefined;
}) {
  const session = useSession();
  const surroundings = useSurroundings();
  const { kinds, vocabulary } = surroundings;
  const workflow = useWorkflow();
  const chosen = useSessionState((state) => state.chosen);
  const line = useSessionState((state) => state.line);
  const save = useSessionState((state) => state.save);
  const said = useSessionState((state) => state.said);
  const heldBy = useSessionState((state) => state.heldBy);
  const canUndo = useSessionState((state) => state.history.past.length > 0);
  const canRedo = useSessionState((state) => state.history.future.length > 0);
  const { found, known } = useChecks();
  const { takeOver } = useLock(id);
  const [kept, setKept] = useState(keptAtFirst);
  const forget = useCallback(() => setKept(undefined), []);
  const [view, setView] = useView(workflow);
  const [asking, setAsking] = useState<Asking>();
  const [panel, setPanel] = useState(() => !matchMedia('(max-width: 1000px)').matches);
  const [shelf, setShelf] = useState(true);
  const [problems, setProblems] = useState(false);
  const [flow, setFlow] = useState<Flow>();
  const [map, setMap] = useState<HTMLElement | null>(null);
  const acts = useMemo(() => actsOf(session, surroundings), [session, surroundings]);
  const locked = heldBy !== undefined;

  useEffect(() => {
    document.title = `${words(nameOf(workflow))} – ${t('Thiết kế quy trình', 'Design a procedure')}`;
  }, [workflow]);
  useLayout();

  const stand = useCallback((step = session.state().chosen[0]) => standOn(step), [session]);
  const see = useCallback(
    (next: View) => {
      flushSync(() => setView(next));
      stand();
    },
    [stand, setView],
  );
  const openInspector = useCallback(
    (step: string) => {
      setPanel(true);
      session.choose([step], ['name']);
    },
    [session],
  );
  const askPlace = useCallback(() => {
    flushSync(() => setPanel(true));
    const panel = properties();
    if (panel !== null)
      setAsking({
        kind: 'place',
        places: placesOf(panel, panel.contains(document.activeElement) ? document.activeElement : null),
      });
  }, []);
  const askPort = useCallback(
    (step: string) => {
      const ports = acts.portsOfStep(step);
      const [first] = ports;
      if (first === undefined) session.say(t('Bước này không có lối ra', 'No way leaves this step'));
      else if (ports.length === 1) setAsking({ kind: 'target', step, port: first.id });
      else setAsking({ kind: 'port', step });
    },
    [acts, session],
  );
  const stepAside = useCallback(
    (by: Point) => {
      const places = new Map(
        session.state().chosen.flatMap((each): [string, Point][] => {
          const activity = activityOf(session.state().history.present, each);
          return activity === undefined
            ? []
            : [[each, { x: positionOf(activity).x + by.x, y: positionOf(activity).y + by.y }]];
        }),
      );
      session.edit(moveByHand(places), t('Đã dời', 'Moved'), 'nudge');
    },
    [session],
  );

  const showWhole = useCallback(() => {
    flushSync(() => {
      setShelf(false);
      setPanel(false);
    });
    // the canvas learns its new size in the next frame
    requestAnimationFrame(() => requestAnimationFrame(() => void flow?.fitView({ maxZoom: 1 })));
  }, [flow]);

  const chosenStep = chosen.length === 1 ? chosen[0] : undefined;
  const commands = useMemo(
    () =>
      commandsOf({
        id,
        session,
        surroundings,
        acts,
        saving,
        flow,
        chosenStep,
        line,
        locked,
        canUndo,
        canRedo,
        setAsking,
        setPanel,
        setProblems,
        stand,
        see,
        openInspector,
        askPlace,
        showWhole,
        askPort,
        chosenCount: chosen.length,
      }),
    [
      acts,
      askPlace,
      askPort,
      flow,
      canRedo,
      canUndo,
      chosen.length,
      id,
      line,
      locked,
      chosenStep,
      openInspector,
      saving,
      see,
      session,
      showWhole,
      stand,
      surroundings,
    ],
  );

  const run = (name: string) => commands.find((command) => command.id === name)?.run();

  const keyed = useCallback(
    (event: globalThis.KeyboardEvent) => {
      if (event.defaultPrevented || document.querySelector('dialog[open]') !== null) return;
      const command = commandFor(commands, event, isTyping(event.target));
      if (command === undefined) return;
      // if the user has selected text, the browser copies that text
      if (command.id === 'copy' && (getSelection()?.toString() ?? '') !== '') return;
      event.preventDefault();
      command.run();
    },
    [commands],
  );
  useEffect(() => {
    addEventListener('keydown', keyed);
    return () => removeEventListener('keydown', keyed);
  }, [keyed]);
  useEffect(() => {
    const pasted = (event: ClipboardEvent) => {
      if (isTyping(event.target) || document.querySelector('dialog[open]') !== null) return;
      event.preventDefault();
      void acts.pasteClip(event.clipboardData?.getData('text/plain') ?? '');
    };
    document.addEventListener('paste', pasted);
    return () => document.removeEventListener('paste', pasted);
  }, [acts]);

  /** An arrow key goes to the nearest step in its direction. With Alt, it moves the chosen steps. */
  const arrows = (event: KeyboardEvent<HTMLElement>) => {
    if (event.target !== event.currentTarget) return;
    const direction = ({ ArrowUp: 'up', ArrowDown: 'down', ArrowLeft: 'left', ArrowRight: 'right' } as const)[
      event.key as 'ArrowUp'
    ] as Direction | undefined;
    if (event.key === 'Enter' && chosenStep !== undefined) {
      event.preventDefault();
      openInspector(chosenStep);
      return;
    }
    if (event.key === 'Escape') {
      session.choose([]);
      return;
    }
    if (direction === undefined || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    if (event.altKey) {
      stepAside(
        { up: { x: 0, y: -24 }, down: { x: 0, y: 24 }, left: { x: -24, y: 0 }, right: { x: 24, y: 0 } }[direction],
      );
      return;
    }
    const places = new Map(activitiesOf(workflow).map((each) => [each.id, topOf(each)]));
    const from = chosenStep === undefined ? undefined : places.get(chosenStep);
    const next =
      from === undefined
        ? activitiesOf(workflow)[0]?.id
        : nearest(from, direction, new Map([...places].filter(([each]) => each !== chosenStep)));
    if (next === undefined) {
      session.say(t('Không còn bước nào theo hướng đó', 'No step further that way'));
      return;
    }
    session.choose([next]);
    session.say(spoken(next));
  };

  const spoken = (step: string): string => announcementOf(step, workflow, surroundings);

  /** Closes the dialog and restores the focus at once, so a user who keeps typing loses no letter. */
  const answered = () => flushSync(() => setAsking(undefined));
  const add = (type: string, asked: Extract<Asking, { kind: 'add' }>) => {
    answered();
    const added =
      asked.line !== undefined
        ? acts.insertOnLine(asked.line, type)
        : asked.at !== undefined
          ? acts.addKind(type, asked.at, asked.from)
          : acts.addAfterChosen(type);
    if (added !== undefined && panel) session.choose([added], ['name']);
    else stand();
  };

  const addNext = (type: string): void => {
    const added = acts.addAfterChosen(type);
    if (added !== undefined && panel) session.choose([added], ['name']);
  };

  const insert = useCallback((on: string) => setAsking({ kind: 'add', line: on }), []);
  const addAt = useCallback(
    (at: Point, from: { readonly step: string; readonly port: string }) => setAsking({ kind: 'add', at, from }),
    [],
  );
  const dropKind = useCallback(
    (type: string, at: Point) => {
      acts.addKind(type, at);
      session.amend(placedByHand(session.state().history.present));
    },
    [acts, session],
  );
  const connectFrom = useCallback((from: string, port: string) => setAsking({ kind: 'target', step: from, port }), []);

  return (
    <div className={`designer view-${view} ${panel ? 'with-panel' : ''} ${shelf ? '' : 'without-shelf'}`}>
      <header className="bar-top">
        <a className="back" href="/designer" aria-label={t('Về danh sách quy trình', 'To the list of procedures')}>
          <Icon name="arrowLeft" />
        </a>
        <div className="title">
          <h1>{words(nameOf(workflow))}</h1>
          <SaveWords save={save} />
        </div>
        <div className="tools" role="toolbar" aria-label={t('Công cụ', 'Tools')}>
          <Tool
            icon="undo"
            label={t('Hoàn tác', 'Undo')}
            keys="Ctrl+Z"
            onClick={session.undo}
            disabled={locked || !canUndo}
          />
          <Tool
            icon="redo"
            label={t('Làm lại', 'Redo')}
            keys="Ctrl+Y"
            onClick={session.redo}
            disabled={locked || !canRedo}
          />
          <ViewSwitch view={view} choose={setView} />
          <Tool
            icon="layoutGrid"
            label={t('Sắp xếp lại sơ đồ', 'Lay out the flowchart')}
            onClick={() => run('arrange')}
            disabled={locked}
          />
          <Tool
            icon="search"
            label={t('Tìm bước', 'Find a step')}
            keys="Ctrl+F"
            onClick={() => setAsking({ kind: 'find' })}
          />
          <Tool
            icon="ellipsis"
            label={t('Mọi lệnh', 'All commands')}
            keys="Ctrl+K"
            onClick={() => setAsking({ kind: 'commands' })}
          />
          <Tool
            icon="settings"
            label={t('Bảng thuộc tính', 'Properties')}
            keys="Ctrl+I"
            onClick={() => setPanel(!panel)}
            aria-pressed={panel}
          />
        </div>
        <nav className="ways-on" aria-label={t('Quy trình này', 'This procedure')}>
          <a className="button small" href={`/designer/${encodeURIComponent(id)}/simulator`}>
            <Icon name="flask" size={16} />
            <span>{t('Chạy thử', 'Try it')}</span>
          </a>
          <a className="button small" href={`/designer/${encodeURIComponent(id)}/versions`}>
            <Icon name="history" size={16} />
            <span>{t('Phiên bản', 'Versions')}</span>
          </a>
          <button type="button" className="button small" onClick={() => run('print')}>
            <Icon name="printer" size={16} />
            <span>{t('Bản in', 'Print')}</span>
          </button>
          <a
            className="button small main"
            href={`/designer/${encodeURIComponent(id)}/publish`}
            onClick={(event) => {
              if (save.kind !== 'saved') {
                event.preventDefault();
                run('publish');
              }
            }}
          >
            <Icon name="flag" size={16} />
            <span>{t('Công bố', 'Publish')}</span>
          </a>
        </nav>
      </header>
      <Banners saving={saving} takeOver={takeOver} />
      <Drafts id={id} saving={saving} kept={kept} done={forget} />
      <div className="desk">
        <div className="shelf">
          <button
            type="button"
            className="quiet fold-shelf"
            aria-expanded={shelf}
            aria-label={t('Bảng các loại bước', 'The kinds of steps')}
            title={t('Bảng các loại bước', 'The kinds of steps')}
            onClick={() => setShelf(!shelf)}
          >
            <Icon name="chevronRight" />
          </button>
          <Palette kinds={kinds} disabled={locked} add={addNext} />
          <div className="map" ref={setMap} />
        </div>
        <main className="stage" id="content">
          {view === 'phases' && (
            <PhaseView found={found} inspect={() => setPanel(true)} connect={connectFrom} insert={insert} />
          )}
          {(view === 'canvas' || view === 'both') && (
            <div className="canvas-frame" onPointerDownCapture={leaveProperties}>
              {/* The canvas is one tab stop. Arrow keys go from step to step, and a screen reader announces each step. */}
              <div
                className="canvas-focus"
                role="application"
                tabIndex={0}
                aria-label={t(
                  'Sơ đồ. Mũi tên: sang bước gần nhất. Enter: thuộc tính. A: thêm bước. C: nối. Dấu hỏi: mọi phím.',
                  'Flowchart. Arrows: nearest step. Enter: properties. A: add. C: connect. Question mark: all keys.',
                )}
                onKeyDown={arrows}
              />
              <Canvas
                found={found}
                map={map}
                ready={setFlow}
                insert={insert}
                dropKind={dropKind}
                addAt={addAt}
                showWhole={showWhole}
                inspect={openInspector}
              />
            </div>
          )}
          {(view === 'outline' || view === 'both') && (
            <Outline found={found} open={openInspector} connect={connectFrom} />
          )}
          {activitiesOf(workflow).length === 1 && !locked && <FirstStep add={addNext} />}
          <button type="button" className="add-step" disabled={locked} onClick={() => setAsking({ kind: 'add' })}>
            <Icon name="plus" />
            {t('Thêm bước', 'Add a step')}
          </button>
        </main>
        {panel && (
          <Inspector
            found={found}
            close={() => {
              flushSync(() => setPanel(false));
              stand();
            }}
            leave={stand}
          />
        )}
      </div>
      <section className={`problems ${problems ? 'open' : ''}`} aria-label={t('Các điểm cần xem', 'What needs a look')}>
        <button type="button" className="problems-bar" aria-expanded={problems} onClick={() => setProblems(!problems)}>
          <Icon name={problems ? 'chevronDown' : 'chevronUp'} size={16} />
          <Icon name={!known ? 'refresh' : found.all.length === 0 ? 'circleCheck' : 'triangleAlert'} size={16} />
          <span role="status">{known ? problemCount(found) : t('Đang kiểm tra…', 'Checking…')}</span>
        </button>
        {problems && <Problems found={found} show={() => setPanel(true)} />}
      </section>
      <p className="unseen" aria-live="polite">
        {said}
      </p>

      {asking?.kind === 'commands' && (
        <Picker
          title={t('Lệnh', 'Commands')}
          placeholder={t('Tìm lệnh hoặc bước', 'Find a command or step')}
          close={() => setAsking(undefined)}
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
            if (picked.startsWith('!')) run(picked.slice(1));
            else {
              session.choose([picked]);
              session.say(spoken(picked));
              stand(picked);
            }
          }}
        />
      )}
      {asking?.kind === 'place' && (
        <Picker
          title={t('Đến một mục trong bảng thuộc tính', 'Go to a part of the properties')}
          placeholder={t('Tên mục, trường hoặc nút', 'Name of a section, field or button')}
          close={() => setAsking(undefined)}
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
      {asking?.kind === 'find' && (
        <Picker
          title={t('Tìm bước', 'Find a step')}
          placeholder={t('Tên bước, chức danh, trường hoặc giá trị', 'A step, post, field or value')}
          choices={stepChoices({ workflow, kinds }).map((choice) => ({
            ...choice,
            keywords: keywordsOf(activityOf(workflow, choice.id), vocabulary),
          }))}
          close={() => setAsking(undefined)}
          choose={(picked) => {
            answered();
            session.choose([picked]);
            session.say(spoken(picked));
            stand(picked);
          }}
        />
      )}
      {asking?.kind === 'removal' && (
        <ConfirmRemoval
          dependents={asking.dependents}
          close={answered}
          remove={() => {
            answered();
            flushSync(acts.removeChosen);
            stand();
          }}
        />
      )}
      {asking?.kind === 'help' && <Help commands={commands} close={() => setAsking(undefined)} />}
      {asking?.kind === 'add' && (
        <Picker
          title={t('Thêm bước', 'Add a step')}
          placeholder={t('Loại bước', 'Kind of step')}
          choices={kindChoices(kinds)}
          close={() => setAsking(undefined)}
          choose={(type) => add(type, asking)}
        />
      )}
      {asking?.kind === 'port' && (
        <Picker
          title={t(
            `Nối từ “${stepName(workflow, asking.step)}”: khi nào?`,
            `From “${stepName(workflow, asking.step)}”: on which outcome?`,
          )}
          placeholder={t('Kết quả', 'Outcome')}
          close={() => setAsking(undefined)}
          choices={acts.portsOfStep(asking.step).map((port) => {
            const to = connectionsOf(workflow).find(
              (each) => each.source.activity === asking.step && (each.source.port ?? 'Done') === port.id,
            )?.target.activity;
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
      {asking?.kind === 'target' && (
        <Picker
          key="target"
          title={t('Nối đến bước', 'Connect to')}
          placeholder={t('Tên bước', 'Name of a step')}
          choices={[
            ...stepChoices({ workflow, kinds }, (type) => type !== 'Elsa.Start'),
            ...kindChoices(kinds)
              .filter((choice) => choice.id !== 'Elsa.Start')
              .map((choice) => ({
                ...choice,
                id: `+${choice.id}`,
                label: t(`Bước mới: ${choice.label}`, `New step: ${choice.label}`),
              })),
          ]}
          close={() => setAsking(undefined)}
          choose={(picked) => {
            answered();
            if (!picked.startsWith('+')) {
              flushSync(() => acts.connectTo(asking.step, asking.port, picked));
              // the focused way may have become the straight way, which has no row of its own
              if (document.activeElement === document.body) stand(asking.step);
              return;
            }
            const from = activityOf(workflow, asking.step);
            const at = from === undefined ? { x: 0, y: 0 } : positionOf(from);
            const added = acts.addKind(
              picked.slice(1),
              { x: at.x + (acts.portsOfStep(asking.step)[0]?.id === asking.port ? 0 : 340), y: at.y + 168 },
              { step: asking.step, port: asking.port },
            );
            if (added !== undefined) openInspector(added);
          }}
        />
      )}
    </div>
  );
}
