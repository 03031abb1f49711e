/** A version inside an SVG drawing. The timestamp goes below the vector, so that the label stays narrow. */
import type { VersionVector } from '@stormglass/contract';
import { versionLines } from '@stormglass/core';
import type { SVGProps } from 'react';

const LINE_HEIGHT = 11;

/** A stacked label has a line for each writer. */
const linesOf = (version: VersionVector, isStacked: boolean): readonly string[] =>
  versionLines(version).flatMap((line) => (isStacked ? line.split(/(?<=,) /u) : line));

interface VersionLabelProps extends Omit<SVGProps<SVGTextElement>, 'version'> {
  readonly version: VersionVector;
  readonly isStacked?: boolean;
  readonly x: number;
  /** The middle of the label. */
  readonly y: number;
}

export function VersionLabel({ version, isStacked = false, x, y, ...rest }: VersionLabelProps) {
  const lines = linesOf(version, isStacked);
  return (
    <text {...rest}>
      {lines.map((line, at) => (
        <tspan
          key={line}
          x={x}
          y={y + 4 + (at - (lines.length - 1) / 2) * LINE_HEIGHT}
          fontWeight={at > 0 && line.startsWith('@') ? 400 : undefined}
        >
          {line}
        </tspan>
      ))}
    </text>
  );
}

/** The characters of the label's longest line. */
export const labelLength = (version: VersionVector, isStacked = false): number =>
  Math.max(...linesOf(version, isStacked).map(({ length }) => length));

export const labelHeight = (version: VersionVector, isStacked: boolean): number =>
  LINE_HEIGHT * linesOf(version, isStacked).length;
