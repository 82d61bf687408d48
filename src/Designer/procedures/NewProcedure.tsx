import { useEffect, useState } from 'react';
import { createDefinition, openDraft } from '../api/definitions';
import { patterns } from '../api/designer';
import { vocabulary } from '../api/vocabulary';
import { Dialog } from '../editor/Dialog';
import { sentenceOf } from '../editor/states';
import { copyOf, descriptionOf, initialsOf } from '../model/copying';
import { emptyWorkflow } from '../model/edits';
import { free, kebab } from '../model/text';
import type { Workflow } from '../model/workflow';
import { nameOf } from '../model/workflow';
import { t, words } from '../words/say';

const subjects = [
  {
    id: 'organisation',
    label: t('Tổ chức đảng (đề nghị, báo cáo, góp ý …)', 'An organisation (requests, reports, opinions …)'),
  },
  { id: 'member', label: t('Đảng viên', 'A member') },
  { id: 'applicant', label: t('Người xin vào Đảng', 'An applicant') },
];

/** What a new procedure begins from: nothing, a pattern, or another procedure. */
type Begun = { readonly kind: 'blank' } | { readonly kind: 'pattern' | 'copy'; readonly id: string };
const written = (begun: Begun): string => (begun.kind === 'blank' ? '' : `${begun.kind}:${begun.id}`);
const read = (value: string): Begun => {
  const [kind, id = ''] = value.split(':');
  return kind === 'pattern' || kind === 'copy' ? { kind, id } : { kind: 'blank' };
};

export function NewProcedure({
  known,
  close,
}: {
  readonly known: readonly { readonly id: string; readonly name: string }[];
  readonly close: () => void;
}) {
  const [name, setName] = useState('');
  const [prefix, setPrefix] = useState('');
  const [subject, setSubject] = useState('member');
  const [begun, setBegun] = useState<Begun>({ kind: 'blank' });
  const [models, setModels] = useState<readonly { readonly id: string; readonly definition: Workflow }[]>([]);
  const [wrong, setWrong] = useState('');
  const [busy, setBusy] = useState(false);
  useEffect(() => {
    let gone = false;
    // the dialog also works if the patterns fail to load
    patterns().then(
      (found) => {
        if (!gone) setModels(found);
      },
      () => undefined,
    );
    return () => {
      gone = true;
    };
  }, []);
  const initials = initialsOf(kebab(name));
  const chosen = begun.kind === 'pattern' ? models.find((each) => each.id === begun.id)?.definition : undefined;

  const drawn = async (id: string): Promise<Workflow> => {
    const letters = prefix.trim() || initials;
    switch (begun.kind) {
      case 'blank':
        return emptyWorkflow(id, name.trim(), letters, subject);
      case 'pattern':
        return chosen === undefined
          ? emptyWorkflow(id, name.trim(), letters, subject)
          : copyOf(chosen, id, name.trim(), letters, new Set());
      case 'copy': {
        const [{ workflow }, { matters }] = await Promise.all([openDraft(begun.id), vocabulary()]);
        return copyOf(workflow, id, name.trim(), letters, new Set(matters.map((matter) => matter.id)));
      }
      default:
        return begun satisfies never;
    }
  };
  const make = () => {
    if (name.trim() === '') {
      setWrong(t('Đề nghị đặt tên quy trình.', 'Give the procedure a name.'));
      return;
    }
    setBusy(true);
    drawn(free(kebab(name) || 'quy-trinh', new Set(known.map((each) => each.id))))
      .then(createDefinition)
      .then(
        ({ workflow }) => {
          location.href = `/designer/${encodeURIComponent(workflow.definitionId)}`;
        },
        (reason: unknown) => {
          setWrong(sentenceOf(reason));
          setBusy(false);
        },
      );
  };
  return (
    <Dialog title={t('Quy trình mới', 'New procedure')} close={close}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          make();
        }}
      >
        {wrong !== '' && (
          <p className="error" role="alert" id="new-wrong">
            {wrong}
          </p>
        )}
        <div className={`f ${wrong === '' ? '' : 'wrong'}`}>
          <label htmlFor="new-name">{t('Tên quy trình', 'Name of the procedure')}</label>
          <input
            id="new-name"
            type="text"
            value={name}
            aria-describedby={wrong === '' ? undefined : 'new-wrong'}
            onChange={(event) => {
              setName(event.target.value);
              setWrong('');
            }}
          />
        </div>
        <div className="f">
          <label htmlFor="new-from">{t('Bắt đầu từ', 'Begins from')}</label>
          <select id="new-from" value={written(begun)} onChange={(event) => setBegun(read(event.target.value))}>
            <option value="">{t('Trang trắng', 'An empty page')}</option>
            {models.length > 0 && (
              <optgroup label={t('Mẫu có sẵn', 'Patterns')}>
                {models.map((each) => (
                  <option key={each.id} value={`pattern:${each.id}`}>
                    {words(nameOf(each.definition))}
                  </option>
                ))}
              </optgroup>
            )}
            {known.length > 0 && (
              <optgroup label={t('Chép từ', 'A copy of')}>
                {known.map((each) => (
                  <option key={each.id} value={`copy:${each.id}`}>
                    {each.name}
                  </option>
                ))}
              </optgroup>
            )}
          </select>
          {chosen !== undefined && (
            <small className="help">
              {words(descriptionOf(chosen))} {t('Mọi bước đều sửa được.', 'Every step may be changed.')}
            </small>
          )}
        </div>
        {begun.kind === 'blank' && (
          <div className="f">
            <label htmlFor="new-subject">{t('Hồ sơ về', 'A case is about')}</label>
            <select id="new-subject" value={subject} onChange={(event) => setSubject(event.target.value)}>
              {subjects.map((each) => (
                <option key={each.id} value={each.id}>
                  {each.label}
                </option>
              ))}
            </select>
          </div>
        )}
        <div className="f">
          <label htmlFor="new-prefix">{t('Ký hiệu hồ sơ', 'Prefix of case numbers')}</label>
          <small className="help" id="new-prefix-help">
            {t(
              'Đứng trước số hồ sơ, ví dụ KN 2026/0147. Để trống thì lấy chữ đầu của tên.',
              'Stands before the number, for example KN 2026/0147. Empty: the initials of the name.',
            )}
          </small>
          <input
            id="new-prefix"
            type="text"
            value={prefix}
            placeholder={initials}
            aria-describedby="new-prefix-help"
            onChange={(event) => setPrefix(event.target.value)}
          />
        </div>
        <div className="acts">
          <button type="submit" className="button main" disabled={busy}>
            {t('Tạo và mở', 'Make and open')}
          </button>
          <button type="button" className="button" onClick={close}>
            {t('Thôi', 'Cancel')}
          </button>
        </div>
      </form>
    </Dialog>
  );
}
