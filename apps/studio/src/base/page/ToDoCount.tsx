/** The number of runs that somebody has to settle, beside the link *Runs*. */
import { listRunGroups } from '@stormglass/client';
import { useBackend } from '../backend/backend.ts';
import { useRequest } from '../backend/queries.ts';
import styles from './Page.module.css';

const INTERVAL_MS = 15_000;

export function ToDoCount() {
  const backend = useBackend();
  const { value } = useRequest(
    ['to do'],
    () => listRunGroups(backend, { limit: 1, needsPerson: true, with: 'concerns' }),
    INTERVAL_MS,
  );
  const count = value === undefined ? 0 : value.suspended + value.failed + (value.concerns ?? 0);
  // Drawn by the style sheet, so that the link keeps its name.
  return (
    count > 0 && (
      <span aria-hidden className={styles['count']} data-count={count > 999 ? '999+' : count} />
    )
  );
}
