/** The placeholder of a tab when no run is shown, or the shown run does not include the node. */
import { useRun } from '../../base/backend/run-store.ts';
import styles from './Inspector.module.css';

export function NoRunYet({ what }: { readonly what: string }) {
  const hasRun = useRun((run) => run.invocation !== undefined);
  return (
    <p className={styles['empty']}>
      {hasRun
        ? `The shown run knows nothing of this node. Run it to see its ${what}.`
        : `Run this DAG to see the node's ${what} here.`}
    </p>
  );
}
