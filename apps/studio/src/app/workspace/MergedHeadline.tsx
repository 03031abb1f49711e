/** The headline after *Run two at once*, if both runs have merged into one key. */
import type { MergedRuns } from '../../base/picture/merged-runs.ts';
import { StateMark } from '../../base/run/marks/StateMark.tsx';
import styles from './RunHeadline.module.css';

function explanationOf({ lattice, runs, isConcurrent }: MergedRuns): string {
  if (runs.some(({ hasRestarted }) => hasRestarted))
    return 'One of the runs started again, and then saw the other’s contribution.';
  if (!isConcurrent) return 'One of the runs already saw the other’s contribution.';
  const [a, b] = runs.map(({ saw }) => saw.preview);
  const saw =
    lattice === 'set'
      ? 'Each run read the set before the other’s merge had arrived'
      : `${a === b ? `Each run saw ${a}` : `A saw ${a} and B ${b}`}, without the other’s ${lattice === 'counter' ? 'addition' : 'number'}`;
  return `${saw}. Neither started again.`;
}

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
      <span>{explanationOf(merged)}</span>
    </>
  );
}
