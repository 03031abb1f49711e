/** An edge in a picture of a graph. */
import type { NodePlace } from '@stormglass/core';
import { memo } from 'react';
import type { Wire } from './fit-graph.ts';
import { WireLabel } from './WireLabel.tsx';

/** The look of one edge, as its screen decides it. */
export interface WireLook {
  /** In a run, a wire is dotted until its result is sent. */
  readonly isSent?: boolean;
  /** The run has decided not to take it. */
  readonly isPassedOver?: boolean;
  /** The text of the version that travelled. It is shown where it covers no node. */
  readonly version?: string | undefined;
  /** The difference from another version. */
  readonly change?: string;
}

function curveOf(start: NodePlace, end: NodePlace): string {
  const across = end.x - start.x;
  const pull = across > 0 ? across / 2 : 24;
  return `C${start.x + pull} ${start.y} ${end.x - pull} ${end.y} ${end.x} ${end.y}`;
}

function WireLineView({ wire, version, ...look }: WireLook & { readonly wire: Wire }) {
  const { start, end } = wire;
  const path = `M${start.x} ${start.y}${curveOf(start, end)}`;
  return (
    <g data-sent={look.isSent} data-passed-over={look.isPassedOver} data-change={look.change}>
      <path d={path} />
      <circle cx={start.x} cy={start.y} r={4} />
      {look.change === undefined ? (
        <circle cx={end.x} cy={end.y} r={4} />
      ) : (
        <polygon points={`${end.x},${end.y} ${end.x - 9},${end.y - 5} ${end.x - 9},${end.y + 5}`} />
      )}
      {version !== undefined && <WireLabel version={version} start={start} end={end} />}
    </g>
  );
}

export const WireLine = memo(WireLineView);
