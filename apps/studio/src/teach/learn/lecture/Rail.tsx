/** The parts of a lecture as bars, each as wide as it is long. */
import type { LecturePart } from '@stormglass/lessons';
import styles from './Lecture.module.css';

interface RailProps {
  readonly parts: readonly LecturePart[];
  /** The current part's index, and the share of it that is reached. Absent: each part says its minutes. */
  readonly now?: readonly [part: number, share: number];
}

export function Rail({ parts, now }: RailProps) {
  const [current = Infinity, share = 1] = now ?? [];
  return (
    <ol className={styles['rail']} aria-label="Parts">
      {parts.map(({ title, minutes }, at) => (
        <li
          key={at}
          style={{ flexGrow: minutes || 1 }}
          aria-current={at === current ? 'step' : undefined}
        >
          <i
            style={{
              backgroundSize: `${100 * (at < current ? 1 : at === current ? share : 0)}% 100%`,
            }}
          />
          <span className="ellipsis" title={title}>
            {title}
          </span>{' '}
          {now === undefined && minutes > 0 && <small>{minutes} min</small>}
        </li>
      ))}
    </ol>
  );
}
