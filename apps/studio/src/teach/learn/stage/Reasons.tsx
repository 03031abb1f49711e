/** Why the selected read gave its value, or why two levels first differ. */
import { levelWords } from '../../../base/text/levels.ts';
import { isDifferent, reasonOf } from './rows.ts';
import type { Scene } from './use-scene.ts';
import styles from './Stage.module.css';

export function Reasons({ scene: { rows, event, stories } }: { readonly scene: Scene }) {
  const difference = rows.find(isDifferent);
  const row = difference !== undefined && event === rows.length ? difference : rows[event - 1];
  if (row === undefined) return null;
  const isCompared = stories.length > 1;
  const { text, value, event: shown } = row.head;
  return (
    <div className={styles['reasons']} aria-live="polite">
      <p>
        {row === difference
          ? `First difference: ${text}`
          : `${text}${value && !isDifferent(row) ? `: ${value}` : ''}`}
        . {shown?.caption}{' '}
        {isCompared && difference === undefined && 'The two levels do not differ.'}
      </p>
      {stories.map(({ level }, side) => {
        const reason = reasonOf(row.cells[side]);
        return (
          reason && (
            <p key={level} data-reason>
              <b>{isCompared ? `Why, at ${levelWords(level)}?` : 'Why?'}</b> {reason}
            </p>
          )
        );
      })}
    </div>
  );
}
