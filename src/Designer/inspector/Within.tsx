import type { ReactNode } from 'react';
import { useMemo } from 'react';
import type { Option } from '../model/kinds';
import { withRow } from '../words/paths';
import { FrameContext, useFrame } from './frame';

/** Lets the editors inside name the columns of a list's row. */
export function InRow({ of, children }: { readonly of: string; readonly children: ReactNode }) {
  const frame = useFrame();
  const inner = useMemo(
    () => (of === '' ? frame : { ...frame, list: of, paths: withRow(frame.paths, of) }),
    [frame, of],
  );
  return <FrameContext value={inner}>{children}</FrameContext>;
}

/** Lets the terms inside name their fixed values. */
export function Among({ options, children }: { readonly options: readonly Option[]; readonly children: ReactNode }) {
  return <FrameContext value={{ ...useFrame(), options }}>{children}</FrameContext>;
}
