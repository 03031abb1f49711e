/**
 * A short-lived note at the foot of the canvas that names the last action.
 */
import { useInteraction } from '../interaction-store.ts';
import styles from './CanvasNote.module.css';

export function CanvasNote() {
  const note = useInteraction((state) => state.note);
  if (note === undefined) return null;
  // Hidden from screen readers, which get the same text from the canvas's live region.
  return (
    <p key={note} aria-hidden className={styles['note']} data-canvas-note data-testid="canvas-note">
      {note}
    </p>
  );
}
