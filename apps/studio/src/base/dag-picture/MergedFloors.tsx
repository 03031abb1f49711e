/** The caches and the store after two runs have merged into one key: what each saw, and the join of both. */
import { processName } from '@stormglass/core';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { keyAddress, workerAddress } from '../address/addresses.ts';
import { Shares } from '../clock-glyph/Shares.tsx';
import { RunBadge } from '../step-picture/Tags.tsx';
import type { MergedCopy, MergedRuns, MergingRun } from './merged-runs.ts';
import picture from './Picture.module.css';
import styles from './MergedFloors.module.css';

const WORDS: Readonly<Partial<Record<MergedRuns['lattice'], { kind: string; join: string }>>> = {
  counter: { kind: 'a counter: the sum of its writers’ shares', join: 'the newest of each share' },
  set: { kind: 'a set', join: 'all items' },
  max: { kind: 'a maximum', join: 'the larger number' },
};

interface RowProps {
  readonly copy: MergedCopy;
  readonly kind: 'before' | 'run' | 'join';
  readonly children: ReactNode;
}

const Row = ({ copy: { shares, preview }, kind, children }: RowProps) => (
  <div className={styles['row']} data-kind={kind} data-testid={`merged-${kind}`}>
    <p>{children}</p>{' '}
    {shares === undefined ? (
      <code className={styles['value']} title={preview}>
        {preview ?? 'nothing'}
      </code>
    ) : (
      <Shares shares={shares} />
    )}
  </div>
);

function contributionText(
  lattice: MergedRuns['lattice'],
  { offered, writer, saw }: MergingRun,
): string {
  if (saw.shares !== undefined) return `added ${offered} to the share of ${processName(writer)}`;
  if (lattice === 'set') return 'added to it, and saw';
  return `${lattice === 'max' ? 'offered' : 'added'} ${offered}, and saw`;
}

export function MergedFloors({ merged }: { readonly merged: MergedRuns }) {
  const { key, lattice, runs, before, joined, caughtUp } = merged;
  const badgeOf = (run: MergingRun) => (
    <RunBadge index={runs.indexOf(run)} name={run === runs[0] ? 'A' : 'B'} />
  );
  const workers = [...Map.groupBy(runs, ({ worker }) => worker)].toSorted(([a], [b]) =>
    a.localeCompare(b, 'en', { numeric: true }),
  );
  return (
    <>
      <div className={`${picture['caches']} ${styles['floor']}`} role="group" aria-label="Caches">
        <p className={picture['floor']}>
          <b>Caches</b> <span>One on each worker</span>
        </p>
        <ul>
          {workers.map(([worker, own]) => (
            <li key={worker} className={styles['cache']} data-testid={`cache-${worker}`}>
              <b>
                <Link href={workerAddress(worker)}>Cache of {worker}</Link>
              </b>
              {own.map((run) => (
                <Row key={run.invocation} kind="run" copy={run.saw}>
                  {badgeOf(run)} saw
                </Row>
              ))}
              {caughtUp.includes(worker) && (
                <Row kind="join" copy={joined}>
                  Then
                </Row>
              )}
            </li>
          ))}
        </ul>
      </div>
      <div
        className={`${picture['store']} ${styles['floor']}`}
        role="group"
        aria-label="Store"
        data-deep
      >
        <p className={picture['floor']}>
          <b>Store</b> <span>Keeps every key</span>
        </p>
        <div
          className={styles['stored']}
          role="group"
          aria-label={`The join in ${key}`}
          tabIndex={0}
          data-testid={`stored-${key}`}
        >
          <p>
            <Link href={keyAddress(key)}>
              <code>{key}</code>
            </Link>{' '}
            {WORDS[lattice]?.kind}
          </p>
          <Row kind="before" copy={before}>
            Before
          </Row>
          {runs.map((run) => (
            <Row key={run.invocation} kind="run" copy={run.saw}>
              {badgeOf(run)} {contributionText(lattice, run)}
            </Row>
          ))}
          <Row kind="join" copy={joined}>
            <b>A and B, joined:</b> {WORDS[lattice]?.join}
          </Row>
        </div>
      </div>
    </>
  );
}
