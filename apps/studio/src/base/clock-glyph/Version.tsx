/** A version in the one notation. Its title spells out the entries that the notation leaves out. */
import { Fragment } from 'react';
import { clockWords } from './clock-entries.ts';
import { type ComparedVersion, shownPartsOf } from './compared-version.ts';
import styles from './ClockGlyph.module.css';

interface VersionProps extends ComparedVersion {
  /** Set where the parent has a tooltip of its own. */
  readonly isUntitled?: boolean;
}

export function Version({ isUntitled = false, ...compared }: VersionProps) {
  const { entries, words } = shownPartsOf(compared);
  return (
    <span
      className={styles['version']}
      title={isUntitled ? undefined : clockWords(compared.version)}
      data-testid="version"
    >
      {entries.map(({ name, countText }, at) => (
        <Fragment key={name}>
          <span>
            {at === 0 && '{'}
            {name}: <b>{countText}</b>
            {at < entries.length - 1 ? ',' : '}'}
          </span>
          {(at < entries.length - 1 || words !== undefined) && ' '}
        </Fragment>
      ))}
      {words}
    </span>
  );
}
