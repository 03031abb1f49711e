/**
 * Draws a comparison on the lanes: the causal past of B, the causal future of A, and the chain between
 * them.
 */
import type { Moment } from '@stormglass/contract';
import { markOf, type Pair, stationsOf } from '../scene.ts';
import { delayText } from '../step-sentence.ts';
import { type Drawing, MarkAt } from './Marks.tsx';
import { bend } from './viewport.ts';
import styles from './Lanes.module.css';

type ComparisonProps = Drawing & { readonly pair: Pair };

const REACH = 11;

export function Shades({ scene, layout, view, pair }: ComparisonProps) {
  const bars = layout.bars.filter(({ from, to }) => view.shows(from, to));
  const loose = scene.timeline.steps
    .slice(view.first, view.first + view.shown)
    .flat()
    .filter((moment) => layout.barOf(moment) === undefined);
  const shade = (cone: ReadonlySet<Moment>) => {
    const ofCalls = bars.flatMap((bar) => {
      const { moments } = bar.call;
      // A call's events are totally ordered, so a cone contains a prefix, a suffix, or none of them.
      if (!cone.has(moments[0]) && !cone.has(moments.at(-1) ?? moments[0])) return [];
      const first = moments.find((moment) => cone.has(moment));
      const last = moments.findLast((moment) => cone.has(moment));
      if (first === undefined || last === undefined) return [];
      const edges = view.edgesOf(bar);
      const x = first === moments[0] ? edges.left : view.xOf(first.step) - REACH;
      const right = last === bar.call.end ? edges.right : view.xOf(last.step) + REACH;
      const y = bar.y - bar.height / 2 - 2;
      // The cache's lane also has the marks of calls that run beside this one.
      const isAlone = !bars.some(
        (other) =>
          other.bottom === bar.bottom &&
          other.y !== bar.y &&
          other.from <= bar.to &&
          other.to >= bar.from,
      );
      return {
        x,
        y,
        width: Math.max(0, right - x),
        height: isAlone ? bar.bottom - y - 1 : bar.height + 4,
      };
    });
    const others = loose
      .filter((moment) => cone.has(moment))
      .map((moment) => {
        const { top, height } = layout.laneOf(moment);
        return {
          x: view.xOf(moment.step) - REACH,
          y: top + 2,
          width: 2 * REACH,
          height: height - 4,
        };
      });
    const boxes = new Map([...ofCalls, ...others].map((box) => [`${box.x} ${box.y}`, box]));
    return [...boxes].map(([key, box]) => <rect key={key} {...box} rx={6} />);
  };
  return (
    <>
      <pattern
        id="step-hatch"
        width={6}
        height={6}
        patternUnits="userSpaceOnUse"
        patternTransform="rotate(45)"
      >
        <path d="M0 0V6" className={styles['line']} opacity={0.42} />
      </pattern>
      <g fill="url(#step-hatch)">{shade(pair.pastOfB)}</g>
      <g className={styles['future']}>{shade(pair.futureOfA)}</g>
    </>
  );
}

export function Proof({ layout, view, pair: { chain = [], stale, b } }: ComparisonProps) {
  const spotOf = (moment: Moment) => [view.xOf(moment.step), layout.laneOf(moment).y] as const;
  const path = chain.map((to, at) => {
    const from = chain[at - 1];
    return from !== undefined && view.shows(from.step, to.step)
      ? bend(...spotOf(from), ...spotOf(to))
      : '';
  });
  const [left, y] = spotOf(b);
  const arrival = stale?.arrival;
  return (
    <>
      <path d={path.join('')} className={styles['proof']} />
      {stationsOf(chain)
        .slice(1, -1)
        .filter(({ step, key }) => key !== undefined && view.shows(step))
        .map((moment) => (
          <g key={moment.index} transform={`translate(${spotOf(moment).join(' ')})`}>
            <circle r={11} className={styles['disc']} />
            <MarkAt kind={markOf(moment) ?? 'hit'} x={0} y={0} size={14} />
          </g>
        ))}
      {arrival !== undefined && (
        <g className={styles['late']}>
          <path d={`M${left + 14} ${y}H${view.xOf(arrival.step) - 12}`} />
          <text x={left + 16} y={y - 9}>
            {delayText(b, arrival)}
          </text>
        </g>
      )}
    </>
  );
}
