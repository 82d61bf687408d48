import type { Edge, EdgeProps } from '@xyflow/react';
import { memo } from 'react';
import { outcomeName } from '../diagram/chips';
import type { Arrow } from '../diagram/diagram';
import { svgPathOf } from '../diagram/routes';
import { useDrop } from './dropping';

export type LineType = Edge<{ readonly arrow: Arrow }, 'line'>;

export const Line = memo(function Line({ data, selected }: EdgeProps<LineType>) {
  const arrow = data?.arrow;
  const drop = useDrop(arrow && { step: arrow.from, port: arrow.exit.port.id });
  if (arrow === undefined) return null;
  const path = svgPathOf(arrow.points);
  return (
    <g {...drop}>
      <title>{outcomeName(arrow.exit)}</title>

      <path className="line" data-side={arrow.isException} data-selected={selected} d={path} markerEnd="url(#arrow)" />
      <path className="line-grip" d={path} />
    </g>
  );
});
