/** A version with its raw entries, for the table of events and for lessons. Elsewhere it is `VectorChips`. */
import { type ShownVersion, versionPartsOf } from '@stormglass/core';
import { Fragment } from 'react';
import { clockWords, fittedText } from './clock-entries.ts';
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
function Count({ text }: { readonly text: string }) {
  const [, millions, rest] = /^(\d+?0{3,5})([1-9]\d{0,2})$/u.exec(text) ?? [];
  if (text.length < 7 || millions === undefined) return text;
  return (
    <>
      <span className={styles['millions']}>{millions}</span>
      {rest}
    </>
  );
}

interface VersionProps extends ShownVersion {
  /** The characters that fit. A longer vector is shown by its name, and never in part. */
  readonly room?: number | undefined;
}

export function Version({ version, writer, room = Infinity }: VersionProps) {
  const text = fittedText({ version, writer }, room);
  const entries = text.startsWith('{') ? versionPartsOf({ version, writer }).entries : [];
  return (
    <span className={styles['version']} title={clockWords(version)} data-testid="version">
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
      {entries.length === 0 && withPrimes(text)}
    </span>
  );
}
