/** A dot that moves once along a wire or thread when it appears. */
import styles from './GraphPicture.module.css';

export function Traveller({ path }: { readonly path: string }) {
  return <circle r={5} className={styles['traveller']} style={{ offsetPath: `path('${path}')` }} />;
}
