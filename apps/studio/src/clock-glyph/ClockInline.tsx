/**
 * A version as `w1·3 w2·1`, the newest entry underlined. Hidden from screen readers: the parent supplies
 * the text.
 */
import type { VersionVector } from '@stormglass/contract';
import {
  clockEntriesOf,
  type ClockEntry,
  shortCountText,
  shortHybridTimeText,
  significantEntries,
} from './clock-entries.ts';
import styles from './ClockGlyph.module.css';

const WRITERS_INLINE_MAX = 4;
/** Full writer ids are long, so the short form has room for only one of them. */
const shortMax = (entries: readonly ClockEntry[]): number =>
  entries.some(({ label }) => label.includes('.')) ? 1 : 2;

interface ClockInlineProps {
  readonly version: VersionVector;
  readonly before?: VersionVector | undefined;
  /** For narrow places: two writers, times without the hour. */
  readonly isShort?: boolean | undefined;
}

export function ClockInline({ version, before, isShort = false }: ClockInlineProps) {
  const entries = clockEntriesOf(version, before);
  if (entries.length === 0) {
    return (
      <span aria-hidden className={styles['inline']}>
        absent
      </span>
    );
  }
  const shown = significantEntries(entries, isShort ? shortMax(entries) : WRITERS_INLINE_MAX);
  const rest = entries.length - shown.length;
  return (
    <span aria-hidden className={styles['inline']}>
      {shown.map((entry) => (
        <span
          key={entry.writer}
          className={styles['entry']}
          data-newest={entry.isNewest || undefined}
        >
          {entry.isTime ? (
            <span className={styles['time']}>
              {isShort ? shortHybridTimeText(entry.count) : entry.countText}
            </span>
          ) : (
            <>
              <span className={styles['writer']}>{entry.label}</span>
              <span className={styles['dot']}>·</span>
              <span className={styles['count']}>{shortCountText(entry.count)}</span>
            </>
          )}
        </span>
      ))}
      {rest > 0 && <span className={styles['rest']}>+{rest}</span>}
    </span>
  );
}
