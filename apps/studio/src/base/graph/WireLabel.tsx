/** The version that travelled along an edge, in the editor and in pictures of a graph. */
import type { NodePlace } from '@stormglass/core';
import styles from './WireLabel.module.css';

const CHARACTER_WIDTH = 6;
const LINE_HEIGHT = 11;
const MARGIN = 3;
/** A label may shrink this far to fit between two nodes. */
const SHRINK_MIN = 0.85;

interface WireLabelProps {
  readonly version: string;
  readonly start: NodePlace;
  readonly end: NodePlace;
  /** Above 1 where the drawing is zoomed out, so that the text keeps its size. */
  readonly scale?: number;
}

const widthOf = (lines: readonly string[]): number =>
  Math.max(...lines.map(({ length }) => length)) * CHARACTER_WIDTH + 9;

/** Draws nothing where the label would cover a node. */
export function WireLabel({ version, start, end, scale: wanted = 1 }: WireLabelProps) {
  const gap = end.x - start.x;
  const isStacked = (widthOf([version]) + MARGIN) * wanted > gap;
  const lines = isStacked ? version.split(/(?<=,) /u) : [version];
  const width = widthOf(lines);
  const height = LINE_HEIGHT * lines.length + 8;
  const scale = Math.min(wanted, gap / (width + MARGIN));
  if (scale < wanted * SHRINK_MIN) return null;
  // On a short, level edge the label would touch the dots at both ends.
  const isLifted = gap / scale < width + 20 && Math.abs(end.y - start.y) / scale < height + 12;
  const y = isLifted ? Math.min(start.y, end.y) - (height / 2 + 7) * scale : (start.y + end.y) / 2;
  return (
    <g
      className={styles['label']}
      transform={`translate(${(start.x + end.x) / 2} ${y}) scale(${scale})`}
      data-testid="wire-version"
    >
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={8} />
      <text>
        {lines.map((line, at) => (
          <tspan key={line} x={0} y={4 + (at - (lines.length - 1) / 2) * LINE_HEIGHT}>
            {line}
          </tspan>
        ))}
      </text>
    </g>
  );
}
