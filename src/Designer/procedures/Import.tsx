import { useState } from 'react';
import type { Imported } from '../api/bundles';
import { importBundle } from '../api/bundles';
import { importDefinition } from '../api/definitions';
import { Dialog } from '../controls/Dialog';
import { ErrorLine, errorMessageOf } from '../controls/states';
import { withoutIdle } from '../elsa/fromElsa';
import { summaryOf } from '../elsa/summary';
import type { Kinds } from '../model/kinds';
import { plural } from '../model/text';
import { activitiesOf, nameOf } from '../model/workflow';
import { formatNumber, t, localise } from '../words/locale';
import { BundleChoice, isHarmless } from './BundleChoice';
import type { PendingImport } from './importing';

const MaxChanges = 60;

/** Before an import, shows the file, what it would overwrite and what becomes of its steps. Afterwards it shows the result, with a link to the workflow. */
export function Import({
  importing,
  kinds,
  close,
  done,
}: {
  readonly importing: PendingImport;
  readonly kinds: Kinds;
  readonly close: () => void;
  readonly done: (name: string) => void;
}) {
  const { workflow, existingDraft, changes, file, convertedSteps, bundled } = importing;
  const [error, setError] = useState('');
  const [busy, setBusy] = useState(false);
  const [dropsIdleSteps, setDropsIdleSteps] = useState(false);
  const [chosen, setChosen] = useState(bundled?.items.filter(isHarmless) ?? []);
  const [result, setResult] = useState<Imported>();
  const name = localise(nameOf(workflow)) || workflow.definitionId;
  const idle = convertedSteps.filter((converted) => converted.how === 'idle').length;
  const submit = () => {
    setBusy(true);
    const toImport = dropsIdleSteps ? withoutIdle(workflow, convertedSteps) : workflow;
    const overwrite = existingDraft !== undefined;
    const imported: Promise<Imported> =
      bundled === undefined || chosen.length === 0
        ? importDefinition(toImport, overwrite)
        : importBundle(toImport, bundled.bundle, chosen, overwrite);
    imported.then(
      (response) => {
        if (convertedSteps.length === 0 && !response.awaitsApproval) done(name);
        else setResult(response);
      },
      (reason: unknown) => {
        setError(errorMessageOf(reason));
        setBusy(false);
      },
    );
  };
  if (result !== undefined)
    return (
      <Dialog title={t('Đã nhập quy trình', 'Procedure imported')} close={() => done(name)} wide>
        <p role="status">
          {t(`“${name}” đã thành bản nháp.`, `“${name}” was imported as a draft.`)}
          {convertedSteps.length > 0 &&
            t(
              ' Mỗi bước đã đổi có ghi chú nói trước đây bước làm gì.',
              ' Each converted step has a comment that describes what it did before.',
            )}
          {result.awaitsApproval &&
            t(
              ' Các mẫu và quy định kèm theo đang chờ người thứ hai duyệt; đồng chí theo dõi ở Việc của tôi → Đang chờ.',
              ' Its templates and rules need a second person’s approval. You can track them under My tasks → Waiting.',
            )}
        </p>
        <ConversionSummary importing={importing} kinds={kinds} hidesIdleSteps={dropsIdleSteps} />
        <div className="acts">
          <a className="button main" href={`/designer/${encodeURIComponent(result.definitionId)}`}>
            {t('Mở quy trình', 'Open the procedure')}
          </a>
          <button type="button" className="button" onClick={() => done(name)}>
            {t('Để sau', 'Later')}
          </button>
        </div>
      </Dialog>
    );
  return (
    <Dialog title={t('Nhập quy trình', 'Import a procedure')} close={close} wide>
      <p>
        {t(
          `Tệp ${file}: “${name}”, ${activitiesOf(workflow).length} bước.`,
          `File ${file}: “${name}”, ${plural(activitiesOf(workflow).length, 'step')}.`,
        )}
      </p>
      {existingDraft === undefined ? (
        <p>
          {t(
            'Quy trình này chưa có; sẽ tạo thành bản nháp mới.',
            'This procedure does not exist yet. It will be created as a draft.',
          )}
        </p>
      ) : (
        <>
          <p>
            <strong>
              {t(
                'Quy trình này đã có. Nhập sẽ ghi đè bản nháp của nó; bản đã công bố và hồ sơ đang chạy không đổi.',
                'This procedure already exists, and its draft will be overwritten. Published versions and running cases are not affected.',
              )}
            </strong>
          </p>
          <h3>{t('Những điểm khác', 'Differences')}</h3>
          {changes.length === 0 ? (
            <p className="hint">
              {t('Không có điểm nào khác, ngoài vị trí trên sơ đồ.', 'No differences, apart from the diagram layout.')}
            </p>
          ) : (
            <ul className="changes">
              {changes.slice(0, MaxChanges).map((change, index) => (
                <li key={index}>{localise(change.text)}</li>
              ))}
              {changes.length > MaxChanges && (
                <li>
                  {t(
                    `và ${formatNumber(changes.length - MaxChanges)} điểm khác`,
                    `and ${formatNumber(changes.length - MaxChanges)} more`,
                  )}
                </li>
              )}
            </ul>
          )}
        </>
      )}
      {convertedSteps.length > 0 && <ConversionSummary importing={importing} kinds={kinds} hidesIdleSteps={false} />}
      {bundled !== undefined && <BundleChoice bundled={bundled} chosen={chosen} choose={setChosen} />}
      {idle > 0 && (
        <div className="choice">
          <input
            type="checkbox"
            id="import-lean"
            checked={dropsIdleSteps}
            onChange={(event) => setDropsIdleSteps(event.target.checked)}
          />
          <label htmlFor="import-lean">
            {t(
              `Bỏ ${idle} bước chỉ máy tính làm và nối liền đường đi`,
              `Remove ${plural(idle, 'technical step')} and reconnect the path`,
            )}
          </label>
        </div>
      )}
      <ErrorLine text={error} />
      <div className="acts">
        <button type="button" className="button main" disabled={busy} onClick={submit}>
          {existingDraft === undefined
            ? t('Nhập thành bản nháp', 'Import as draft')
            : t('Ghi đè bản nháp', 'Overwrite the draft')}
        </button>
        <button type="button" className="button" onClick={close}>
          {t('Thôi', 'Cancel')}
        </button>
      </div>
    </Dialog>
  );
}

function ConversionSummary({
  importing: { convertedSteps, remarks },
  kinds,
  hidesIdleSteps,
}: {
  readonly importing: PendingImport;
  readonly kinds: Kinds;
  readonly hidesIdleSteps: boolean;
}) {
  return (
    <section className="became" aria-label={t('Các bước trong tệp', 'Steps in the file')}>
      {summaryOf(convertedSteps, kinds)
        .filter((part) => !hidesIdleSteps || part.how !== 'idle')
        .map((part) => (
          <div key={part.how}>
            <h3>{part.title}</h3>
            <ul>
              {part.groups.map((group, index) => (
                <li key={index}>
                  {group.kindName !== '' && (
                    <>
                      <strong>{group.kindName}</strong>:{' '}
                    </>
                  )}
                  {group.names.join('; ')}.{group.open !== '' && <small>{group.open}</small>}
                </li>
              ))}
            </ul>
          </div>
        ))}
      {remarks.map((remark, index) => (
        <p key={index} className="hint">
          {localise(remark)}
        </p>
      ))}
    </section>
  );
}
