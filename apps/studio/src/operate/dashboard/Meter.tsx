/** A share as a bar, followed by the words that say the same. */
import styles from './Dashboard.module.css';

export function Meter({ share, children }: { readonly share: number; readonly children: string }) {
  return (
    <span className={styles['meter']}>
      <span aria-hidden className={styles['bar']}>
        <span style={{ width: `${Math.min(1, Math.max(0, share)) * 100}%` }} />
      </span>
      {children}
    </span>
  );
}
