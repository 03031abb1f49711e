/** The text of a version inside an SVG drawing. */
import type { SVGProps } from 'react';

const LINE_HEIGHT = 11;

/** A stacked label has a line for each writer. */
const linesOf = (version: string, isStacked: boolean): readonly string[] =>
  isStacked ? version.split(/(?<=,) /u) : [version];

interface VersionLabelProps extends Omit<SVGProps<SVGTextElement>, 'version'> {
  readonly version: string;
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
        <tspan key={line} x={x} y={y + 4 + (at - (lines.length - 1) / 2) * LINE_HEIGHT}>
          {line}
        </tspan>
      ))}
    </text>
  );
}

/** The characters of the label's longest line. */
export const labelLength = (version: string, isStacked = false): number =>
  Math.max(...linesOf(version, isStacked).map(({ length }) => length));

export const labelHeight = (version: string, isStacked: boolean): number =>
  LINE_HEIGHT * linesOf(version, isStacked).length;
