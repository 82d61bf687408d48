import '../simulator/simulator.css';
import { useEffect, useId, useState } from 'react';
import { loadSurroundings, openDraft, openVersion } from '../api/definitions';
import type { Version } from '../api/designer';
import { versions as versionsOf } from '../api/designer';
import { ApiFailure } from '../api/http';
import type { CaseGroup, Preview, Published } from '../api/publishing';
import { latestPublication, previewPublication, publish, undoPublication, updateScenarios } from '../api/publishing';
import type { Surroundings } from '../api/vocabulary';
import { ErrorLine, Failed, Loading, sentenceOf } from '../editor/states';
import { useOpened } from '../editor/useOpened';
import { Workshop } from '../editor/Workshop';
import { Icon } from '../icons/Icon';

import type { Workflow } from '../model/workflow';
import { activitiesOf, labelOf } from '../model/workflow';
import { TwoDrawings } from '../picture/TwoDrawings';
import { number, t, words } from '../words/say';
import { chosenMoves, groupKey, mayPublish, revisionIn } from './choices';
import { MoveLater } from './MoveLater';
import { RehearsalReport } from './RehearsalReport';
import { blocks, findingsOf, useRehearsal } from './rehearsed';
import { Scenarios } from './Scenarios';

interface Opened {
  readonly draft: Workflow;
  readonly revision: string | undefined;
  readonly before: Workflow | undefined;
  readonly surroundings: Surroundings;
  readonly versions: readonly Version[];
  readonly last: Published | undefined;
}

async function open(id: string): Promise<Opened> {
  const [{ workflow: draft, revision }, surroundings, versions, last] = await Promise.all([
    openDraft(id),
    loadSurroundings(),
    versionsOf(id),
    latestPublication(id),
  ]);
  const published = versions.find((version) => version.state === 'published');
  const before = published === undefined || published.id === draft.id ? undefined : await openVersion(published.id);
  return { draft, revision, before, surroundings, versions, last };
}

/** Shows what changed, and asks which running cases move and why. A publication can be undone until somebody acts in one of its cases. */
export function PublishPage({ id }: { readonly id: string }) {
  const { opened, fault, again } = useOpened(id, open, 'clear');
  if (fault !== undefined) return <Failed fault={fault} again={again} />;
  if (opened === undefined) return <Loading what={t('Đang xem thay đổi…', 'Looking at what changed…')} />;
  return (
    <Workshop id={id} workflow={opened.draft} page="publish">
      <Publishing id={id} {...opened} again={again} />
    </Workshop>
  );
}

function Publishing({
  id,
  draft,
  revision,
  before,
  surroundings,
  versions,
  last,
  again,
}: Opened & { readonly id: string; readonly again: () => void }) {
  const field = useId();
  // the latest version is not a draft, so there is nothing to publish, but there may be something to undo
  const nothing = versions.some((each) => each.id === draft.id && each.state !== 'draft');
  const [preview, setPreview] = useState<Preview>();
  const [mapping, setMapping] = useState<Readonly<Record<string, string>>>({});
  const [moving, setMoving] = useState<ReadonlySet<string>>(new Set());
  const [reason, setReason] = useState('');
  const [excuse, setExcuse] = useState('');
  const [sure, setSure] = useState(false);
  const [wrong, setWrong] = useState<string>();
  const [awaited, setAwaited] = useState<string>();
  const [busy, setBusy] = useState(false);
  const [done, setDone] = useState<Published>();
  useEffect(() => {
    if (nothing) return;
    let gone = false;
    previewPublication(id, mapping).then(
      (next) => {
        if (!gone) setPreview(next);
      },
      (fault: unknown) => {
        if (!gone) setWrong(sentenceOf(fault));
      },
    );
    return () => {
      gone = true;
    };
  }, [id, mapping, nothing]);

  const canRun = preview?.problems.every((problem) => problem.severity !== 'error') === true;
  const movable = (preview?.cases ?? []).filter(
    (group) => moving.has(groupKey(group)) && (!group.vanished || (group.step.id ?? '') in mapping),
  );
  const rehearsing = useRehearsal(canRun && done === undefined ? id : undefined, movable, mapping);
  const deadEnds = findingsOf(rehearsing.parts).filter(blocks).length;

  const doing = async (work: () => Promise<void>): Promise<void> => {
    setBusy(true);
    setWrong(undefined);
    try {
      await work();
    } catch (fault) {
      if (fault instanceof ApiFailure && fault.code === 'awaits-approval') setAwaited(sentenceOf(fault));
      else setWrong(sentenceOf(fault));
    } finally {
      setBusy(false);
    }
  };

  if (awaited !== undefined)
    return (
      <section className="sheet" role="status">
        <h2>{t('Đang chờ người thứ hai duyệt', 'A second person must approve')}</h2>
        <p>{awaited}</p>
        <p className="acts">
          <a className="button main" href="/approvals">
            {t('Xem các đề nghị', 'See the requests')}
          </a>
        </p>
      </section>
    );
  const earlier = versions.filter((version) => version.id !== draft.id);
  const left = earlier.reduce((sum, version) => sum + version.open, 0) - (done?.moved ?? 0);
  const moveLater = left > 0 && <MoveLater id={id} version={draft.id} again={again} />;
  const latest = done ?? (nothing ? last : undefined);
  if (latest !== undefined && !latest.undone)
    return (
      <>
        <Done
          id={id}
          done={latest}
          wrong={wrong}
          busy={busy}
          undo={() =>
            void doing(async () => {
              await undoPublication(id);
              again();
            })
          }
        />
        {moveLater}
      </>
    );
  if (nothing)
    return (
      moveLater || (
        <section className="sheet">
          <p>
            {t(
              'Không có bản nháp để công bố: bản đang dùng chưa có thay đổi nào.',
              'There is no draft to publish: the version in use has not been changed.',
            )}
          </p>
        </section>
      )
    );
  if (preview === undefined)
    return wrong === undefined ? (
      <Loading what={t('Đang xem thay đổi…', 'Looking at what changed…')} />
    ) : (
      <div className="note late" role="alert">
        <p>{wrong}</p>
      </div>
    );
  const errors = preview.problems.filter((problem) => problem.severity === 'error');
  const broken = preview.scenarios?.failed.filter((scenario) => !scenario.failedBefore).length ?? 0;
  const lacksExcuse = broken > 0 && excuse.trim() === '';
  const recorded =
    broken === 0
      ? reason.trim()
      : `${reason.trim()} (${t(`${broken} kịch bản không đúng`, `${broken} scenarios fail`)}: ${excuse.trim()})`;
  const update = async (files: readonly string[]): Promise<void> => {
    await updateScenarios(id, revisionIn(revision), files);
    setPreview(await previewPublication(id, mapping));
  };
  const move = chosenMoves(preview.cases, moving, mapping);
  const steps = activitiesOf(draft).filter((activity) => surroundings.kinds.get(activity.type)?.isHuman === true);
  return (
    <>
      <section className="sheet" aria-labelledby={`${field}-changes`}>
        <h2 id={`${field}-changes`}>{t('Thay đổi so với bản đang dùng', 'What changes')}</h2>
        {preview.changes.length === 0 ? (
          <p>{t('Bản nháp không khác bản đang dùng.', 'The draft is as the version in use.')}</p>
        ) : (
          <ul className="changes">
            {preview.changes.map((change, index) => (
              <li key={index}>{words(change.text)}</li>
            ))}
          </ul>
        )}
      </section>
      {errors.length > 0 && (
        <div className="errors" role="alert">
          <h2>
            {t(
              `Còn ${errors.length} lỗi phải sửa trước khi công bố`,
              `${errors.length} errors to mend before publishing`,
            )}
          </h2>
          <ul>
            {errors.map((problem, index) => (
              <li key={index}>{words(problem.text)}</li>
            ))}
          </ul>
          <p>
            <a className="button" href={`/designer/${encodeURIComponent(id)}`}>
              {t('Mở bản vẽ để sửa', 'Open the drawing to mend')}
            </a>
          </p>
        </div>
      )}
      {preview.scenarios !== null && preview.scenarios.count > 0 && (
        <Scenarios report={preview.scenarios} update={update} />
      )}
      {before !== undefined && (
        <details className="more" open>
          <summary>
            <Icon name="chevronRight" size={16} />
            {t('So hai bản vẽ', 'The two drawings')}
          </summary>
          <TwoDrawings
            before={{ title: t('Bản đang dùng', 'The version in use'), workflow: before }}
            after={{ title: t('Bản nháp', 'The draft'), workflow: draft }}
            surroundings={surroundings}
          />
        </details>
      )}
      <section className="sheet" aria-labelledby={`${field}-cases`}>
        <h2 id={`${field}-cases`}>{t('Hồ sơ đang chạy', 'Running cases')}</h2>
        {preview.cases.length === 0 ? (
          <p>{t('Không có hồ sơ nào đang chạy theo bản cũ.', 'No case runs on an earlier version.')}</p>
        ) : (
          <>
            <p>
              {t(
                `${number(preview.running)} hồ sơ giữ bản của mình, trừ những nhóm đồng chí chọn chuyển sang bản mới.`,
                `${number(preview.running)} cases keep their version, but for the groups that you let move.`,
              )}
            </p>
            <div className="choice">
              <input
                type="checkbox"
                id={`${field}-all`}
                checked={move.moves.length === preview.cases.length}
                onChange={(event) => setMoving(new Set(event.target.checked ? preview.cases.map(groupKey) : []))}
              />
              <label htmlFor={`${field}-all`}>{t('Chuyển tất cả', 'Move all')}</label>
            </div>
            <table className="cards">
              <thead>
                <tr>
                  <th>{t('Chuyển sang bản mới', 'Move')}</th>
                  <th>{t('Bản', 'Version')}</th>
                  <th>{t('Đang ở bước', 'At step')}</th>
                  <th className="number">{t('Hồ sơ', 'Cases')}</th>
                  <th>{t('Nếu chuyển', 'If moved')}</th>
                </tr>
              </thead>
              <tbody>
                {preview.cases.map((group) => (
                  <GroupRow
                    key={groupKey(group)}
                    group={group}
                    chosen={moving.has(groupKey(group))}
                    steps={steps.map((step) => ({ id: step.id, label: words(labelOf(step)) }))}
                    to={mapping[group.step.id ?? ''] ?? ''}
                    choose={(on) =>
                      setMoving((now) => {
                        const next = new Set(now);
                        if (on) next.add(groupKey(group));
                        else next.delete(groupKey(group));
                        return next;
                      })
                    }
                    map={(to) =>
                      setMapping((now) => {
                        const step = group.step.id ?? '';
                        const { [step]: _, ...others } = now;
                        return to === '' ? others : { ...others, [step]: to };
                      })
                    }
                  />
                ))}
              </tbody>
            </table>
          </>
        )}
      </section>
      {canRun && <RehearsalReport draft={draft} kinds={surroundings.kinds} {...rehearsing} />}
      <form
        className="sheet"
        onSubmit={(event) => {
          event.preventDefault();
          void doing(async () => setDone(await publish(id, revisionIn(revision), recorded, move.moves, mapping)));
        }}
      >
        <h2>{t('Công bố', 'Publish')}</h2>
        <div className="field">
          <label htmlFor={`${field}-why`}>{t('Lý do', 'Reason')}</label>
          <small className="help">
            {t(
              'Ghi vào danh sách phiên bản và lịch sử các hồ sơ được chuyển.',
              'Stands in the list of versions and in the history of cases that move.',
            )}
          </small>
          <textarea id={`${field}-why`} rows={2} value={reason} onChange={(event) => setReason(event.target.value)} />
        </div>
        {broken > 0 && (
          <div className="field">
            <label htmlFor={`${field}-excuse`}>
              {t(
                `Vì sao vẫn công bố khi ${broken} kịch bản không đúng?`,
                `Why publish while ${broken} scenarios fail?`,
              )}
            </label>
            <input id={`${field}-excuse`} value={excuse} onChange={(event) => setExcuse(event.target.value)} />
          </div>
        )}
        {move.unmapped.length > 0 && (
          <p className="error" role="alert">
            {t(
              'Đề nghị chọn bước mới cho các nhóm có bước không còn.',
              'Choose the new step for groups whose step is gone.',
            )}
          </p>
        )}
        <div className="choice">
          <input
            type="checkbox"
            id={`${field}-sure`}
            checked={sure}
            onChange={(event) => setSure(event.target.checked)}
          />
          <label htmlFor={`${field}-sure`}>
            {move.count === 0
              ? t(
                  'Tôi đã xem thay đổi. Hồ sơ mới chạy theo bản này; hồ sơ đang chạy giữ bản của mình.',
                  'I have seen what changes. New cases run on this version; running cases keep theirs.',
                )
              : t(
                  `Tôi đã xem thay đổi. Hồ sơ mới chạy theo bản này, và ${number(move.count)} hồ sơ đang chạy chuyển sang${move.overdue === 0 ? '' : `, trong đó ${number(move.overdue)} hồ sơ thành quá hạn`}.`,
                  `I have seen what changes. New cases run on this version, and ${number(move.count)} running cases move to it${move.overdue === 0 ? '' : `; ${number(move.overdue)} of them become overdue`}.`,
                )}
          </label>
        </div>
        <ErrorLine text={wrong} />
        <p className="acts">
          <button
            type="submit"
            className="button main"
            disabled={
              busy ||
              lacksExcuse ||
              !mayPublish({ errors: errors.length + deadEnds, reason, sure, unmapped: move.unmapped.length })
            }
          >
            <Icon name="flag" size={16} />
            {busy ? t('Đang công bố…', 'Publishing…') : t('Công bố', 'Publish')}
          </button>
        </p>
      </form>
    </>
  );
}

function GroupRow({
  group,
  chosen,
  steps,
  to,
  choose,
  map,
}: {
  readonly group: CaseGroup;
  readonly chosen: boolean;
  readonly steps: readonly { readonly id: string; readonly label: string }[];
  readonly to: string;
  readonly choose: (on: boolean) => void;
  readonly map: (to: string) => void;
}) {
  const field = useId();
  const name = group.step.name || t('đang chờ một ngày', 'waits for a day');
  return (
    <tr>
      <td data-label={t('Chuyển sang bản mới', 'Move')}>
        <input
          type="checkbox"
          id={field}
          checked={chosen}
          onChange={(event) => choose(event.target.checked)}
          aria-label={t(`Chuyển ${group.count} hồ sơ ở bước ${name}`, `Move ${group.count} cases at ${name}`)}
        />
      </td>
      <td data-label={t('Bản', 'Version')}>{group.versionNumber}</td>
      <td data-label={t('Đang ở bước', 'At step')}>
        <div>
          {name}
          {group.vanished && (
            <div className="field">
              <label htmlFor={`${field}-to`}>{t('Bước này không còn; chuyển đến', 'This step is gone; move to')}</label>
              <select id={`${field}-to`} value={to} onChange={(event) => map(event.target.value)}>
                <option value="" />
                {steps.map((step) => (
                  <option key={step.id} value={step.id}>
                    {step.label}
                  </option>
                ))}
              </select>
            </div>
          )}
        </div>
      </td>
      <td data-label={t('Hồ sơ', 'Cases')} className="number">
        {number(group.count)}
      </td>
      <td data-label={t('Nếu chuyển', 'If moved')}>
        {group.becomeOverdue === 0 ? (
          t('không hồ sơ nào quá hạn thêm', 'none becomes overdue')
        ) : (
          <strong className="late">
            {t(`${number(group.becomeOverdue)} hồ sơ thành quá hạn`, `${number(group.becomeOverdue)} become overdue`)}
          </strong>
        )}
        {Object.entries(group.passed ?? {}).map(([step, count]) => (
          <strong key={step} className="passed-step">
            {t(
              `${number(count)} hồ sơ đã qua chỗ của bước mới “${step}” và sẽ không làm bước này.`,
              `${number(count)} have passed the new step “${step}”, and will skip it.`,
            )}
          </strong>
        ))}
      </td>
    </tr>
  );
}

function Done({
  id,
  done,
  wrong,
  busy,
  undo,
}: {
  readonly id: string;
  readonly done: Published;
  readonly wrong: string | undefined;
  readonly busy: boolean;
  readonly undo: () => void;
}) {
  return (
    <section className="sheet" role="status">
      <h2>
        <Icon name="circleCheck" />{' '}
        {t(`Đã công bố phiên bản ${done.versionNumber}`, `Version ${done.versionNumber} is published`)}
      </h2>
      <p>
        {done.moved === 0
          ? t('Các hồ sơ đang chạy giữ bản của mình.', 'Running cases keep their version.')
          : t(`${number(done.moved)} hồ sơ đã chuyển sang bản mới.`, `${number(done.moved)} cases have moved.`)}
      </p>
      {done.failed.length > 0 && (
        <div className="note late">
          <p>
            {t(
              `${done.failed.length} hồ sơ không chuyển được và giữ bản cũ:`,
              `${done.failed.length} cases could not move and keep their version:`,
            )}
          </p>
          <ul>
            {done.failed.map((each) => (
              <li key={each.case}>
                {each.case}: {each.sentence}
              </li>
            ))}
          </ul>
        </div>
      )}
      {done.undoUntil !== null && (
        <p>
          {t(
            'Còn thu hồi được cho tới khi có hồ sơ đầu tiên được xử lý theo bản này.',
            'It can be undone until the first case has acted under this version.',
          )}
        </p>
      )}
      <ErrorLine text={wrong} />
      <p className="acts">
        <a className="button main" href={`/designer/${encodeURIComponent(id)}/versions`}>
          {t('Xem các phiên bản', 'See the versions')}
        </a>
        {done.undoUntil !== null && (
          <button type="button" className="button" disabled={busy} onClick={undo}>
            <Icon name="undo" size={16} />
            {t('Thu hồi công bố', 'Undo the publication')}
          </button>
        )}
      </p>
    </section>
  );
}
