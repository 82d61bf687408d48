import type { ReactNode } from 'react';
import { useMemo } from 'react';
import type { Option } from '../model/kinds';
import { withRow } from '../words/paths';
import { InspectorContext, useInspector } from './context';

/** Lets the editors inside name the columns of a list's row. */
export function InRow({ of, children }: { readonly of: string; readonly children: ReactNode }) {
  const inspector = useInspector();
  const inner = useMemo(
    () => (of === '' ? inspector : { ...inspector, list: of, paths: withRow(inspector.paths, of) }),
    [inspector, of],
  );
  return <InspectorContext value={inner}>{children}</InspectorContext>;
}

/** Gives the terms inside the options by which they show the names of their fixed values. */
export function WithOptions({
  options,
  children,
}: {
  readonly options: readonly Option[];
  readonly children: ReactNode;
}) {
  return <InspectorContext value={{ ...useInspector(), options }}>{children}</InspectorContext>;
}
