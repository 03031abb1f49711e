/** The caches and the store after two runs have merged into one key: what each saw, and the join of both. */
import { processName } from '@stormglass/core';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { keyAddress, workerAddress } from '../address/addresses.ts';
import { RunBadge } from '../step-picture/Tags.tsx';
import type { MergedCopy, MergedRuns, MergingRun } from './merged-runs.ts';
import { CacheCard, type ShownCopy, StoreTile } from '../caches-and-store/Cards.tsx';
import { Floors } from '../caches-and-store/Floors.tsx';
import styles from './Picture.module.css';

const WORDS: Readonly<Partial<Record<MergedRuns['lattice'], { kind: string; join: string }>>> = {
  counter: { kind: 'a counter: the sum of its writers’ shares', join: 'the newest of each share' },
  set: { kind: 'a set', join: 'all items' },
  max: { kind: 'a maximum', join: 'the larger number' },
};

const rowOf = (
  { shares, preview = 'nothing' }: MergedCopy,
  label: ReactNode,
  isLead = false,
): ShownCopy => ({
  label: <span className={styles['wrapping']}>{label}</span>,
  value: preview,
  version: shares && { version: {}, shares },
  isLead,
});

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
  const rowOfRun = (run: MergingRun, words: string) =>
    rowOf(
      run.saw,
      <>
        {badgeOf(run)} {words}
      </>,
      true,
    );
  return (
    <Floors
      className={styles['merged']}
      size="card"
      caches={workers.map(([worker, own]) => (
        <CacheCard
          key={worker}
          worker={worker}
          title={<Link href={workerAddress(worker)}>Cache of {worker}</Link>}
          rows={[
            ...own.map((run) => rowOfRun(run, 'saw')),
            ...(caughtUp.includes(worker) ? [rowOf(joined, 'Then')] : []),
          ]}
        />
      ))}
      cachesNote=""
      store={
        <StoreTile
          name={key}
          label={
            <>
              <Link href={keyAddress(key)}>
                <code>{key}</code>
              </Link>{' '}
              {WORDS[lattice]?.kind}
            </>
          }
          value=""
          rows={[
            rowOf(before, 'Before'),
            ...runs.map((run) => rowOfRun(run, contributionText(lattice, run))),
            rowOf(
              joined,
              <>
                <b>A and B, joined:</b> {WORDS[lattice]?.join}
              </>,
            ),
          ]}
        />
      }
    />
  );
}
