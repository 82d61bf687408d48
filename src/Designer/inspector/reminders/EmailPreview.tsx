import { useEffect, useRef, useState } from 'react';
import type { ReminderPreview } from '../../api/designer';
import { previewReminder } from '../../api/designer';
import { ErrorLine, errorMessageOf } from '../../controls/states';
import { useInspector } from '../context';
import type { JsonObject } from '../../model/json';
import { stringOf } from '../../model/json';
import { activitiesOf } from '../../model/workflow';
import { routesFrom } from '../../scenarios/route';
import { formatDate, t } from '../../words/locale';

const PauseInTyping = 500;

/** The emails that a simulated case sends on the day of one row. */
export function EmailPreview({ deadline, row }: { readonly deadline: JsonObject; readonly row: number }) {
  const preview = usePreview(deadline, row);
  const [reader, setReader] = useState('');
  const emails = typeof preview === 'object' ? preview.emails : [];
  const email = emails.find(({ to }) => to === reader) ?? emails[0];
  return (
    <section className="reminder-email" aria-label={t('Thư sẽ gửi', 'Email preview')}>
      <h3>{t('Thư sẽ gửi, thử với một hồ sơ mẫu', 'Email preview for a sample case')}</h3>
      {preview === undefined && <p role="status">{t('Đang soạn thư…', 'Loading preview…')}</p>}
      {typeof preview === 'string' && <ErrorLine text={preview} />}
      {typeof preview === 'object' && preview.whyNone !== null && <p role="status">{preview.whyNone}</p>}
      {email !== undefined && (
        <>
          <label className="f">
            <span className="label">
              {t(`Sáng ${formatDate(email.on)}, gửi`, `On the morning of ${formatDate(email.on)}, to`)}
            </span>
            <select value={email.to} onChange={(event) => setReader(event.target.value)}>
              {[...new Set(emails.map(({ to }) => to))].map((to) => (
                <option key={to}>{to}</option>
              ))}
            </select>
          </label>
          {emails
            .filter(({ to }) => to === email.to)
            .map(({ subject, html }, index) => (
              <article key={index}>
                <h4>{subject}</h4>
                <EmailBody html={html} />
              </article>
            ))}
        </>
      )}
    </section>
  );
}

/** The last preview stays until the next one has come. A string is an error message. */
function usePreview(deadline: JsonObject, row: number): ReminderPreview | string | undefined {
  const { workflow, kinds, step } = useInspector();
  const [preview, setPreview] = useState<ReminderPreview | string>();
  const of = step ?? stringOf(deadline['id']);
  const goal = step ?? stringOf(deadline['startsAt']);
  useEffect(() => {
    let isOutdated = false;
    const show = (next: ReminderPreview | string) => {
      if (!isOutdated) setPreview(next);
    };
    const timer = setTimeout(() => {
      const starts = activitiesOf(workflow)
        .filter(({ type }) => type === 'Elsa.Start')
        .map(({ id }) => id);
      const outcomes = routesFrom(starts, workflow, kinds).get(goal) ?? {};
      previewReminder(workflow, { of, row, outcomes }).then(show, (reason: unknown) => show(errorMessageOf(reason)));
    }, PauseInTyping);
    return () => {
      isOutdated = true;
      clearTimeout(timer);
    };
  }, [workflow, kinds, of, goal, row]);
  return preview;
}

/** Shows the host's HTML, in which every value is escaped. A shadow root keeps the page's styles out of it. */
function EmailBody({ html }: { readonly html: string }) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (box.current === null) return;
    const root = box.current.shadowRoot ?? box.current.attachShadow({ mode: 'open' });
    const body = html.slice(html.indexOf('<body')).replace('<body', '<div');
    // our content security policy accepts styles from a script, but not from markup
    root.innerHTML = body.replace(/\sstyle="/g, ' data-style="');
    for (const element of root.querySelectorAll<HTMLElement>('[data-style]'))
      element.style.cssText = element.dataset['style'] ?? '';
    // the sample case has no pages
    for (const link of root.querySelectorAll('a')) link.removeAttribute('href');
  }, [html]);
  return <div ref={box} />;
}
