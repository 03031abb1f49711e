/** Stands for an input of which a run has kept only the beginning. */
import { PREVIEW_LENGTH_MAX } from '@stormglass/contract';
import styles from './Workbench.module.css';

export function Truncated({ beginning }: { readonly beginning: string }) {
  return (
    <div className={styles['truncated']}>
      <details>
        <summary>
          <strong>Truncated.</strong> The run kept only the beginning of this value.
        </summary>
        <pre>{beginning.slice(0, PREVIEW_LENGTH_MAX)}…</pre>
      </details>
    </div>
  );
}
