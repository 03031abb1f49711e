/** The sliders of a step's times, and what a real server took for as many reads. */
import { type Dials, type TimingBlock } from '@stormglass/lessons';
import { measured } from 'virtual:measured-reads';
import { createStore, useStore } from 'zustand';
import { withBase } from '../../../base/address/base-path.ts';
import { isPacked } from '../page-parts.ts';
import styles from './Timing.module.css';

const PLACES = new Map([
  [0.1, 'on the same machine'],
  [1, 'in the same data centre'],
  [10, 'in another city'],
  [100, 'on another continent'],
]);
const READS = [2, 10, 20, 50, 100];

/** The sliders and the times stand in different columns of the page. */
const store = createStore<Dials & { readonly block?: TimingBlock }>(() => ({}));

export function useDials(block: TimingBlock): Dials {
  const moved = useStore(store);
  return moved.block === block ? moved : block;
}

interface DialProps {
  readonly title: string;
  readonly about: string;
  readonly stops: readonly number[];
  readonly value: number;
  readonly unit: string;
  readonly onChange: (value: number) => void;
}

function Dial({ title, about, stops, value, unit, onChange }: DialProps) {
  return (
    <div className={styles['dial']}>
      <p>
        <b>{title}</b>{' '}
        <strong>
          {value}
          {unit}
        </strong>
      </p>
      <p>{about}</p>
      <input
        type="range"
        aria-label={title}
        aria-valuetext={`${value}${unit}`}
        min={0}
        max={stops.length - 1}
        value={stops.indexOf(value)}
        onInput={({ currentTarget }) => onChange(stops[Number(currentTarget.value)] ?? value)}
        // After a drag, the arrow keys continue with the lesson.
        onPointerUp={({ currentTarget }) => currentTarget.blur()}
      />
      <p aria-hidden>
        {stops.map((stop) => (
          <small key={stop} data-chosen={stop === value || undefined}>
            {stop}
          </small>
        ))}
      </p>
    </div>
  );
}

const withOwn = (stops: Iterable<number>, own: number) =>
  [...new Set([...stops, own])].toSorted((a, b) => a - b);

export function TimingDials({ block }: { readonly block: TimingBlock }) {
  const { tripMs, reads } = useDials(block);
  const change = (dials: Dials) => store.setState({ block, tripMs, reads, ...dials });
  const place = PLACES.get(tripMs ?? 0);
  return (
    <div className={styles['dials']}>
      {tripMs !== undefined && (
        <Dial
          title="To the store and back"
          about={place === undefined ? 'The price of one trip' : `Typical of a store ${place}`}
          stops={withOwn(PLACES.keys(), block.tripMs ?? tripMs)}
          value={tripMs}
          unit=" ms"
          onChange={(value) => change({ tripMs: value })}
        />
      )}
      {reads !== undefined && (
        <Dial
          title="Reads in one run"
          about="One after the other"
          stops={withOwn(READS, block.reads ?? reads)}
          value={reads}
          unit=""
          onChange={(value) => change({ reads: value })}
        />
      )}
    </div>
  );
}

/** Nothing for a number of reads that the evaluation has not measured. */
export function Measured({ reads }: Pick<Dials, 'reads'>) {
  const at = measured?.reads.indexOf(reads ?? 0) ?? -1;
  if (measured === null || at === -1) return null;
  const bars = [
    { name: `Redis, ${measured.farMs.toFixed(2)} ms away`, ms: measured.far[at] ?? 0 },
    { name: `Redis, ${measured.nearMs.toFixed(2)} ms away`, ms: measured.near[at] ?? 0 },
    { name: 'Stormglass, warm cache', ms: measured.warm[at] ?? 0, isCached: true },
  ];
  const longest = Math.max(...bars.map(({ ms }) => ms));
  return (
    <section className={styles['measured']} aria-label="Measured">
      <div>
        <h2>Measured, with {reads} reads</h2>
        <p>
          One function on a real server with {measured.cores} cores. Medians.{' '}
          {!isPacked && (
            <a
              href={withBase('/manual/results/evaluation#reads-that-depend-on-each-other')}
              target="_blank"
              rel="noreferrer"
            >
              How it was measured
            </a>
          )}
        </p>
      </div>
      <dl>
        {bars.map(({ name, ms, isCached }) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>
              <i data-cached={isCached} style={{ width: `calc((100% - 5em) * ${ms / longest})` }} />{' '}
              <b>{ms} ms</b>
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
