/** The headline for two overlapping runs that have both merged into one key. */
import type { MergedRuns } from '../../base/dag-picture/merged-runs.ts';
import { StateMark } from '../../base/run/marks/StateMark.tsx';
import { mergeExplanationOf } from '../two-runs-text.ts';
import styles from './RunHeadline.module.css';

export function MergedHeadline({ merged }: { readonly merged: MergedRuns }) {
  const { key, lattice, before, joined } = merged;
  const isNumber = lattice === 'counter' || lattice === 'max';
  const [from, to] = [before.preview ?? 'nothing', joined.preview];
  return (
    <>
      <span className={styles['sentence']} data-long={key.length > 16}>
        <StateMark status="succeeded" size={16} />
        <strong>
          Both runs {lattice === 'counter' ? 'counted' : 'merged'}: <code>{key}</code>{' '}
          {!isNumber ? (
            <span>has the items of both</span>
          ) : from === to ? (
            <>
              <span>stays</span> {to}
            </>
          ) : (
            <>
              <span>went from</span> {from} <span>to</span> {to}
            </>
          )}
          .
        </strong>
      </span>{' '}
      <span>{mergeExplanationOf(merged)}</span>
    </>
  );
}
