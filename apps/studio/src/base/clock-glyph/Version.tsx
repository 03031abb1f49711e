/** A lone version in braces, and the name of one write. Versions that are compared stand in `VersionColumns`. */
import { type ShownVersion, versionPartsOf, writeName } from '@stormglass/core';
import { Fragment } from 'react';
import { clockWords } from './clock-entries.ts';
import { type ComparedVersion, shownOf } from './compared-version.ts';
import styles from './Version.module.css';

/** A monospaced prime is too thin to tell `w1′` from `w1`. */
export const withPrimes = (text: string) =>
  text.split(/([′″‴])/u).map((part, at) =>
    at % 2 === 0 ? (
      part
    ) : (
      <span key={at} className={styles['prime']}>
        {part}
      </span>
    ),
  );

/** The millions that restarts add are drawn small, so that the digits which change stand out. */
export function Count({ text }: { readonly text: string }) {
  const [, millions, rest] = /^(\d+?0{3,5})([1-9]\d{0,2})$/u.exec(text) ?? [];
  if (text.length < 7 || millions === undefined) return text;
  return (
    <>
      <span className={styles['millions']}>{millions}</span>
      {rest}
    </>
  );
}

interface VersionProps extends ComparedVersion {
  /** Set where the parent has a tooltip of its own. */
  readonly isUntitled?: boolean;
}

export function Version({ isUntitled = false, ...compared }: VersionProps) {
  const { entries, words } = versionPartsOf(shownOf(compared));
  return (
    <span
      className={styles['version']}
      title={isUntitled ? undefined : clockWords(compared.version)}
      data-testid="version"
    >
      {entries.map(({ name, countText, isOwn }, at) => (
        <Fragment key={name}>
          {at > 0 && ' '}
          <span className={styles['entry']}>
            {at === 0 && '{'}
            <span data-own={isOwn || undefined}>
              {withPrimes(name)}: <Count text={countText} />
            </span>
            {at < entries.length - 1 ? ',' : '}'}
          </span>
        </Fragment>
      ))}
      {words !== undefined && withPrimes(words)}
    </span>
  );
}

/** Draws nothing for a version that is not known to be one write. */
export function WriteName(shown: ShownVersion) {
  const name = writeName(shown);
  if (name === undefined) return null;
  return (
    <span className={styles['name']} title={clockWords(shown.version)} data-testid="write-name">
      {withPrimes(name)}
    </span>
  );
}
