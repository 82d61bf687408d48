import { useEffect, useState } from 'react';
import { loadCatalogue, openDraft, openVersion } from '../api/definitions';
import type { Version } from '../api/designer';
import { versions as versionsOf } from '../api/designer';
import { ApiFailure } from '../api/http';
import type { Preview, Published } from '../api/publishing';
import { latestPublication, previewPublication, publish, undoPublication, updateScenarios } from '../api/publishing';
import type { Catalogue } from '../api/vocabulary';
import { Disclosure } from '../controls/Disclosure';
import { indexProblems } from '../session/problems';
import { ProcedureLayout } from '../controls/ProcedureLayout';
import { errorMessageOf, LoadFailure, Loading } from '../controls/states';
import { useLoaded } from '../controls/useLoaded';
import { plural } from '../model/text';
import type { Workflow } from '../model/workflow';
import { activitiesOf } from '../model/workflow';
import { DiagramComparison } from '../picture/DiagramComparison';
import { localise, t } from '../words/locale';
import { UpdateNote } from '../versions/UpdateNote';
import { Changes } from './Changes';
import { chosenMoves, revisionIn } from './choices';
import { MoveLater } from './MoveLater';
import { PublicationResult } from './PublicationResult';
import { PublishForm } from './PublishForm';
import { RehearsalReport } from './RehearsalReport';
import { isDeadEnd, findingsOf, useRehearsal } from './rehearsed';
import { RunningCases } from './RunningCases';
import { Scenarios } from './Scenarios';
import { Warnings } from './Warnings';
import '../simulator/simulator.css';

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
  // the latest version is not a draft, so there is nothing to publish, but there may be something to undo
  const hasNoDraft = versions.some((version) => version.id === draft.id && version.state !== 'draft');
  const [preview, setPreview] = useState<Preview>();
  const [mapping, setMapping] = useState<Readonly<Record<string, string>>>({});
  const [moving, setMoving] = useState<ReadonlySet<string>>(new Set());
  const [error, setError] = useState<string>();
  const [approvalNotice, setApprovalNotice] = useState<string>();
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
  const rehearsing = useRehearsal(canRun && done === undefined ? id : undefined);
  const deadEnds = findingsOf(rehearsing.parts).filter(isDeadEnd).length;

  const runAction = async (work: () => Promise<void>): Promise<void> => {
    setBusy(true);
    setError(undefined);
    try {
      await work();
    } catch (failure) {
      if (failure instanceof ApiFailure && failure.code === 'awaits-approval')
        setApprovalNotice(errorMessageOf(failure));
      else setError(errorMessageOf(failure));
    } finally {
      setBusy(false);
    }
  };

  if (approvalNotice !== undefined)
    return (
      <section className="sheet" role="status">
        <h2>{t('Đang chờ người thứ hai duyệt', 'Awaiting a second person’s approval')}</h2>
        <p>{approvalNotice}</p>
        <p className="acts">
          <a className="button main" href="/work?box=waiting">
            {t('Xem các đề nghị', 'View requests')}
          </a>
        </p>
      </section>
    );
  const earlier = versions.filter((version) => version.id !== draft.id);
  const casesOnOldVersions = earlier.reduce((sum, version) => sum + version.open, 0) - (done?.moved ?? 0);
  const moveLater = casesOnOldVersions > 0 && <MoveLater id={id} version={draft.id} reload={reload} />;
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
  const warnings = indexProblems(preview.problems).all.filter((problem) => problem.severity === 'warning');
  const update = async (files: readonly string[]): Promise<void> => {
    await updateScenarios(id, revisionIn(revision), files);
    setPreview(await previewPublication(id, mapping));
  };
  const move = chosenMoves(preview.cases, moving, mapping);
  const steps = activitiesOf(draft).filter((activity) => catalogue.kinds.get(activity.type)?.isHuman === true);
  const submit = (reason: string): void =>
    void runAction(async () => setDone(await publish(id, revisionIn(revision), reason, move.moves, mapping)));
  return (
    <>
      <UpdateNote id={id} versions={versions} />
      <Changes changes={preview.changes} />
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
      <Warnings id={id} warnings={warnings} />
      {preview.scenarios !== null && preview.scenarios.count > 0 && (
        <Scenarios report={preview.scenarios} update={update} />
      )}
      {before !== undefined && (
        <Disclosure summary={t('So hai bản vẽ', 'Compare diagrams')} open>
          <DiagramComparison
            before={{ title: t('Bản đang dùng', 'Current version'), workflow: before }}
            after={{ title: t('Bản nháp', 'Draft'), workflow: draft }}
            catalogue={catalogue}
          />
        </Disclosure>
      )}
      <RunningCases
        preview={preview}
        steps={steps}
        moving={moving}
        setMoving={setMoving}
        mapping={mapping}
        setMapping={setMapping}
      />
      {canRun && <RehearsalReport draft={draft} kinds={catalogue.kinds} {...rehearsing} />}
      <PublishForm
        preview={preview}
        move={move}
        errorCount={errors.length + deadEnds}
        error={error}
        busy={busy}
        submit={submit}
      />
    </>
  );
}
