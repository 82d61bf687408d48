import { useState } from 'react';
import type { Imported } from '../api/bundles';
import { importBundle } from '../api/bundles';
import { importDefinition } from '../api/definitions';
import { Dialog } from '../editor/Dialog';
import { ErrorLine, sentenceOf } from '../editor/states';
import { withoutIdle } from '../elsa/fromElsa';
import { summaryOf } from '../elsa/summary';
import type { Kinds } from '../model/kinds';
import { activitiesOf, nameOf } from '../model/workflow';
import { number, t, words } from '../words/say';
import { BundleChoice, isHarmless } from './BundleChoice';
import type { Importing } from './importing';

/** Before an import, shows the file, what it would overwrite and what becomes of its steps. Afterwards it shows the result, with a link to the drawing. */
export function Import({
  importing,
  kinds,
  close,
  done,
}: {
  readonly importing: Importing;
  readonly kinds: Kinds;
  readonly close: () => void;
  readonly done: (name: string) => void;
}) {
  const { workflow, over, changes, file, became, bundled } = importing;
  const [wrong, setWrong] = useState('');
  const [busy, setBusy] = useState(false);
  const [lean, setLean] = useState(false);
  const [chosen, setChosen] = useState(bundled?.items.filter(isHarmless) ?? []);
  const [drawn, setDrawn] = useState<Imported>();
  const name = words(nameOf(workflow)) || workflow.definitionId;
  const idle = became.filter((each) => each.how === 'idle').length;
  const go = () => {
    setBusy(true);
    const drawing = lean ? withoutIdle(workflow, became) : workflow;
    const overwrite = over !== undefined;
    const imported: Promise<Imported> =
      bundled === undefined || chosen.length === 0
        ? importDefinition(drawing, overwrite)
        : importBundle(drawing, bundled.bundle, chosen, overwrite);
    imported.then(
      (made) => {
        if (became.length === 0 && !made.awaitsApproval) done(name);
        else setDrawn(made);
      },
      (reason: unknown) => {
        setWrong(sentenceOf(reason));
        setBusy(false);
      },
    );
  };
  if (drawn !== undefined)
    return (
      <Dialog title={t('Đã nhập quy trình', 'The procedure was taken in')} close={() => done(name)} wide>
        <p role="status">
          {t(`“${name}” đã thành bản nháp.`, `“${name}” is a draft now.`)}
          {became.length > 0 &&
            t(
              ' Mỗi bước đã đổi có ghi chú nói trước đây bước làm gì.',
              ' Each step that changed has a note of what it did.',
            )}
          {drawn.awaitsApproval &&
            t(
              ' Các mẫu và quy định kèm theo đang chờ người thứ hai duyệt; đồng chí theo dõi ở mục Duyệt quyền.',
              ' Its templates and rules wait for a second person; follow them under Approvals.',
            )}
        </p>
        <Became importing={importing} kinds={kinds} without={lean} />
        <div className="acts">
          <a className="button main" href={`/designer/${encodeURIComponent(drawn.definitionId)}`}>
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
          `File ${file}: “${name}”, ${activitiesOf(workflow).length} steps.`,
        )}
      </p>
      {over === undefined ? (
        <p>
          {t(
            'Quy trình này chưa có; sẽ tạo thành bản nháp mới.',
            'There is no such procedure yet; it becomes a new draft.',
          )}
        </p>
      ) : (
        <>
          <p>
            <strong>
              {t(
                'Quy trình này đã có. Nhập sẽ ghi đè bản nháp của nó; bản đã công bố và hồ sơ đang chạy không đổi.',
                'It exists. Its draft will be overwritten; what is published and running stays.',
              )}
            </strong>
          </p>
          <h3>{t('Những điểm khác', 'What differs')}</h3>
          {changes.length === 0 ? (
            <p className="hint">
              {t('Không có điểm nào khác, ngoài vị trí trên sơ đồ.', 'Nothing but places on the flowchart.')}
            </p>
          ) : (
            <ul className="changes">
              {changes.slice(0, 60).map((change, index) => (
                <li key={index}>{words(change.text)}</li>
              ))}
              {changes.length > 60 && (
                <li>{t(`và ${number(changes.length - 60)} điểm khác`, `and ${number(changes.length - 60)} more`)}</li>
              )}
            </ul>
          )}
        </>
      )}
      {became.length > 0 && <Became importing={importing} kinds={kinds} without={false} />}
      {bundled !== undefined && <BundleChoice bundled={bundled} chosen={chosen} choose={setChosen} />}
      {idle > 0 && (
        <div className="choice">
          <input type="checkbox" id="import-lean" checked={lean} onChange={(event) => setLean(event.target.checked)} />
          <label htmlFor="import-lean">
            {t(
              `Bỏ ${idle} bước chỉ máy tính làm và nối liền đường đi`,
              `Leave out the ${idle} steps of machines and close the gaps`,
            )}
          </label>
        </div>
      )}
      <ErrorLine text={wrong} />
      <div className="acts">
        <button type="button" className="button main" disabled={busy} onClick={go}>
          {over === undefined ? t('Nhập thành bản nháp', 'Take it in') : t('Ghi đè bản nháp', 'Overwrite the draft')}
        </button>
        <button type="button" className="button" onClick={close}>
          {t('Thôi', 'Cancel')}
        </button>
      </div>
    </Dialog>
  );
}

function Became({
  importing: { became, also },
  kinds,
  without,
}: {
  readonly importing: Importing;
  readonly kinds: Kinds;
  readonly without: boolean;
}) {
  return (
    <section className="became" aria-label={t('Các bước trong tệp', 'The steps of the file')}>
      {summaryOf(became, kinds)
        .filter((part) => !without || part.how !== 'idle')
        .map((part) => (
          <div key={part.how}>
            <h3>{part.title}</h3>
            <ul>
              {part.lots.map((lot, index) => (
                <li key={index}>
                  {lot.now !== '' && (
                    <>
                      <strong>{lot.now}</strong>:{' '}
                    </>
                  )}
                  {lot.names.join('; ')}.{lot.open !== '' && <small>{lot.open}</small>}
                </li>
              ))}
            </ul>
          </div>
        ))}
      {also.map((each, index) => (
        <p key={index} className="hint">
          {words(each)}
        </p>
      ))}
    </section>
  );
}
