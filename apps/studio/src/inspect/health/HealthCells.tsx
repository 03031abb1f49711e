/** The parts of a row that show its health: the bars of its runs, and its marks. */
import type { Query } from '@stormglass/client';
import type { TrafficRow } from '@stormglass/contract';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { runsAddress } from '../../base/address/addresses.ts';
import { countText } from '../../base/text/format-amount.ts';
import { HEALTH_SPAN } from '../../base/text/time-text.ts';
import { callsOf, isUnread, marksOf, openFailuresOf, unmarkedText } from './health.ts';
import styles from './Health.module.css';

const [BARS, STEP, BAR, HEIGHT] = [30, 6, 4, 26];

const barsPath = (heights: readonly number[]): string =>
  heights
    .map((height, at) =>
      height === 0 ? '' : `M${at * STEP} ${HEIGHT}v${-height}h${BAR}V${HEIGHT}z`,
    )
    .join('');

/** One bar for each minute, with the failed part in the colour of conflicts until all is settled. */
export function RunBars({ row }: { readonly row: TrafficRow | undefined }) {
  if (row === undefined) return null;
  const all = Array.from(
    { length: BARS },
    (_, at) => row.series[at]?.calls ?? row.series[at]?.runs ?? 0,
  );
  const most = Math.max(...all);
  const heightOf = (count: number) =>
    count === 0 ? 0 : Math.max(3, Math.round((HEIGHT * count) / most));
  const label = `${countText(callsOf(row), row.calls === undefined ? 'run' : 'call')} in the ${HEALTH_SPAN}`;
  return (
    <svg
      className={styles['bars']}
      viewBox={`0 0 ${BARS * STEP} ${HEIGHT}`}
      preserveAspectRatio="none"
      role="img"
      aria-label={label}
    >
      <title>{label}</title>
      <path d={barsPath(all.map((count) => heightOf(count) || 1))} />
      <path
        data-failed={openFailuresOf(row) > 0 ? 'open' : 'settled'}
        d={barsPath(row.series.map(({ errors, failed }) => heightOf(errors ?? failed)))}
      />
    </svg>
  );
}

const CHECKED =
  'Traced runs are marked for lost updates, write skew, unaccounted requests, stale reads and siblings. ' +
  'Their results are not checked.';

interface MarksProps {
  readonly row: TrafficRow | undefined;
  /** The filters that find the row's runs. */
  readonly runs: Query;
  /** The DAGs whose calls a function's row counts. */
  readonly dags?: readonly TrafficRow[] | undefined;
  /** Stands in place of the words for a row without marks. */
  readonly children?: ReactNode;
}

export function Marks({ row, runs, dags = [], children }: MarksProps) {
  if (row === undefined) return null;
  const marks = marksOf(row);
  if (marks.length === 0) {
    const idle = dags.some(isUnread) ? 'checking…' : 'idle';
    const words = callsOf(row) === 0 ? idle : unmarkedText(row);
    return (
      <span className={styles['quiet']} title={callsOf(row) === 0 ? undefined : CHECKED}>
        {children ?? words}
      </span>
    );
  }
  return (
    <span className={styles['marks']}>
      {marks.map(({ text, tone, filter }) =>
        filter === undefined ? (
          <span key={text} data-tone={tone}>
            {text}
          </span>
        ) : (
          <Link key={text} href={runsAddress({ ...runs, ...filter })} data-tone={tone}>
            {text}
          </Link>
        ),
      )}
    </span>
  );
}

export function DraftBadge() {
  return (
    <span
      className={styles['draft']}
      data-tone="warning"
      title="This browser has unpublished changes"
    >
      Draft
    </span>
  );
}
