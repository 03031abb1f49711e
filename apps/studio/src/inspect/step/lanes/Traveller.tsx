/** A dot that moves once along a thread when it appears. */
import styles from './Lanes.module.css';

export function Traveller({ path }: { readonly path: string }) {
  return <circle r={5} className={styles['traveller']} style={{ offsetPath: `path('${path}')` }} />;
}
