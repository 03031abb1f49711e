/** The share of hits and the runs of each second. */
import type { DagTraffic } from '@stormglass/contract';
import type { ReactNode } from 'react';
import { FigureLink } from './FigureLink.tsx';
import { isRecentUnknown, isSampled, rateText, runsOf, shareText, spanText } from './figures.ts';
import { gapsOf, hitShareOf, type Lines, linesOf, recentOf, runsScaleOf } from './series-lines.ts';
import styles from './Live.module.css';

function Line({ lines, part }: { readonly lines: Lines; readonly part: string }) {
  return (
    <g data-part={part}>
      <path d={lines.settled} />
      <path d={lines.provisional} data-provisional />
    </g>
  );
}

interface ChartProps {
  readonly title: string;
  readonly figure: ReactNode;
  /** The label at the top of the scale, which begins at 0. */
  readonly top: string;
  readonly series: DagTraffic['series'];
  readonly children: ReactNode;
}

function Chart({ title, figure, top, series, children }: ChartProps) {
  return (
    <div className={styles['plot']}>
      <header>
        <h2>{title}</h2>
        <strong>{figure}</strong>
      </header>
      <div className={styles['chart']} aria-hidden>
        <p>
          <span>{top}</span>
          <span>0</span>
        </p>
        <svg viewBox="0 0 1 1" preserveAspectRatio="none">
          {gapsOf(series).map(({ from, to }) => (
            <rect key={from} x={from} width={to - from} height={1} />
          ))}
          {children}
        </svg>
      </div>
    </div>
  );
}

export function SeriesCharts({ traffic }: { readonly traffic: DagTraffic }) {
  const { series, seconds, failed } = traffic;
  const { runsPerSecond, reads } = recentOf(traffic);
  const scale = runsScaleOf(series);
  const hits = `${isSampled(traffic) ? 'about ' : ''}${shareText(reads.hits, reads.all)}`;
  const noHits = isRecentUnknown(traffic) ? 'unknown' : 'no reads now';
  const failures = linesOf(series, (second) =>
    second.failed > 0 ? second.failed / scale : undefined,
  );
  return (
    <section
      className={`${styles['panel']} ${styles['charts']}`}
      aria-label="Over time"
      data-region
    >
      <Chart
        title="Cache hits"
        figure={reads.all === 0 ? <small>{noHits}</small> : hits}
        top="100 %"
        series={series}
      >
        <Line lines={linesOf(series, hitShareOf)} part="hits" />
      </Chart>
      <Chart
        title="Runs a second"
        figure={<FigureLink figure={{ text: rateText(runsPerSecond), href: runsOf(traffic) }} />}
        top={rateText(scale)}
        series={series}
      >
        <Line lines={linesOf(series, ({ runs }) => runs / scale)} part="runs" />
        <Line lines={failures} part="failed" />
      </Chart>
      <p className={styles['axis']}>
        <span>{seconds === 60 ? `1 ${spanText(seconds)}` : spanText(seconds)} ago</span>
        {failed > 0 && <span data-part="failed">failed</span>}
        {gapsOf(series).length > 0 && <span data-part="gap">runs missing</span>}
        <span data-part="provisional">provisional</span>
        <span>now</span>
      </p>
    </section>
  );
}
