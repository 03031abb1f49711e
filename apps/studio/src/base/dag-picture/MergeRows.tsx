/** The two rows of a merge block after two overlapping runs: what each run contributed, and what it saw. */
import { Shares } from '../clock-glyph/Shares.tsx';
import { RunBadge } from '../step-picture/Tags.tsx';
import type { MergedRuns } from './merged-runs.ts';
import styles from './MergeRows.module.css';

interface MergeRowsProps {
  readonly merged: MergedRuns;
  /** A panel has room for a counter's shares, and a card has not. */
  readonly place: 'card' | 'panel';
}

export function MergeRows({ merged: { lattice, runs }, place }: MergeRowsProps) {
  return (
    <ul className={styles['rows']} data-place={place} data-testid={`merge-rows-${place}`}>
      {runs.map(({ invocation, worker, offered, saw }, at) => {
        const shares = place === 'panel' ? saw.shares : undefined;
        return (
          <li key={invocation}>
            <RunBadge index={at} name={at === 0 ? 'A' : 'B'} />{' '}
            <p title={saw.preview}>
              {lattice === 'max' ? 'offered' : 'added'}{' '}
              {lattice === 'set' ? 'to it' : <b>{offered}</b>}
              {place === 'panel' && ` on ${worker}`}, and saw{' '}
              {shares === undefined && <b>{saw.preview}</b>}
            </p>{' '}
            {shares !== undefined && <Shares shares={shares} />}
            {place === 'card' && <small>{worker}</small>}
          </li>
        );
      })}
    </ul>
  );
}
