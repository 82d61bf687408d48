import type { ReactNode } from 'react';
import { useState } from 'react';
import type { Problem } from '../api/designer';
import { Icon } from '../icons/Icon';
import type { Json } from '../model/json';
import { isList } from '../model/json';
import { formatCount, localise, t } from '../words/locale';
import { InspectorContext, useInspector } from './context';
import { ProblemFix } from './ProblemFix';

/** The problems of a property and of its parts. */
export const problemsAt = (problems: readonly Problem[], property: string): readonly Problem[] =>
  problems.filter(
    (problem) =>
      problem.path === property ||
      problem.path?.startsWith(`${property}.`) === true ||
      problem.path?.startsWith(`${property}[`) === true,
  );

/** A section of the properties that can be folded. While folded, it shows a summary in one line. */
export function Section({
  title,
  summary = '',
  path,
  properties,
  whileOpen = false,
  startsOpen = false,
  children,
}: {
  readonly title: string;
  readonly summary?: string;
  /** The path of its property. A section with several properties names them in `properties` instead. */
  readonly path?: string;
  readonly properties?: readonly string[];
  /** Renders the content only while the section is open. Use it for content that is slow to render. */
  readonly whileOpen?: boolean;
  readonly startsOpen?: boolean;
  readonly children: ReactNode;
}) {
  const inspector = useInspector();
  const { problems } = inspector;
  const [open, setOpen] = useState(startsOpen);
  const matchingProblems = (properties ?? (path === undefined ? [] : [path])).flatMap((property) =>
    problemsAt(problems, property),
  );
  return (
    <details className="section" open={open} onToggle={(event) => setOpen(event.currentTarget.open)} data-path={path}>
      <summary>
        <Icon name="chevronRight" size={16} />
        <span className="section-title">{title}</span>
        {summary !== '' && <span className="section-summary">{summary}</span>}
        {matchingProblems.length > 0 && (
          <span
            className={`item-bad ${matchingProblems.some((problem) => problem.severity === 'error') ? '' : 'soft-bad'}`}
          >
            <Icon name="triangleAlert" size={15} />
            <span className="unseen">{formatCount(matchingProblems.length, 'điểm cần xem', 'problem')}</span>
          </span>
        )}
      </summary>
      <div className="section-body">
        {path !== undefined &&
          matchingProblems
            .filter((problem) => problem.path === path)
            .map((problem, index) => (
              <p key={index} className={problem.severity === 'error' ? 'error' : 'caution'}>
                {localise(problem.text)}
              </p>
            ))}
        <InspectorContext value={{ ...inspector, problems: problems.filter((problem) => problem.path !== path) }}>
          {(open || !whileOpen) && children}
        </InspectorContext>
      </div>
    </details>
  );
}

/** Folds the settings that few people need. It counts those that are in use. */
export function More({
  title,
  settings,
  children,
}: {
  readonly title: string;
  readonly settings: readonly unknown[];
  readonly children: ReactNode;
}) {
  const used = settings.filter(Boolean).length;
  return (
    <details className="more">
      <summary>
        <span className="section-title">{title}</span>
        {used > 0 && t(` (đang dùng ${used})`, ` (${used} in use)`)}
      </summary>
      {children}
    </details>
  );
}

/** The summary of a section that holds a list: "3 papers", or nothing while it is empty. */
export const countSummary = (list: Json | undefined, vi: string, singular: string, several?: string): string =>
  isList(list) && list.length > 0 ? formatCount(list.length, vi, singular, several) : '';

/** The problems of a step or procedure that point to none of its properties. */
export function GeneralProblems() {
  const general = useInspector().problems.filter((problem) => problem.path === null || problem.path === '');
  if (general.length === 0) return null;
  return (
    <ul className="general">
      {general.map((problem, index) => (
        <li key={index} className={problem.severity}>
          <Icon name="triangleAlert" size={15} />
          <span>
            {localise(problem.text)} <ProblemFix key={problem.check} problem={problem} />
          </span>
        </li>
      ))}
    </ul>
  );
}
