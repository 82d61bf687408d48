import { useCallback, useEffect, useRef, useState } from 'react';
import type { Summary } from '../api/definitions';
import { deleteDefinition, listDefinitions, listPublished, openDraft, stepKinds } from '../api/definitions';
import { switches, reactivateProcedure, versions } from '../api/designer';
import { ApiFailure } from '../api/http';
import { vocabulary } from '../api/vocabulary';
import { Dialog } from '../editor/Dialog';
import { ErrorLine, LoadFailure, Loading } from '../editor/states';
import { Icon } from '../icons/Icon';
import type { Kinds, Option } from '../model/kinds';
import { foldAccents } from '../model/text';
import { exportJson } from '../picture/exports';
import { formatDateTime, formatNumber, t, localise } from '../words/locale';
import { Import } from './Import';
import type { PendingImport } from './importing';
import { readImport } from './importing';
import { NewProcedure } from './NewProcedure';
import { Retire } from './Retire';

interface ListedProcedure extends Summary {
  readonly published: number | undefined;
  readonly running: number | undefined;
  readonly off: boolean;
  /** It was in use once and is no more. */ readonly retired: boolean;
}

/** Lists every procedure with its state. The user opens, creates, imports and exports procedures here. */
export function ProceduresPage() {
  const [items, setItems] = useState<readonly ListedProcedure[]>();
  const [kinds, setKinds] = useState<Kinds>(new Map());
  const [topics, setTopics] = useState<readonly Option[]>([]);
  const [failure, setFailure] = useState<unknown>();
  const [attempt, setAttempt] = useState(0);
  const [query, setQuery] = useState('');
  const [isCreating, setCreating] = useState(false);
  const [importing, setImporting] = useState<PendingImport>();
  const [removing, setRemoving] = useState<ListedProcedure>();
  const [retiring, setRetiring] = useState<ListedProcedure>();
  const [notice, setNotice] = useState<{
    readonly words: string;
    readonly isError: boolean;
    readonly closes?: string;
  }>();
  const file = useRef<HTMLInputElement>(null);

  useEffect(() => {
    let isCancelled = false;
    Promise.all([listDefinitions(), listPublished(), stepKinds(), switches(), vocabulary()]).then(
      ([all, published, known, ordered, choices]) => {
        if (isCancelled) return;
        const live = new Map(published.map((procedure) => [procedure.definitionId, procedure.version]));
        const off = new Set(ordered.filter((setting) => setting.number === null).map((setting) => setting.procedure));
        setKinds(known);
        setTopics(choices.topics);
        setItems(
          all.map((procedure) => ({
            ...procedure,
            name: t(procedure.name, procedure.nameEn || procedure.name),
            description: t(procedure.description ?? '', procedure.descriptionEn || (procedure.description ?? '')),
            published: live.get(procedure.definitionId),
            running: undefined,
            off: off.has(procedure.definitionId),
            retired: false,
          })),
        );
        for (const { definitionId } of all) {
          versions(definitionId).then(
            (known) => {
              const running = known.reduce((sum, version) => sum + version.open, 0);
              const retired =
                known.some((version) => version.state === 'retired') &&
                known.every((version) => version.state !== 'published');
              if (!isCancelled)
                setItems((before) =>
                  before?.map((procedure) =>
                    procedure.definitionId === definitionId ? { ...procedure, running, retired } : procedure,
                  ),
                );
            },
            () => undefined,
          );
        }
      },
      (reason: unknown) => {
        if (!isCancelled) setFailure(reason);
      },
    );
    return () => {
      isCancelled = true;
    };
  }, [attempt]);
  const reload = useCallback(() => {
    setFailure(undefined);
    setAttempt((before) => before + 1);
  }, []);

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

  if (failure !== undefined) return <LoadFailure failure={failure} reload={reload} />;
  if (items === undefined) return <Loading what={t('Đang tải các quy trình…', 'Loading the procedures…')} />;
  const shown = items.filter((procedure) =>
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
          {items.length > 5 && (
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
                  <tr key={procedure.definitionId}>
                    <td data-label={t('Tên', 'Name')}>
                      <a className="procedure-name" href={`/designer/${encodeURIComponent(procedure.definitionId)}`}>
                        {procedure.name || procedure.definitionId}
                      </a>
                      {procedure.description !== undefined && procedure.description !== '' && (
                        <small className="soft">{procedure.description}</small>
                      )}
                    </td>
                    <td data-label={t('Trạng thái', 'Status')}>
                      {procedure.published !== undefined && (
                        <span className="tag done">
                          {t(`Đã công bố, bản ${procedure.published}`, `Published, version ${procedure.published}`)}
                        </span>
                      )}{' '}
                      {procedure.off && (
                        <a className="tag soon" href="/administration/switches">
                          {t('Đang tắt, chờ quyết định', 'Disabled, awaiting authorisation')}
                        </a>
                      )}{' '}
                      {procedure.retired && <span className="tag">{t('Thôi dùng', 'Retired')}</span>}{' '}
                      {!procedure.isPublished && !(procedure.retired && procedure.version === 1) && (
                        <span className="tag soon">
                          {t(`Bản nháp ${procedure.version}`, `Draft ${procedure.version}`)}
                        </span>
                      )}
                    </td>
                    <td className="number" data-label={t('Hồ sơ đang chạy', 'Running cases')}>
                      {procedure.running === undefined ? '–' : formatNumber(procedure.running)}
                    </td>
                    <td data-label={t('Sửa lần cuối', 'Last edited')}>
                      <time dateTime={procedure.savedAt ?? procedure.createdAt}>
                        {formatDateTime(procedure.savedAt ?? procedure.createdAt)}
                      </time>
                      {procedure.savedBy !== undefined && <small className="soft">{procedure.savedBy}</small>}
                    </td>
                    <td className="row-acts">
                      <button
                        type="button"
                        className="quiet"
                        onClick={() => void download(procedure.definitionId)}
                        title={t('Lưu thành tệp', 'Export')}
                        aria-label={t(`Lưu ${procedure.name} thành tệp`, `Export ${procedure.name}`)}
                      >
                        <Icon name="download" />
                      </button>
                      <a
                        className="quiet"
                        href={`/designer/${encodeURIComponent(procedure.definitionId)}/versions`}
                        title={t('Các phiên bản', 'Versions')}
                        aria-label={t(`Các phiên bản của ${procedure.name}`, `Versions of ${procedure.name}`)}
                      >
                        <Icon name="history" />
                      </a>
                      {procedure.published !== undefined && (
                        <button
                          type="button"
                          className="quiet"
                          onClick={() => setRetiring(procedure)}
                          title={t('Thôi dùng', 'Retire')}
                          aria-label={t(`Thôi dùng ${procedure.name}`, `Retire ${procedure.name}`)}
                        >
                          <Icon name="circleStop" />
                        </button>
                      )}
                      {procedure.retired && (
                        <button
                          type="button"
                          className="quiet"
                          onClick={() => {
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
                          }}
                          title={t('Dùng lại', 'Reactivate')}
                          aria-label={t(`Dùng lại ${procedure.name}`, `Reactivate ${procedure.name}`)}
                        >
                          <Icon name="refresh" />
                        </button>
                      )}
                      <button
                        type="button"
                        className="quiet"
                        onClick={() => setRemoving(procedure)}
                        title={t('Xóa', 'Delete')}
                        aria-label={t(`Xóa ${procedure.name}`, `Delete ${procedure.name}`)}
                      >
                        <Icon name="trash" />
                      </button>
                    </td>
                  </tr>
                ))}
              </tbody>
            ))}
          </table>
          {shown.length === 0 && (
            <p className="empty">{t('Không có quy trình nào tên như vậy.', 'No procedures match your search.')}</p>
          )}
        </>
      )}
      <p className="soft">
        {t('Dành cho kỹ sư: ', 'For engineers: ')}
        <a href="/studio">Elsa Studio</a>
        {t(', trình soạn gốc của định dạng này, giao diện tiếng Anh.', ', the original editor of this format.')}
      </p>
      {isCreating && (
        <NewProcedure
          known={items.map((procedure) => ({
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

const failureMessage = (reason: unknown): string =>
  reason instanceof ApiFailure && reason.sentences.length > 0
    ? reason.sentences.join(' ')
    : reason instanceof ApiFailure && reason.kind === 'offline'
      ? t('Mất kết nối. Đề nghị thử lại.', 'No connection. Try again.')
      : t('Chưa làm được. Đề nghị thử lại.', 'Something went wrong. Try again.');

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
