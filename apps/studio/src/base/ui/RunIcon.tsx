/** The icon of a button that starts a run. It turns while the button waits for the server. */
import { LoaderCircle, Play } from 'lucide-react';
import styles from './RunIcon.module.css';

export const RunIcon = ({ isPending }: { readonly isPending: boolean }) =>
  isPending ? (
    <LoaderCircle size={14} className={styles['pending']} aria-hidden />
  ) : (
    <Play size={14} aria-hidden />
  );
