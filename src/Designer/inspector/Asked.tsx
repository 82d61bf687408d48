import type { ReactNode } from 'react';
import { useMemo } from 'react';
import type { Asked as Whom } from '../model/kinds';
import { proceduresOf } from '../model/kinds';
import type { Workflow } from '../model/workflow';
import { activitiesOf, activityOf } from '../model/workflow';
import { pathsFor } from '../words/drawingPaths';
import type { KnownPath, Paths } from '../words/paths';
import { caseGroup } from '../words/paths';
import { t } from '../words/say';
import { useDrawn } from './drawn';
import type { Frame } from './frame';
import { FrameContext, useFrame } from './frame';
import { Loading } from './Loading';

/** Some properties are about each unit or member in a scope, or about a sub-case. The editors inside then offer those paths first. */
export function Asked({ of, children }: { readonly of: Whom; readonly children: ReactNode }) {
  const frame = useFrame();
  const activity = frame.step === undefined ? undefined : activityOf(frame.workflow, frame.step);
  const { found: opened, isLoading } = useDrawn(
    activity === undefined || of !== 'subCase'
      ? []
      : proceduresOf(activity, frame.kinds.get(activity.type)?.inputs ?? []),
  );
  const theirs = useMemo(
    () =>
      of === 'subCase' ? ofSubCase(frame, opened) : { ...frame, paths: withOwn(ofScope(frame.paths), frame.paths) },
    [of, frame, opened],
  );
  return (
    <FrameContext value={theirs}>
      {children}
      {isLoading && <Loading />}
    </FrameContext>
  );
}

const inScope = t('Từng đơn vị, đảng viên', 'Each unit or member');
const subCase = t('Hồ sơ con', 'The sub-case');

const ofScope = (paths: Paths): readonly KnownPath[] =>
  [...paths.values()]
    .filter((path) => /^(organisation|subject)\./.test(path.path))
    .map((path) => ({ ...path, group: inScope }));

/** Offers the steps of the opened procedures instead of this drawing's steps. */
function ofSubCase(frame: Frame, opened: readonly Workflow[]): Frame {
  const general = [...frame.paths.values()]
    .filter((path) => path.group === caseGroup)
    .map((path) => ({ ...path, group: subCase }));
  const steps = new Map(opened.flatMap((each) => activitiesOf(each)).map((each) => [each.id, each]));
  const first = opened[0] ?? frame.workflow;
  const workflow: Workflow = { ...first, root: { ...first.root, activities: [...steps.values()] } };
  const own =
    opened.length === 0
      ? []
      : [...pathsFor(workflow, frame.vocabulary, frame.kinds, undefined).values()].filter(
          (path) => path.group !== caseGroup,
        );
  return { ...frame, workflow, step: undefined, fields: [], paths: withOwn([...own, ...general], frame.paths) };
}

/** The paths that only this case has come last. */
function withOwn(theirs: readonly KnownPath[], own: Paths): Paths {
  const paths = new Map(theirs.map((path) => [path.path, path]));
  for (const path of own.values())
    if (!paths.has(path.path))
      paths.set(path.path, { ...path, group: t(`Hồ sơ này: ${path.group}`, `This case: ${path.group}`) });
  return paths;
}
