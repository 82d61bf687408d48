import { Disclosure } from '../controls/Disclosure';
import { ErrorLine } from '../controls/states';
import { Icon } from '../icons/Icon';
import { describeStep } from '../model/edits';
import type { Kinds } from '../model/kinds';
import { portsOf } from '../model/kinds';
import { plural } from '../model/text';
import type { Workflow } from '../model/workflow';
import { activitiesOf, labelOf } from '../model/workflow';
import { rememberScenario } from '../scenarios/scenario';
import { localise, t } from '../words/locale';
import type { Part, PartFinding, Rehearsing } from './rehearsed';
import { findingsOf, isDeadEnd, unreachedChangesIn, unreachedIn } from './rehearsed';

/** Warnings after this many are collapsed. */
const MaxShown = 3;

export function RehearsalReport({
  draft,
  kinds,
  parts,
  error,
  retry,
}: Rehearsing & { readonly draft: Workflow; readonly kinds: Kinds }) {
  const done = parts.filter((part) => part.answer !== undefined).length;
  const findings = findingsOf(parts);
  const deadEnds = findings.filter(isDeadEnd).length;
  const lines = findings.map((found) => <FindingLine key={found.text.vi} id={draft.definitionId} found={found} />);
  const folded = lines.slice(deadEnds + MaxShown);
  const unreached = done < parts.length ? [] : unreachedIn(parts);
  const unreachedChanges = done < parts.length ? [] : unreachedChangesIn(parts);
  const title = t('Tự chạy thử', 'Rehearsal');
  return (
    <section className="sheet rehearsal" aria-label={title}>
      <h2>{title}</h2>
      <p aria-live="polite">
        {done < parts.length
          ? t(`Đang chạy thử lượt ${done + 1}…`, `Running part ${done + 1}…`)
          : summaryOf(parts, deadEnds)}{' '}
        {done < parts.length && <progress aria-label={title} max={parts.length} value={done || undefined} />}
      </p>
      <ErrorLine text={error} />
      {error !== undefined && (
        <button type="button" className="button" onClick={retry}>
          {t('Chạy lại', 'Try again')}
        </button>
      )}
      {unreachedChanges.length > 0 && (
        <div className="note soon" role="status">
          <p>
            {t(
              'Chưa chạy thử tới các bước mới hoặc vừa sửa sau đây. Đề nghị tự thử ở trang Chạy thử.',
              'The rehearsal did not reach these new or changed steps. Try them in the simulator.',
            )}
          </p>
          <ul>
            {unreachedChanges.map((step) => (
              <li key={step}>{localise(describeStep(draft, step))}</li>
            ))}
          </ul>
        </div>
      )}
      {lines.length > 0 && <ul className="plain-list">{lines.slice(0, deadEnds + MaxShown)}</ul>}
      {folded.length > 0 && (
        <Disclosure summary={t(`Lưu ý khác (${folded.length})`, `More warnings (${folded.length})`)}>
          <ul className="plain-list">{folded}</ul>
        </Disclosure>
      )}
      {unreached.length > 0 && (
        <Disclosure
          summary={t(`Kết quả chưa thử được (${unreached.length})`, `Outcomes not reached (${unreached.length})`)}
        >
          <p>
            {t(
              'Có thể cần số liệu, người hoặc đơn vị khác. Đề nghị tự thử ở trang Chạy thử.',
              'They may need other values, people or units. Try them in the simulator.',
            )}
          </p>
          <ul>
            {activitiesOf(draft).map((step) => {
              const ports = portsOf(step, kinds.get(step.type)).filter((port) =>
                unreached.includes(`${step.id}:${port.id}`),
              );
              const names = ports.map((port) => localise(port.label)).join('; ');
              return names !== '' && <li key={step.id}>{`${localise(labelOf(step))} → ${names}`}</li>;
            })}
          </ul>
        </Disclosure>
      )}
    </section>
  );
}

function FindingLine({ id, found }: { readonly id: string; readonly found: PartFinding }) {
  const { answer } = found.part;
  const tab = { 'gap-in-paper': '#papers', 'notice-to-nobody': '#history' }[found.kind] ?? '';
  const show = (): void => {
    rememberScenario(id, found.scenario);
    location.assign(`/designer/${encodeURIComponent(id)}/simulator${tab}`);
  };
  return (
    <li>
      <Icon name="triangleAlert" size={16} />
      <span>
        {isDeadEnd(found) ? <strong className="late">{t('Lỗi: ', 'Error: ')}</strong> : t('Lưu ý: ', 'Warning: ')}
        {localise(found.text)}
        <small>{answer?.place && localise(answer.place)}</small>
      </span>
      <button type="button" className="button small" onClick={show}>
        {t('Xem thử', 'Show me')}
      </button>
    </li>
  );
}

function summaryOf(parts: readonly Part[], deadEnds: number): string {
  if (deadEnds > 0)
    return t('Hồ sơ sẽ bị tắc, nên chưa công bố được.', 'A case would get stuck, so you cannot publish yet.');
  const places = [...new Set(parts.flatMap(({ answer }) => (answer?.place ? [localise(answer.place)] : [])))].join(
    '; ',
  );
  if (places === '')
    return t('Hệ thống không tự chạy thử được quy trình này.', 'This procedure could not be rehearsed.');
  const all = parts[0]?.answer?.outcomes ?? 0;
  const reached = all - unreachedIn(parts).length;
  return [
    t(
      `Đã thử ${reached}/${all} kết quả tại ${places}.`,
      `Covered ${reached} of ${plural(all, 'outcome')} in ${places}.`,
    ),
    parts.some(({ answer }) => answer?.cutShort)
      ? t('Quá nhiều lối nên chưa thử hết.', 'There are too many paths to test them all.')
      : '',
    findingsOf(parts).length === 0
      ? t('Hồ sơ không bị tắc ở các lối đã thử.', 'No case got stuck on these paths.')
      : '',
  ].join(' ');
}
