/** A version where there is little room: `w1·2 w2·1`, or the time of a write that has no count. */
import type { VersionVector } from '@stormglass/contract';
import { clockWords } from '../clock-glyph/clock-entries.ts';
import { shortVersionText } from '../clock-glyph/short-version-text.ts';
import styles from './Step.module.css';

export function Version({ version }: { readonly version: VersionVector }) {
  const text = shortVersionText(version);
  const [, time, fraction] = /^([\d:]+)(\.\d+)$/u.exec(text) ?? [];
  if (time !== undefined) {
    return (
      <time className={styles['version']} title={clockWords(version)}>
        {time}
        <span>{fraction}</span>
      </time>
    );
  }
  return (
    <span className={styles['version']} title={clockWords(version)}>
      {text
        .split(/(?<=·)([\d.]+)/u)
        .map((part, at) => (at % 2 === 0 ? part : <b key={at}>{part}</b>))}
    </span>
  );
}
