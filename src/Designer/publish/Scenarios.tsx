import { useState } from 'react';
import type { FailedScenario, ScenarioReport } from '../api/publishing';
import { ErrorLine, errorMessageOf } from '../controls/states';
import { Icon } from '../icons/Icon';
import { plural } from '../model/text';
import { t, localise } from '../words/locale';

/** Shows which scenarios fail under the draft, and lets the user update them if the change is intended. */
export function Scenarios({
  report,
  update,
}: {
  readonly report: ScenarioReport;
  readonly update: (files: readonly string[]) => Promise<void>;
}) {
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState<string>();
  const updatable = report.failed.filter((scenario) => scenario.updates.length > 0);
  const updateAll = (): void => {
    setBusy(true);
    setError(undefined);
    update(updatable.map((scenario) => scenario.file))
      .catch((failure: unknown) => setError(errorMessageOf(failure)))
      .finally(() => setBusy(false));
  };
  const title = t('Kịch bản chạy thử', 'Scenarios');
  return (
    <section className="sheet" aria-label={title}>
      <h2>{title}</h2>
      <p aria-live="polite">{summaryOf(report)}</p>
      {report.failed.length > 0 && (
        <ul className="plain-list">
          {report.failed.map((scenario) => (
            <Failure key={`${scenario.file} ${scenario.variant}`} scenario={scenario} />
          ))}
        </ul>
      )}
      <ErrorLine text={error} />
      {updatable.length > 0 && (
        <>
          <p>
            {t(
              'Nếu đây đúng là điều đồng chí muốn đổi, đề nghị cập nhật kịch bản. Nếu không, đề nghị sửa lại bản vẽ.',
              'If this change is intended, update the scenarios. Otherwise, fix the workflow.',
            )}
          </p>
          <p className="acts">
            <button type="button" className="button" disabled={busy} onClick={updateAll}>
              {busy
                ? t('Đang cập nhật…', 'Updating…')
                : t(`Cập nhật ${updatable.length} kịch bản`, `Update ${plural(updatable.length, 'scenario')}`)}
            </button>
          </p>
        </>
      )}
    </section>
  );
}

function Failure({ scenario }: { readonly scenario: FailedScenario }) {
  return (
    <li>
      <Icon name="triangleAlert" size={16} />
      <span>
        <strong>{localise(scenario.name)}</strong>
        <br />
        {localise(scenario.explanation)}
        {scenario.failedBefore && (
          <small>
            {t('Với bản đang dùng, kịch bản này cũng không đúng.', 'It also fails with the current version.')}
          </small>
        )}
        {scenario.updates.map((change, index) => (
          <small key={index}>
            {t('Nếu cập nhật:', 'If updated:')} {localise(change)}
          </small>
        ))}
        {scenario.updates.length === 0 && (
          <small>
            {t(
              'Không tự cập nhật được. Đề nghị xem ở trang Chạy thử.',
              'It cannot be updated automatically. Review it in the simulator.',
            )}
          </small>
        )}
      </span>
    </li>
  );
}

function summaryOf({ count, failed }: ScenarioReport): string {
  if (failed.length === 0)
    return t(
      `Cả ${count} kịch bản đều đúng với bản nháp.`,
      `${plural(count, 'scenario')} passed with the draft, and none failed.`,
    );
  return t(
    `${failed.length} trong ${count} kịch bản không đúng với bản nháp.`,
    `${failed.length} of ${plural(count, 'scenario')} failed with the draft.`,
  );
}
