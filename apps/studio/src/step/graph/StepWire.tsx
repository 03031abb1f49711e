/** An edge at a step: dotted until its result is sent, then with the version that travelled. */
import type { VersionVector } from '@stormglass/contract';
import { memo } from 'react';
import { shortVersionText } from '../../clock-glyph/short-version-text.ts';
import { Traveller } from '../Traveller.tsx';
import type { Wire } from './fit-graph.ts';

const CHARACTER_WIDTH = 7.25;

interface StepWireProps {
  readonly wire: Wire;
  readonly isSent: boolean;
  readonly isNow: boolean;
  readonly sentVersion: VersionVector | undefined;
  /** Shortens a clock time to its milliseconds. */
  readonly isBrief?: boolean;
}

function StepWireView({
  wire: { start, end },
  isSent,
  isNow,
  sentVersion,
  isBrief,
}: StepWireProps) {
  const pull = Math.max(24, (end.x - start.x) / 2);
  const path = `M${start.x} ${start.y}C${start.x + pull} ${start.y} ${end.x - pull} ${end.y} ${end.x} ${end.y}`;
  const whole = sentVersion === undefined ? '' : shortVersionText(sentVersion);
  const text = isBrief === true ? whole.replace(/^[\d:]{8}(?=\.)/u, '') : whole;
  const width = text.length * CHARACTER_WIDTH + 12;
  return (
    <g data-sent={isSent}>
      <path d={path} />
      <circle cx={start.x} cy={start.y} r={4} />
      <circle cx={end.x} cy={end.y} r={4} />
      {text !== '' && Math.hypot(end.x - start.x, end.y - start.y) > width + 6 && (
        <g transform={`translate(${(start.x + end.x) / 2} ${(start.y + end.y) / 2})`}>
          <rect x={-width / 2} y={-10} width={width} height={20} rx={10} />
          <text y={4}>{text}</text>
        </g>
      )}
      {isNow && <Traveller path={path} />}
    </g>
  );
}

export const StepWire = memo(StepWireView);
