/** Runs of a story on one axis of time, each over its caches and the store. */
import {
  type PlayedStory,
  PRICES,
  type TimedPart,
  type TimedRun,
  timeRun,
  timeText,
  type TimingBlock,
  type TimingRow,
} from '@stormglass/lessons';
import type { CSSProperties } from 'react';
import { Mark } from '../../../base/ui/Mark.tsx';
import { countText } from '../../../base/text/format-amount.ts';
import type { Script } from './script.ts';
import { Measured, useDials } from './TimingDials.tsx';
import styles from './Timing.module.css';

const WORDS = {
  'no-cache': ['No cache', 'Every read is a trip, and so is a result', 'without caches'],
  cold: ['Cold caches', 'The first run fetches each key once', 'with cold ones'],
  warm: ['Warm caches', 'The next run finds its keys beside it', 'with warm ones'],
} as const;

const TICKS_MAX = 6;
/** With more trips in a row, their marks would cover each other. */
const MARKS_MAX = 40;

const percent = (share: number): string => `${100 * share}%`;

interface RowProps {
  readonly kind: TimingRow['kind'];
  /** Absent while it would answer the step's question. The row's description would too. */
  readonly timed: TimedRun | undefined;
  readonly longestMs: number;
}

function Parts({
  timed: { parts, totalMs, hits },
  longestMs,
}: RowProps & { readonly timed: TimedRun }) {
  const span = (startMs: number, ms: number): CSSProperties => ({
    left: percent(startMs / longestMs),
    width: percent(ms / longestMs),
  });
  const isTrip = ({ kind }: TimedPart) => kind === 'get' || kind === 'put';
  const trips = parts.filter(isTrip);
  const middleOf = ({ startMs, ms }: TimedPart) => percent((startMs + ms / 2) / longestMs);
  const pathOf = (some: readonly TimedPart[]) =>
    some.map(({ startMs, ms }) => `M${startMs} 0l${ms / 2} 1l${ms / 2} -1`).join('');
  const nodes = [...new Set(parts.flatMap(({ node }) => node ?? []))];
  const share = totalMs / longestMs;
  return (
    <div className={styles['parts']} aria-hidden>
      <svg viewBox={`0 0 ${longestMs} 1`} preserveAspectRatio="none">
        <path d={pathOf(trips.filter(({ node }) => node !== undefined))} />
        <path d={pathOf(trips.filter(({ node }) => node === undefined))} data-result />
      </svg>
      {nodes.map((node) => {
        const own = parts.filter((part) => part.node === node);
        const ms = own.reduce((sum, part) => sum + part.ms, 0);
        return (
          <div key={node} data-part="call" style={span(own[0]?.startMs ?? 0, ms)}>
            <i style={{ width: percent(PRICES.work / ms) }} />
            <span>
              <code>{node}</code>
            </span>
          </div>
        );
      })}
      {parts.map((part, at) => {
        if (part.kind === 'hop' || part.kind === 'hits')
          return <div key={at} data-part={part.kind} style={span(part.startMs, part.ms)} />;
        return (
          isTrip(part) &&
          part.ms / longestMs > 1 / MARKS_MAX && (
            <div key={at} data-part="turn" data-deep style={{ left: middleOf(part) }}>
              <Mark kind={part.kind === 'put' ? 'write' : 'miss'} size={14} />
            </div>
          )
        );
      })}
      {share < 0.7 && (
        <p data-part="saved" style={span(totalMs, longestMs - totalMs)}>
          <span>{timeText(longestMs - totalMs)} sooner</span>
        </p>
      )}
      {hits > 0 && share < 0.85 && (
        <b data-part="count" style={{ left: percent(share) }}>
          {countText(hits, 'hit')}
        </b>
      )}
    </div>
  );
}

function Row({ kind, timed, longestMs }: RowProps) {
  const [title, about] = WORDS[kind];
  return (
    <section className={styles['row']} aria-label={title}>
      <header>
        <h2>{title}</h2> <span>{timed && about}</span>{' '}
        <span>
          {timed === undefined
            ? '? trips'
            : timed.trips === 0
              ? 'no trips'
              : countText(timed.trips, 'trip')}
        </span>{' '}
        {timed && timed.hits > 0 && (
          <span className="visually-hidden">{countText(timed.hits, 'hit')}</span>
        )}{' '}
        <strong>{timed === undefined ? '?' : timeText(timed.totalMs)}</strong>
      </header>
      <div>
        <p>
          <span>Functions</span>
        </p>
        <p data-floor={kind === 'no-cache' ? undefined : 'caches'}>
          <span>{kind !== 'no-cache' && 'Caches'}</span>
        </p>
        <p data-floor="store" data-deep>
          <span>Store</span>
        </p>
        {timed && <Parts {...{ kind, timed, longestMs }} />}
      </div>
    </section>
  );
}

function ticksOf(longestMs: number): number[] {
  const decade = 10 ** Math.floor(Math.log10(longestMs / TICKS_MAX));
  const tick =
    [1, 2, 5, 10].map((factor) => factor * decade).find((one) => longestMs / one < TICKS_MAX) ??
    longestMs;
  return Array.from({ length: Math.floor(longestMs / tick - 0.2) + 1 }, (_, at) => at * tick);
}

export interface TimingProps {
  readonly block: TimingBlock;
  readonly script: Script;
  readonly story: PlayedStory;
}

export function Timing({ block, script: { maskIndex }, story }: TimingProps) {
  const dials = useDials(block);
  // The price without a cache follows from the lines alone, so it answers nothing.
  const isHidden = ({ kind, run }: TimingRow) =>
    maskIndex !== undefined &&
    kind !== 'no-cache' &&
    story.events.some(
      (event) => event.kind !== 'stage' && event.run === run && event.lineIndex >= maskIndex,
    );
  const rows = block.rows.map((row) => ({
    ...row,
    timed: isHidden(row) ? undefined : timeRun(story, row, dials),
  }));
  const longestMs = Math.max(PRICES.work, ...rows.map(({ timed }) => timed?.totalMs ?? 0));
  const [first, last] = [rows[0], rows.length > 1 ? rows.at(-1) : undefined];
  const wordsOf = (kind: TimingRow['kind']) => WORDS[kind][2];
  return (
    <div className={styles['timing']} data-testid="timing">
      <header>
        <p role="status">
          {first?.timed &&
            `${last?.timed ? 'The same' : 'The'} run takes ${timeText(first.timed.totalMs)} ${wordsOf(first.kind).replace('ones', 'caches')}`}
          {first?.timed && last?.timed ? (
            <>
              , and{' '}
              <b>
                {timeText(last.timed.totalMs)} {wordsOf(last.kind)}.
              </b>
            </>
          ) : (
            first?.timed && '.'
          )}
        </p>{' '}
        <small>Modelled times</small>
      </header>
      {rows.map((row) => (
        <Row key={row.lineNumber} {...row} longestMs={longestMs} />
      ))}
      <p className={styles['axis']} aria-hidden>
        {ticksOf(longestMs).map((ms) => (
          <span key={ms} style={{ left: percent(ms / longestMs) }}>
            {ms === 0 ? 0 : timeText(ms)}
          </span>
        ))}
      </p>
      <ul className={styles['prices']} aria-label="The prices of the model">
        <li>
          <Mark kind="miss" size={13} /> a trip: <b>{dials.tripMs ?? PRICES.trip} ms</b>
        </li>
        <li>
          <Mark kind="hit" size={13} /> a hit: <b>{PRICES.hit} ms</b>
        </li>
        <li>
          <i data-part="work" /> a function’s own work: <b>{PRICES.work} ms</b>
        </li>
        <li>
          <i /> worker to worker: <b>{PRICES.hop} ms</b>
        </li>
        <li>Hits and misses are simulated.</li>
      </ul>
    </div>
  );
}

export const MeasuredBeside = ({ block }: Pick<TimingProps, 'block'>) => (
  <Measured reads={useDials(block).reads} />
);
