/** An edge in a picture of a graph. */
import type { NodePlace } from '@stormglass/core';
import { memo } from 'react';
import type { Wire } from './fit-graph.ts';
import { Traveller } from './Traveller.tsx';
import { WireLabel } from './WireLabel.tsx';

/** The look of one edge, as its screen decides it. */
export interface WireLook {
  /** In a run, a wire is dotted until its result is sent. */
  readonly isSent?: boolean;
  /** The run has decided not to take it. */
  readonly isPassedOver?: boolean;
  /** It is taken when its sender fails. */
  readonly isError?: boolean;
  /** The result travels at this step. */
  readonly isCurrent?: boolean;
  /** The text of the version that travelled. It is shown where it covers no node. */
  readonly version?: string | undefined;
  /** The difference from another version. */
  readonly change?: string;
  readonly title?: string;
  /** In pixels. */
  readonly width?: number | undefined;
}

function curveOf(start: NodePlace, end: NodePlace): string {
  const across = end.x - start.x;
  const pull = across > 0 ? across / 2 : 24;
  return `C${start.x + pull} ${start.y} ${end.x - pull} ${end.y} ${end.x} ${end.y}`;
}

function pathOf({ start, end, detour }: Wire): string {
  const begin = `M${start.x} ${start.y}`;
  if (detour === undefined) return begin + curveOf(start, end);
  const { y, fromX, toX } = detour;
  return `${begin}${curveOf(start, { x: fromX, y })}H${toX}${curveOf({ x: toX, y }, end)}`;
}

function WireLineView({ wire, version, ...look }: WireLook & { readonly wire: Wire }) {
  const { start, end } = wire;
  const path = pathOf(wire);
  return (
    <g
      data-sent={look.isSent}
      data-passed-over={look.isPassedOver}
      data-error={look.isError}
      data-change={look.change}
    >
      {look.title !== undefined && <title>{look.title}</title>}
      <path d={path} style={{ strokeWidth: look.width }} />
      <circle cx={start.x} cy={start.y} r={4} />
      {look.change === undefined ? (
        <circle cx={end.x} cy={end.y} r={4} />
      ) : (
        <polygon points={`${end.x},${end.y} ${end.x - 9},${end.y - 5} ${end.x - 9},${end.y + 5}`} />
      )}
      {version !== undefined && <WireLabel version={version} start={start} end={end} />}
      {look.isCurrent === true && <Traveller path={path} />}
    </g>
  );
}

export const WireLine = memo(WireLineView);
