import { useRef, useState } from 'react';
import { deleteDefinition, openDraft } from '../api/definitions';
import { reactivateProcedure } from '../api/designer';
import { ApiFailure } from '../api/http';
import { vocabulary } from '../api/vocabulary';
import { Dialog } from '../controls/Dialog';
import { ErrorLine, LoadFailure, Loading } from '../controls/states';
import { Icon } from '../icons/Icon';
import { foldAccents } from '../model/text';
import { exportJson } from '../picture/exports';
import { localise, t } from '../words/locale';
import { Import } from './Import';
import type { PendingImport } from './importing';
import { readImport } from './importing';
import { NewProcedure } from './NewProcedure';
import { ProcedureRow } from './ProcedureRow';
import { Retire } from './Retire';
import type { ListedProcedure } from './useProcedures';
import { useProcedures } from './useProcedures';

const shortList = 10;

const isInWork = (procedure: ListedProcedure): boolean => !procedure.isPublished || (procedure.running ?? 0) > 0;

/** Lists the procedures with their state. The user opens, creates, imports and exports procedures here. */
export function ProceduresPage() {
  const { items, kinds, topics, failure, reload } = useProcedures();
  const [query, setQuery] = useState('');
  const [showsAll, setShowsAll] = useState(false);
  const [isCreating, setCreating] = useState(false);
  const [importing, setImporting] = useState<PendingImport>();
  const [removing, setRemoving] = useState<ListedProcedure>();
  const [retiring, setRetiring] = useState<ListedProcedure>();
  const [notice, setNotice] = useState<{
    readonly words: string;
    readonly isError: boolean;
    /** The id of a retired procedure. The notice offers to close its open cases. */
    readonly closes?: string;
  }>();
  const file = useRef<HTMLInputElement>(null);

  const importFile = async (chosen: File): Promise<void> => {
    setNotice(undefined);
    try {
      const read = await readImport(chosen, {
        ids: items?.map((procedure) => procedure.definitionId) ?? [],
        kinds,
        open: async (id) => (await openDraft(id)).workflow,
        vocabulary,
        now: new Date().toISOString(),
      });
      if (typeof read === 'string') setNotice({ words: read, isError: true });
      else setImporting(read);
    } catch (reason) {
      setNotice({ words: failureMessage(reason), isError: true });
    }
  };

  const download = async (id: string): Promise<void> => {
    try {
      await exportJson((await openDraft(id)).workflow);
    } catch (reason) {
      setNotice({ words: failureMessage(reason), isError: true });
    }
  };

  const reactivate = (procedure: ListedProcedure): void => {
    reactivateProcedure(procedure.definitionId).then(
      () => {
        setNotice({
          words: t(`Đã dùng lại “${procedure.name}”.`, `“${procedure.name}” was reactivated.`),
          isError: false,
        });
        reload();
      },
      (reason: unknown) => setNotice({ words: failureMessage(reason), isError: true }),
    );
  };

  if (failure !== undefined) return <LoadFailure failure={failure} reload={reload} />;
  if (items === undefined) return <Loading what={t('Đang tải các quy trình…', 'Loading the procedures…')} />;
  const isShortened = query === '' && !showsAll && items.length > shortList;
  const shown = isShortened
    ? items.filter(isInWork)
    : items.filter((procedure) =>
        foldAccents(`${procedure.name} ${procedure.definitionId}`).includes(foldAccents(query)),
      );
  const groups = topics
    .map((topic) => ({ topic, rows: shown.filter((procedure) => procedure.topic === topic.id) }))
    .filter((group) => group.rows.length > 0);
  return (
    <>
      <div className="head">
        <div>
          <h1>{t('Quy trình', 'Procedures')}</h1>
          <p className="soft">
            {t(
              'Vẽ, kiểm tra, chạy thử và công bố quy trình. Hồ sơ đang chạy giữ phiên bản của mình.',
              'Design, check, simulate and publish procedures. Running cases keep their version.',
            )}
          </p>
        </div>
        <div className="acts-right">
          <button type="button" className="button" onClick={() => file.current?.click()}>
            <Icon name="upload" />
            {t('Nhập từ tệp', 'Import a file')}
          </button>
          <button type="button" className="button main" onClick={() => setCreating(true)}>
            <Icon name="plus" />
            {t('Quy trình mới', 'New procedure')}
          </button>
        </div>
      </div>
      <input
        ref={file}
        type="file"
        accept=".json,.bpmn,.xml,application/json"
        hidden
        data-import
        aria-label={t('Tệp quy trình', 'Procedure file')}
        onChange={(event) => {
          const [chosen] = event.target.files ?? [];
          if (chosen !== undefined) void importFile(chosen);
          event.target.value = '';
        }}
      />
      {notice !== undefined && (
        <div className={`note ${notice.isError ? 'late' : 'done'}`} role={notice.isError ? 'alert' : 'status'}>
          <p>{notice.words}</p>
          {notice.closes !== undefined && (
            <p>
              <a href={`/closings?procedure=${encodeURIComponent(notice.closes)}&idleDays=0`}>
                {t('Đóng các hồ sơ còn mở của quy trình này', 'Close the open cases of this procedure')}
              </a>
            </p>
          )}
        </div>
      )}
      {items.length === 0 ? (
        <div className="empty">
          <p>
            <strong>{t('Chưa có quy trình nào.', 'No procedures yet.')}</strong>
          </p>
          <p>
            {t(
              'Bấm “Quy trình mới” để vẽ từ trang trắng, hoặc nhập từ tệp.',
              'Click “New procedure” to create one, or import a file.',
            )}
          </p>
        </div>
      ) : (
        <>
          {items.length > shortList && (
            <p>
              <input
                type="search"
                value={query}
                onChange={(event) => setQuery(event.target.value)}
                aria-label={t('Tìm quy trình', 'Find a procedure')}
                placeholder={t('Tìm theo tên', 'Search by name')}
              />
            </p>
          )}
          {isShortened && (
            <p>
              <span className="soft">
                {t(
                  'Đang hiện quy trình có hồ sơ đang chạy hoặc có bản nháp.',
                  'Showing procedures with running cases or a draft.',
                )}
              </span>{' '}
              <button type="button" className="button" onClick={() => setShowsAll(true)}>
                {t(`Xem cả ${items.length} quy trình`, `Show all ${items.length} procedures`)}
              </button>
            </p>
          )}
          <table className="procedures">
            <thead>
              <tr>
                <th scope="col">{t('Tên', 'Name')}</th>
                <th scope="col">{t('Trạng thái', 'Status')}</th>
                <th scope="col" className="number">
                  {t('Hồ sơ đang chạy', 'Running cases')}
                </th>
                <th scope="col">{t('Sửa lần cuối', 'Last edited')}</th>
                <th scope="col">
                  <span className="unseen">{t('Việc khác', 'Actions')}</span>
                </th>
              </tr>
            </thead>
            {groups.map(({ topic, rows }) => (
              <tbody key={topic.id}>
                <tr className="topic">
                  <th scope="rowgroup" colSpan={5}>
                    {localise(topic.label)}
                  </th>
                </tr>
                {rows.map((procedure) => (
                  <ProcedureRow
                    key={procedure.definitionId}
                    procedure={procedure}
                    download={() => void download(procedure.definitionId)}
                    retire={() => setRetiring(procedure)}
                    reactivate={() => reactivate(procedure)}
                    remove={() => setRemoving(procedure)}
                  />
                ))}
              </tbody>
            ))}
          </table>
          {!isShortened && shown.length === 0 && (
            <p className="empty">{t('Không có quy trình nào tên như vậy.', 'No procedures match your search.')}</p>
          )}
        </>
      )}
      <p className="soft">
        {t('Dành cho kỹ sư: ', 'For engineers: ')}
        <a href="/studio">Elsa Studio</a>
        {t(
          ', trình soạn gốc của định dạng này, giao diện tiếng Anh.',
          ', the editor that this file format comes from.',
        )}
      </p>
      {isCreating && (
        <NewProcedure
          existing={items.map((procedure) => ({
            id: procedure.definitionId,
            name: procedure.name || procedure.definitionId,
          }))}
          close={() => setCreating(false)}
        />
      )}
      {retiring !== undefined && (
        <Retire
          id={retiring.definitionId}
          name={retiring.name}
          running={retiring.running}
          close={() => setRetiring(undefined)}
          done={() => {
            setRetiring(undefined);
            setNotice({
              words: t(
                `Đã thôi dùng “${retiring.name}”. Hồ sơ đang chạy đi tiếp.`,
                `“${retiring.name}” was retired. Running cases will continue.`,
              ),
              isError: false,
              ...(retiring.running === 0 ? {} : { closes: retiring.definitionId }),
            });
            reload();
          }}
        />
      )}
      {importing !== undefined && (
        <Import
          importing={importing}
          kinds={kinds}
          close={() => setImporting(undefined)}
          done={(name) => {
            setImporting(undefined);
            setNotice({
              words: t(`Đã nhập “${name}” thành bản nháp.`, `“${name}” was imported as a draft.`),
              isError: false,
            });
            reload();
          }}
        />
      )}
      {removing !== undefined && (
        <DeleteDialog
          removing={removing}
          close={() => setRemoving(undefined)}
          done={() => {
            setRemoving(undefined);
            setNotice({ words: t(`Đã xóa “${removing.name}”.`, `“${removing.name}” was deleted.`), isError: false });
            reload();
          }}
        />
      )}
    </>
  );
}

function failureMessage(reason: unknown): string {
  if (reason instanceof ApiFailure && reason.sentences.length > 0) return reason.sentences.join(' ');
  return reason instanceof ApiFailure && reason.kind === 'offline'
    ? t('Mất kết nối. Đề nghị thử lại.', 'No connection. Try again.')
    : t('Chưa làm được. Đề nghị thử lại.', 'Something went wrong. Try again.');
}

function DeleteDialog({
  removing,
  close,
  done,
}: {
  readonly removing: ListedProcedure;
  readonly close: () => void;
  readonly done: () => void;
}) {
  const [error, setError] = useState('');
  return (
    <Dialog title={t(`Xóa “${removing.name}”?`, `Delete “${removing.name}”?`)} close={close}>
      <ErrorLine text={error} />
      <p>
        {t(
          'Mọi phiên bản của quy trình bị xóa và không lấy lại được. Quy trình có hồ sơ thì không xóa được.',
          'All versions will be permanently deleted. A procedure that has cases cannot be deleted.',
        )}
      </p>
      <div className="acts">
        <button
          type="button"
          className="button main"
          onClick={() => {
            deleteDefinition(removing.definitionId).then(done, (reason: unknown) => setError(failureMessage(reason)));
          }}
        >
          {t('Xóa quy trình', 'Delete procedure')}
        </button>
        <button type="button" className="button" onClick={close}>
          {t('Thôi', 'Cancel')}
        </button>
      </div>
    </Dialog>
  );
}
