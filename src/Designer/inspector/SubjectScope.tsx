import type { ReactNode } from 'react';
import { useMemo } from 'react';
import type { InputScope } from '../model/kinds';
import { proceduresOf } from '../model/kinds';
import type { Workflow } from '../model/workflow';
import { activitiesOf, activityOf } from '../model/workflow';
import { pathsFor } from '../words/workflowPaths';
import type { KnownPath, Paths } from '../words/paths';
import { caseGroup } from '../words/paths';
import { t } from '../words/locale';
import { usePublishedWorkflows } from './publishedWorkflows';
import type { InspectorScope } from './context';
import { InspectorContext, useInspector } from './context';
import { Loading } from './Loading';

/** Some properties are about each unit or member in a scope, or about a sub-case. The editors inside then offer those paths first. */
export function SubjectScope({ of, children }: { readonly of: InputScope; readonly children: ReactNode }) {
  const inspector = useInspector();
  const activity = inspector.step === undefined ? undefined : activityOf(inspector.workflow, inspector.step);
  const { found: opened, isLoading } = usePublishedWorkflows(
    activity === undefined || of !== 'subCase'
      ? []
      : proceduresOf(activity, inspector.kinds.get(activity.type)?.inputs ?? []),
  );
  const scoped = useMemo(
    () =>
      of === 'subCase'
        ? subCaseScope(inspector, opened)
        : { ...inspector, paths: withCasePaths(subjectPaths(inspector.paths), inspector.paths) },
    [of, inspector, opened],
  );
  return (
    <InspectorContext value={scoped}>
      {children}
      {isLoading && <Loading />}
    </InspectorContext>
  );
}

const inScope = t('Từng đơn vị, đảng viên', 'Each unit or member');
const subCase = t('Hồ sơ con', 'Sub-case');

const subjectPaths = (paths: Paths): readonly KnownPath[] =>
  [...paths.values()]
    .filter((path) => /^(organisation|subject)\./.test(path.path))
    .map((path) => ({ ...path, group: inScope }));

/** Offers the steps of the opened procedures instead of this workflow's steps. */
function subCaseScope(inspector: InspectorScope, opened: readonly Workflow[]): InspectorScope {
  const general = [...inspector.paths.values()]
    .filter((path) => path.group === caseGroup)
    .map((path) => ({ ...path, group: subCase }));
  const steps = new Map(opened.flatMap((subWorkflow) => activitiesOf(subWorkflow)).map((step) => [step.id, step]));
  const first = opened[0] ?? inspector.workflow;
  const workflow: Workflow = { ...first, root: { ...first.root, activities: [...steps.values()] } };
  const own =
    opened.length === 0
      ? []
      : [...pathsFor(workflow, inspector.vocabulary, inspector.kinds, undefined).values()].filter(
          (path) => path.group !== caseGroup,
        );
  return {
    ...inspector,
    workflow,
    step: undefined,
    fields: [],
    paths: withCasePaths([...own, ...general], inspector.paths),
  };
}

/** Appends this case's paths after the scoped ones, and skips those that are already there. */
function withCasePaths(scoped: readonly KnownPath[], own: Paths): Paths {
  const paths = new Map(scoped.map((path) => [path.path, path]));
  for (const path of own.values())
    if (!paths.has(path.path))
      paths.set(path.path, { ...path, group: t(`Hồ sơ này: ${path.group}`, `This case: ${path.group}`) });
  return paths;
}
