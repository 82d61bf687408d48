import type { ReactNode } from 'react';
import type { Simulation } from '../api/simulator';
import { Icon } from '../icons/Icon';
import { formatDate, t } from '../words/locale';

export type Tab = 'diagram' | 'mails' | 'papers' | 'deadlines' | 'history';

interface ResultTabsProps {
  readonly simulation: Simulation;
  readonly diagram: ReactNode;
  readonly tab: Tab;
  readonly setTab: (tab: Tab) => void;
}

/** Shows the results of the case so far: its path, emails, papers, deadlines and history. */
export function ResultTabs({ simulation, diagram, tab, setTab }: ResultTabsProps) {
  const tabs: readonly (readonly [Tab, string, number | undefined])[] = [
    ['diagram', t('Sơ đồ', 'Diagram'), undefined],
    ['mails', t('Thư', 'Emails'), simulation.mails.length],
    ['papers', t('Văn bản', 'Papers'), simulation.papers.length],
    ['deadlines', t('Thời hạn', 'Deadlines'), simulation.deadlines.length],
    ['history', t('Lịch sử', 'History'), undefined],
  ];
  return (
    <section className="happened" aria-label={t('Những gì đã xảy ra', 'Results')}>
      <div className="segments" role="group" aria-label={t('Xem', 'Show')}>
        {tabs.map(([id, label, count]) => (
          <button key={id} type="button" aria-pressed={tab === id} onClick={() => setTab(id)}>
            {label}
            {count !== undefined && count > 0 ? ` ${count}` : ''}
          </button>
        ))}
      </div>
      {tab === 'diagram' && diagram}
      {tab === 'mails' &&
        (simulation.mails.length === 0 ? (
          <Nothing words={t('Chưa có thư nào được gửi.', 'No emails have been sent.')} />
        ) : (
          <ul className="plain-list">
            {simulation.mails.toReversed().map((mail, index) => (
              <li key={simulation.mails.length - index}>
                <details>
                  <summary>
                    <Icon name="mail" size={16} />
                    <span>
                      <strong>{mail.subject}</strong>
                      <small>
                        {formatDate(mail.on)} · {mail.to}
                      </small>
                    </span>
                  </summary>
                  <pre className="mail-body">{mail.text}</pre>
                </details>
              </li>
            ))}
          </ul>
        ))}
      {tab === 'papers' &&
        (simulation.papers.length === 0 ? (
          <Nothing words={t('Chưa ban hành văn bản nào.', 'No papers have been issued.')} />
        ) : (
          <ul className="plain-list">
            {simulation.papers.map((paper, index) => (
              <li key={index}>
                <details open={index === simulation.papers.length - 1}>
                  <summary>
                    <Icon name="stamp" size={16} />
                    <span>
                      <strong>{paper.name}</strong>
                      <small>
                        {paper.number !== '' && `${t('số', 'no.')} ${paper.number} · `}
                        {formatDate(paper.date)} · {paper.issuer}
                        {paper.lapsed ? ` · ${t('hết hiệu lực', 'lapsed')}` : ''}
                      </small>
                    </span>
                  </summary>
                  {/* the host has checked the template and escaped every value */}
                  <article
                    className="paper"
                    lang="vi"
                    tabIndex={0}
                    aria-label={paper.name}
                    dangerouslySetInnerHTML={{ __html: paper.html ?? '' }}
                  />
                </details>
              </li>
            ))}
          </ul>
        ))}
      {tab === 'deadlines' &&
        (simulation.deadlines.length === 0 ? (
          <Nothing words={t('Không có thời hạn nào đang chạy.', 'No active deadlines.')} />
        ) : (
          <ul className="plain-list">
            {simulation.deadlines.map((deadline) => (
              <li key={`${deadline.of} ${deadline.due}`}>
                <Icon name="clock" size={16} />
                <span>
                  <strong>
                    {deadline.name}: {formatDate(deadline.due)}
                  </strong>{' '}
                  <span className={`tag ${deadline.state}`}>{deadline.words}</span>
                  <small>{deadline.explanation}</small>
                </span>
              </li>
            ))}
          </ul>
        ))}
      {tab === 'history' && (
        <ol className="plain-list">
          {simulation.history.map((line, index) => (
            <li key={index}>
              <span>
                <small>
                  {formatDate(line.on)} · {line.by}
                </small>
                {line.text}
                {line.note !== null && <small>{line.note}</small>}
              </span>
            </li>
          ))}
        </ol>
      )}
    </section>
  );
}

const Nothing = ({ words }: { readonly words: string }) => <p className="soft">{words}</p>;
