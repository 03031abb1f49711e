/** The presenter's keys. Each is a button too, for a screen without a keyboard. */
import { useInLecture } from './in-lecture.ts';
import styles from './Notes.module.css';

const KEYS = [
  ['ArrowRight', '→', 'Next step, or reveal. With Shift: one event'],
  ['ArrowLeft', '←', 'Back'],
  ['q', 'Q', 'Open or close the question'],
  ['r', 'R', 'Reveal'],
  ['t', 'T', 'Talk to your neighbour'],
  ['h', 'H', 'Count hands'],
  ['6', '1–7', 'Play this at that level'],
  ['l', 'L', 'Draw the causal cut'],
  ['y', 'Y', 'Session and read rule'],
  ['w', 'W', 'Wall of solutions'],
  ['i', 'I', 'Invitation'],
  ['b', 'B', 'Blank'],
  ['n', 'N', 'Notes in a second window'],
  ['Escape', 'Esc', 'Leave'],
] as const;

export function KeyList({ onPress }: { readonly onPress: (key: string) => void }) {
  const keys = useInLecture() ? [...KEYS, ['u', 'U', 'Skip this item'] as const] : KEYS;
  return (
    <div className={styles['keys']}>
      {' '}
      {keys.map(([key, label, title]) => (
        <button key={key} type="button" onClick={() => onPress(key)}>
          <kbd>{label}</kbd> {title}
        </button>
      ))}
    </div>
  );
}
