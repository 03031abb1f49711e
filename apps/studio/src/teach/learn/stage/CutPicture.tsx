/** A cut in the store: a row of versions for each key, and a dotted line behind those that were read. */
import { Arrow, type Point } from './Arrow.tsx';
import type { Cut, CutArrow, CutVersion } from './cut.ts';
import styles from './CutPicture.module.css';

// Sizes are in the units of the view box, in which the text is 22 high.
const LETTER_WIDTH = 13.3;
const BOX_HEIGHT = 46;
const GAP = 64;
const ROW_HEIGHT = 100;

const widthOf = (texts: readonly string[]): number =>
  Math.max(6, ...texts.map(({ length }) => length)) * LETTER_WIDTH + 36;

function geometryOf({ keys, versions }: Cut) {
  const left = widthOf(keys);
  const boxWidth = widthOf(versions.map(({ value }) => value));
  const edgeAfter = (columns: number) => left + columns * (boxWidth + GAP) - GAP / 2;
  const line = keys.flatMap((_, row): Point[] => {
    const x = edgeAfter(versions.filter((each) => each.row === row && each.isInside).length);
    return [
      [x, row * ROW_HEIGHT],
      [x, (row + 1) * ROW_HEIGHT],
    ];
  });
  return {
    boxWidth,
    line: line.join(' '),
    width: edgeAfter(Math.max(1, ...versions.map(({ column }) => column + 1))) + GAP / 2,
    height: keys.length * ROW_HEIGHT,
    centreOf: ({ row, column }: CutVersion): Point => [
      edgeAfter(column + 0.5),
      (row + 0.5) * ROW_HEIGHT,
    ],
  };
}

interface DependencyProps {
  readonly arrow: CutArrow;
  readonly geometry: ReturnType<typeof geometryOf>;
}

function Dependency({ arrow: { from, to, kind }, geometry }: DependencyProps) {
  const [fromX, fromY] = geometry.centreOf(from);
  const [toX, toY] = geometry.centreOf(to);
  const dx = Math.sign(toX - fromX) * (geometry.boxWidth / 2 + 3);
  const dy = Math.sign(toY - fromY) * (BOX_HEIGHT / 2 + 3);
  const start: Point = [fromX + dx, fromY + dy];
  return (
    <g data-kind={kind}>
      <Arrow points={[start, [toX - dx, toY - dy]]} />
      {kind !== 'replaces' && (kind === 'crosses' || dx === 0) && (
        <text x={(fromX + toX) / 2 + 16} y={(fromY + toY) / 2 + (toY > fromY ? -14 : 14)}>
          because
        </text>
      )}
    </g>
  );
}

/** Hidden from screen readers: the cut's sentence stands below it. */
function Drawing({ cut }: { readonly cut: Cut }) {
  const geometry = geometryOf(cut);
  const { width, height, line, boxWidth } = geometry;
  return (
    <svg
      className={styles['cut']}
      viewBox={`0 0 ${width} ${height}`}

      style={{ width: `calc(${width / 22} * var(--cut-text, 1.05rem))` }}
      aria-hidden
    >
      <polygon points={`0,0 ${line} 0,${height}`} />
      <polyline points={line} />
      {cut.keys.map((key, row) => (
        <text key={key} x={16} y={(row + 0.5) * ROW_HEIGHT}>
          {key}
        </text>
      ))}
      {cut.arrows.map((arrow) => (
        <Dependency key={`${arrow.from.id} ${arrow.to.id}`} arrow={arrow} geometry={geometry} />
      ))}
      {cut.versions.map((version) => (
        <g
          key={version.id}
          data-read={version.isRead}
          data-missed={
            cut.arrows.some(({ from, kind }) => kind === 'crosses' && from === version) || undefined
          }
          transform={`translate(${geometry.centreOf(version).join(' ')})`}
        >
          <rect
            x={-boxWidth / 2}
            y={-BOX_HEIGHT / 2}
            width={boxWidth}
            height={BOX_HEIGHT}
            rx={10}
          />
          <text>{version.value}</text>
        </g>
      ))}
    </svg>
  );
}

export function CutPicture({ cut }: { readonly cut: Cut }) {
  return (
    <figure
      className={styles['figure']}
      data-anchor="store"
      data-broken={!cut.isCausal || undefined}
    >
      <Drawing cut={cut} />
      <figcaption>
        <b>{cut.isCausal ? 'A causal cut.' : 'No causal cut.'}</b> {cut.sentence}
      </figcaption>
    </figure>
  );
}
