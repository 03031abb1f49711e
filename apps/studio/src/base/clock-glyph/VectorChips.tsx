/** One version as a chip for each column. A write's own entry is filled. */
import type { ShownVersion } from '@stormglass/core';
import { clockWords, rawEntryText } from './clock-entries.ts';
import { smallText, type SmallVectors, smallVectorsOf } from './small-vectors.ts';
import { withPrimes } from './Version.tsx';
import styles from './Version.module.css';

interface VectorChipsProps extends ShownVersion {
  /** The numbers of all versions of the key on this screen, since numbers compare only among those. */
  readonly vectors?: SmallVectors | undefined;
  readonly size?: 'small' | 'big';
  /** Set inside a link or a button, and where the parent has a tooltip of its own. */
  readonly isUntitled?: boolean;
  /** An absent key has a 0 in each column, for a comparison column by column. */
  readonly showsZeros?: boolean;
  /** The column that has decided a comparison. */
  readonly marked?: number | undefined;
}

export function VectorChips(props: VectorChipsProps) {
  const { version, writer, vectors, size, isUntitled, showsZeros = false, marked } = props;
  const shown = { version, writer };
  const small = vectors ?? smallVectorsOf([shown]);
  const counts = small.countsOf(version);
  const own = small.ownOf(shown);
  const text = smallText(small, version);
  const isAbsent = text === 'absent';
  const hasZeros = showsZeros && small.columns.length > 0;
  const words = isAbsent && !hasZeros ? text : text === undefined ? 'raw entries' : undefined;
  const raw = isUntitled === true || isAbsent ? undefined : clockWords(version);
  return (
    <span
      className={styles['chips']}
      role="img"
      aria-label={words ?? text}
      tabIndex={raw === undefined ? undefined : 0}
      title={raw}
      data-raw={raw}
      data-size={size}
      data-testid="version"
    >
      {words === undefined ? (
        small.columns.map((column, at) => (
          <span
            key={column.writer}
            data-own={at === own || undefined}
            data-marked={at === marked || undefined}
            title={raw && rawEntryText(version, column.writer)}
          >
            <small>{withPrimes(column.name)}</small> {counts?.[at]}
          </span>
        ))
      ) : (
        <small>{words}</small>
      )}
    </span>
  );
}
