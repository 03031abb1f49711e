/** The hint on a canvas that has only its start. */
import { useInteraction } from './interaction-store.ts';
import styles from './EmptyCanvas.module.css';

export function EmptyCanvas() {
  if (useInteraction(({ interaction }) => interaction.kind !== 'idle')) return null;
  return (
    <div className={styles['empty']}>
      <p className={styles['title']}>What comes first?</p>
      <p className={styles['text']}>
        Click the plus, or a block in the library. <strong>Get a key</strong>,{' '}
        <strong>Add to a number</strong> and <strong>Put a key</strong> make a counter without code.{' '}
        <strong>New function</strong> makes your own.
      </p>
    </div>
  );
}
