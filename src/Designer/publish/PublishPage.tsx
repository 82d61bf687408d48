import '../simulator/simulator.css';
import { useEffect, useId, useState } from 'react';
import { loadCatalogue, openDraft, openVersion } from '../api/definitions';
import type { Version } from '../api/designer';
import { versions as versionsOf } from '../api/designer';
import { ApiFailure } from '../api/http';
import type { CaseGroup, Preview, Published } from '../api/publishing';
import { latestPublication, previewPublication, publish, undoPublication, updateScenarios } from '../api/publishing';
import type { Catalogue } from '../api/vocabulary';
import { ErrorLine, LoadFailure, Loading, errorMessageOf } from '../editor/states';
import { useLoaded } from '../editor/useLoaded';
import { ProcedureLayout } from '../editor/ProcedureLayout';
import { Icon } from '../icons/Icon';

import { plural } from '../model/text';
import type { Workflow } from '../model/workflow';
import { activitiesOf, labelOf } from '../model/workflow';
import { DiagramComparison } from '../picture/DiagramComparison';
import { formatCount, formatNumber, localise, t } from '../words/locale';
import { chosenMoves, groupKey, mayPublish, revisionIn } from './choices';
import { MoveLater } from './MoveLater';
import { RehearsalReport } from './RehearsalReport';
import { blocks, findingsOf, useRehearsal } from './rehearsed';
import { Scenarios } from './Scenarios';

interface Opened {
  readonly draft: Workflow;
  readonly revision: string | undefined;
  readonly before: Workflow | undefined;
  readonly catalogue: Catalogue;
  readonly versions: readonly Version[];
  readonly last: Published | undefined;
}

async function open(id: string): Promise<Opened> {
  const [{ workflow: draft, revision }, catalogue, versions, last] = await Promise.all([
    openDraft(id),
    loadCatalogue(),
    versionsOf(id),
    latestPublication(id),
  ]);
  const published = versions.find((version) => version.state === 'published');
  const before = published === undefined || published.id === draft.id ? undefined : await openVersion(published.id);
  return { draft, revision, before, catalogue, versions, last };
}

/** Shows what changed, and asks which running cases move and why. A publication can be undone until somebody acts in one of its cases. */
export function PublishPage({ id }: { readonly id: string }) {
  const { opened, failure, reload } = useLoaded(id, open, 'clear');
  if (failure !== undefined) return <LoadFailure failure={failure} reload={reload} />;
  if (opened === undefined) return <Loading what={t('Đang xem thay đổi…', 'Loading changes…')} />;
  return (
    <ProcedureLayout id={id} workflow={opened.draft} page="publish">
      <Publishing id={id} {...opened} reload={reload} />
    </ProcedureLayout>
  );
}

function Publishing({
  id,
  draft,
  revision,
  before,
  catalogue,
  versions,
  last,
  reload,
}: Opened & { readonly id: string; readonly reload: () => void }) {
  const field = useId();
  // the latest version is not a draft, so there is nothing to publish, but there may be something to undo
  const hasNoDraft = versions.some((version) => version.id === draft.id && version.state !== 'draft');
  const [preview, setPreview] = useState<Preview>();
  const [mapping, setMapping] = useState<Readonly<Record<string, string>>>({});
  const [moving, setMoving] = useState<ReadonlySet<string>>(new Set());
  const [reason, setReason] = useState('');
  const [justification, setJustification] = useState('');
  const [isConfirmed, setConfirmed] = useState(false);
  const [error, setError] = useState<string>();
  const [awaited, setAwaited] = useState<string>();
  const [busy, setBusy] = useState(false);
  const [done, setDone] = useState<Published>();
  useEffect(() => {
    if (hasNoDraft) return;
    let isCancelled = false;
    previewPublication(id, mapping).then(
      (next) => {
        if (!isCancelled) setPreview(next);
      },
      (failure: unknown) => {
        if (!isCancelled) setError(errorMessageOf(failure));
      },
    );
    return () => {
      isCancelled = true;
    };
  }, [id, mapping, hasNoDraft]);

  const canRun = preview?.problems.every((problem) => problem.severity !== 'error') === true;
  const movable = (preview?.cases ?? []).filter(
    (group) => moving.has(groupKey(group)) && (!group.vanished || (group.step.id ?? '') in mapping),
  );
  const rehearsing = useRehearsal(canRun && done === undefined ? id : undefined, movable, mapping);
  const deadEnds = findingsOf(rehearsing.parts).filter(blocks).length;

  const runAction = async (work: () => Promise<void>): Promise<void> => {
    setBusy(true);
    setError(undefined);
    try {
      await work();
    } catch (failure) {
      if (failure instanceof ApiFailure && failure.code === 'awaits-approval') setAwaited(errorMessageOf(failure));
      else setError(errorMessageOf(failure));
    } finally {
      setBusy(false);
    }
  };

  if (awaited !== undefined)
    return (
      <section className="sheet" role="status">
        <h2>{t('Đang chờ người thứ hai duyệt', 'Awaiting a second person’s approval')}</h2>
        <p>{awaited}</p>
        <p className="acts">
          <a className="button main" href="/approvals">
            {t('Xem các đề nghị', 'View requests')}
          </a>
        </p>
      </section>
    );
  const earlier = versions.filter((version) => version.id !== draft.id);
  const left = earlier.reduce((sum, version) => sum + version.open, 0) - (done?.moved ?? 0);
  const moveLater = left > 0 && <MoveLater id={id} version={draft.id} reload={reload} />;
  const latest = done ?? (hasNoDraft ? last : undefined);
  if (latest !== undefined && !latest.undone)
    return (
      <>
        <PublicationResult
          id={id}
          done={latest}
          error={error}
          busy={busy}
          undo={() =>
            void runAction(async () => {
              await undoPublication(id);
              reload();
            })
          }
        />
        {moveLater}
      </>
    );
  if (hasNoDraft)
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
    return error === undefined ? (
      <Loading what={t('Đang xem thay đổi…', 'Loading changes…')} />
    ) : (
      <div className="note late" role="alert">
        <p>{error}</p>
      </div>
    );
  const errors = preview.problems.filter((problem) => problem.severity === 'error');
  const broken = preview.scenarios?.failed.filter((scenario) => !scenario.failedBefore).length ?? 0;
  const lacksJustification = broken > 0 && justification.trim() === '';
  const recorded =
    broken === 0
      ? reason.trim()
      : `${reason.trim()} (${formatCount(broken, 'kịch bản không đúng', 'scenario fails', 'scenarios fail')}: ${justification.trim()})`;
  const update = async (files: readonly string[]): Promise<void> => {
    await updateScenarios(id, revisionIn(revision), files);
    setPreview(await previewPublication(id, mapping));
  };
  const move = chosenMoves(preview.cases, moving, mapping);
  const steps = activitiesOf(draft).filter((activity) => catalogue.kinds.get(activity.type)?.isHuman === true);
  return (
    <>
      <section className="sheet" aria-labelledby={`${field}-changes`}>
        <h2 id={`${field}-changes`}>{t('Thay đổi so với bản đang dùng', 'Changes')}</h2>
        {preview.changes.length === 0 ? (
          <p>{t('Bản nháp không khác bản đang dùng.', 'The draft is the same as the current version.')}</p>
        ) : (
          <ul className="changes">
            {preview.changes.map((change, index) => (
              <li key={index}>{localise(change.text)}</li>
            ))}
          </ul>
        )}
      </section>
      {errors.length > 0 && (
        <div className="errors" role="alert">
          <h2>
            {t(
              `Còn ${errors.length} lỗi phải sửa trước khi công bố`,
              `${plural(errors.length, 'error')} to fix before publishing`,
            )}
          </h2>
          <ul>
            {errors.map((problem, index) => (
              <li key={index}>{localise(problem.text)}</li>
            ))}
          </ul>
          <p>
            <a className="button" href={`/designer/${encodeURIComponent(id)}`}>
              {t('Mở bản vẽ để sửa', 'Fix in the editor')}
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
            {t('So hai bản vẽ', 'Compare diagrams')}
          </summary>
          <DiagramComparison
            before={{ title: t('Bản đang dùng', 'Current version'), workflow: before }}
            after={{ title: t('Bản nháp', 'Draft'), workflow: draft }}
            catalogue={catalogue}
          />
        </details>
      )}
      <section className="sheet" aria-labelledby={`${field}-cases`}>
        <h2 id={`${field}-cases`}>{t('Hồ sơ đang chạy', 'Running cases')}</h2>
        {preview.cases.length === 0 ? (
          <p>{t('Không có hồ sơ nào đang chạy theo bản cũ.', 'No cases are running on an earlier version.')}</p>
        ) : (
          <>
            <p>
              {t(
                `${formatNumber(preview.running)} hồ sơ giữ bản của mình, trừ những nhóm đồng chí chọn chuyển sang bản mới.`,
                `${plural(preview.running, 'case stays on its', 'cases stay on their')} current version, except for the groups you choose to move.`,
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
                  <th>{t('Đang ở bước', 'Current step')}</th>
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
                    steps={steps.map((step) => ({ id: step.id, label: localise(labelOf(step)) }))}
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
      {canRun && <RehearsalReport draft={draft} kinds={catalogue.kinds} {...rehearsing} />}
      <form
        className="sheet"
        onSubmit={(event) => {
          event.preventDefault();
          void runAction(async () => setDone(await publish(id, revisionIn(revision), recorded, move.moves, mapping)));
        }}
      >
        <h2>{t('Công bố', 'Publish')}</h2>
        <div className="field">
          <label htmlFor={`${field}-why`}>{t('Lý do', 'Reason')}</label>
          <small className="help">
            {t(
              'Ghi vào danh sách phiên bản và lịch sử các hồ sơ được chuyển.',
              'Shown in the version list and in the history of moved cases.',
            )}
          </small>
          <textarea id={`${field}-why`} rows={2} value={reason} onChange={(event) => setReason(event.target.value)} />
        </div>
        {broken > 0 && (
          <div className="field">
            <label htmlFor={`${field}-excuse`}>
              {t(
                `Vì sao vẫn công bố khi ${broken} kịch bản không đúng?`,
                `Why publish with ${plural(broken, 'failing scenario')}?`,
              )}
            </label>
            <input
              id={`${field}-excuse`}
              value={justification}
              onChange={(event) => setJustification(event.target.value)}
            />
          </div>
        )}
        {move.unmapped.length > 0 && (
          <p className="error" role="alert">
            {t(
              'Đề nghị chọn bước mới cho các nhóm có bước không còn.',
              'Choose a new step for each group whose step was removed.',
            )}
          </p>
        )}
        <div className="choice">
          <input
            type="checkbox"
            id={`${field}-sure`}
            checked={isConfirmed}
            onChange={(event) => setConfirmed(event.target.checked)}
          />
          <label htmlFor={`${field}-sure`}>
            {move.count === 0
              ? t(
                  'Tôi đã xem thay đổi. Hồ sơ mới chạy theo bản này; hồ sơ đang chạy giữ bản của mình.',
                  'I have reviewed the changes. New cases will use this version; running cases keep theirs.',
                )
              : t(
                  `Tôi đã xem thay đổi. Hồ sơ mới chạy theo bản này, và ${formatNumber(move.count)} hồ sơ đang chạy chuyển sang${move.overdue === 0 ? '' : `, trong đó ${formatNumber(move.overdue)} hồ sơ thành quá hạn`}.`,
                  `I have reviewed the changes. New cases will use this version, and ${plural(move.count, 'running case')} will move to it${move.overdue === 0 ? '' : `; ${formatNumber(move.overdue)} will become overdue`}.`,
                )}
          </label>
        </div>
        <ErrorLine text={error} />
        <p className="acts">
          <button
            type="submit"
            className="button main"
            disabled={
              busy ||
              lacksJustification ||
              !mayPublish({ errors: errors.length + deadEnds, reason, isConfirmed, unmapped: move.unmapped.length })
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
  const name = group.step.name || t('đang chờ một ngày', 'waiting for a date');
  return (
    <tr>
      <td data-label={t('Chuyển sang bản mới', 'Move')}>
        <input
          type="checkbox"
          id={field}
          checked={chosen}
          onChange={(event) => choose(event.target.checked)}
          aria-label={t(
            `Chuyển ${formatNumber(group.count)} hồ sơ ở bước ${name}`,
            `Move ${plural(group.count, 'case')} at ${name}`,
          )}
        />
      </td>
      <td data-label={t('Bản', 'Version')}>{group.versionNumber}</td>
      <td data-label={t('Đang ở bước', 'Current step')}>
        <div>
          {name}
          {group.vanished && (
            <div className="field">
              <label htmlFor={`${field}-to`}>
                {t('Bước này không còn; chuyển đến', 'This step was removed; move to')}
              </label>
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
        {formatNumber(group.count)}
      </td>
      <td data-label={t('Nếu chuyển', 'If moved')}>
        {group.becomeOverdue === 0 ? (
          t('không hồ sơ nào quá hạn thêm', 'none will become overdue')
        ) : (
          <strong className="late">
            {t(
              `${formatNumber(group.becomeOverdue)} hồ sơ thành quá hạn`,
              `${formatNumber(group.becomeOverdue)} will become overdue`,
            )}
          </strong>
        )}
        {Object.entries(group.passed ?? {}).map(([step, count]) => (
          <strong key={step} className="passed-step">
            {t(
              `${formatNumber(count)} hồ sơ đã qua chỗ của bước mới “${step}” và sẽ không làm bước này.`,
              `${plural(count, 'case is', 'cases are')} already past the new step “${step}” and will skip it.`,
            )}
          </strong>
        ))}
      </td>
    </tr>
  );
}

function PublicationResult({
  id,
  done,
  error,
  busy,
  undo,
}: {
  readonly id: string;
  readonly done: Published;
  readonly error: string | undefined;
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
          : t(
              `${formatNumber(done.moved)} hồ sơ đã chuyển sang bản mới.`,
              `${plural(done.moved, 'case')} moved to the new version.`,
            )}
      </p>
      {done.failed.length > 0 && (
        <div className="note late">
          <p>
            {t(
              `${done.failed.length} hồ sơ không chuyển được và giữ bản cũ:`,
              `${plural(done.failed.length, 'case')} could not be moved and will stay on the old version:`,
            )}
          </p>
          <ul>
            {done.failed.map((failure) => (
              <li key={failure.case}>
                {failure.case}: {failure.sentence}
              </li>
            ))}
          </ul>
        </div>
      )}
      {done.undoUntil !== null && (
        <p>
          {t(
            'Còn thu hồi được cho tới khi có hồ sơ đầu tiên được xử lý theo bản này.',
            'You can undo this until a case is processed under this version.',
          )}
        </p>
      )}
      <ErrorLine text={error} />
      <p className="acts">
        <a className="button main" href={`/designer/${encodeURIComponent(id)}/versions`}>
          {t('Xem các phiên bản', 'View versions')}
        </a>
        {done.undoUntil !== null && (
          <button type="button" className="button" disabled={busy} onClick={undo}>
            <Icon name="undo" size={16} />
            {t('Thu hồi công bố', 'Undo publishing')}
          </button>
        )}
      </p>
    </section>
  );
}
