/** The runs a second of now, and the share of hits in the time shown. Each has a line over that time. */
import type { DagTraffic } from '@stormglass/contract';
import type { ReactNode } from 'react';
import { FigureLink } from './FigureLink.tsx';
import { isSampled, rateText, readsOf, runsOf, shareText, spanText } from './figures.ts';
import {
  gapsOf,
  hitShareOf,
  type Lines,
  linesOf,
  runsPerSecondOf,
  runsScaleOf,
  xOf,
} from './series-lines.ts';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { useWorkerEnds, workerEndText } from '../../base/backend/worker-ends.ts';
import styles from './Live.module.css';

const RUNS = 'runs a second';

interface TrendProps {
  readonly name: string;
  readonly figure: ReactNode;
  /** Says the scale. */
  readonly title: string;
  readonly series: DagTraffic['series'];
  /** By their names. The first one is the figure's, and the others get a legend. */
  readonly lines: Readonly<Record<string, Lines | false>>;
}

function Trend({ name, figure, title, series, lines }: TrendProps) {
  const drawn = Object.entries(lines).flatMap(([part, paths]) => (paths ? { part, ...paths } : []));
  const gaps = gapsOf(series);
  const now = nowOf(useBackend());
  const ends = useWorkerEnds().flatMap((end) => {
    const second = series.findLastIndex(({ at }) => Date.parse(at) <= Date.parse(end.at));
    const isShown =
      second >= 0 && Date.parse(end.at) - Date.parse(series[second]?.at ?? '') < 2_000;
    return isShown ? { ...end, x: xOf(series, second) } : [];
  });
  return (
    <div className={styles['trend']}>
      <p>
        <b>{figure}</b> {name}
      </p>
      <figure
        title={gaps.length > 0 ? `${title}. In the shaded seconds, runs may be missing.` : title}
      >
        <svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden>
          {gaps.map(({ from, to }) => (
            <rect key={from} x={from} width={to - from} height={1} />
          ))}
          {ends.map((end) => (
            <line key={`${end.id} ${end.at}`} x1={end.x} x2={end.x} y2={1} data-testid="worker-end">
              <title>{workerEndText(end, now)}</title>
            </line>
          ))}
          {drawn.map(({ part, settled, provisional, area }, at) => (
            <g key={part} data-part={part}>
              {at === 0 && <path d={area} data-area />}
              <path d={settled} />
              <path d={provisional} data-provisional />
            </g>
          ))}
        </svg>
        <figcaption>
          {name === RUNS && ends.length > 0 && (
            <span data-part="failed">{ends.at(-1)?.id} ended</span>
          )}
          {drawn.slice(1).map(({ part }) => (
            <span key={part} data-part={part}>
              {part}
            </span>
          ))}
        </figcaption>
      </figure>
    </div>
  );
}

export function Trends({ traffic }: { readonly traffic: DagTraffic }) {
  const { series, seconds } = traffic;
  const [runsPerSecond, reads] = [runsPerSecondOf(traffic), readsOf(traffic.nodes)];
  const scale = runsScaleOf(series);
  const span = `over the last ${spanText(seconds)}`;
  const linesOfCount = (name: 'failed' | 'refused') =>
    series.some((second) => (second[name] ?? 0) > 0) &&
    linesOf(series, ({ [name]: count = 0 }) => (count > 0 ? count / scale : undefined));
  const hits = `${isSampled(traffic) ? '≈' : ''}${shareText(reads.hits, reads.all)}`;
  return (
    <section className={styles['trends']} aria-label="Over time">
      <Trend
        name={RUNS}
        figure={<FigureLink figure={{ text: rateText(runsPerSecond), href: runsOf(traffic) }} />}
        title={`From 0 to ${rateText(scale)}, ${span}`}
        series={series}
        lines={{
          runs: linesOf(series, ({ runs }) => runs / scale),
          failed: linesOfCount('failed'),
          refused: linesOfCount('refused'),
        }}
      />
      <Trend
        name="cache hits"
        figure={reads.all > 0 ? hits : traffic.runs > 0 && traffic.judged === 0 ? '?' : '–'}
        title={`From 0 to 100 %, ${span}`}
        series={series}
        lines={{ hits: linesOf(series, hitShareOf) }}
      />
    </section>
  );
}
