/** Keys with their values and the origin of their versions, as a cache holds them. */
import type { VersionVector } from '@stormglass/contract';
import { Link } from 'wouter';
import { clockWords, originText } from '../clock-glyph/clock-entries.ts';
import { LinkedRow } from './LinkedRow.tsx';
import styles from './Page.module.css';

interface KeyRow {
  readonly key: string;
  readonly href: string;
  readonly preview?: string | undefined;
  /** 0 if the key has no value. */
  readonly siblings?: number | undefined;
  /** `undefined` for a key that a cache knows to be absent. */
  readonly version: VersionVector | undefined;
}

interface KeyTableProps {
  readonly label: string;
  readonly rows: readonly KeyRow[];
}

export function KeyTable({ label, rows }: KeyTableProps) {
  return (
    <div className={styles['card']}>
      <table className={`${styles['table'] ?? ''} ${styles['keys'] ?? ''}`} aria-label={label}>
        <thead>
          <tr>
            <th style={{ width: '34%' }}>Key</th>
            <th>Value</th>
            <th style={{ width: '26%' }}>Written</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ key, href, preview = '', siblings = 1, version }) => (
            <LinkedRow key={key} href={href}>
              <td title={key}>
                <Link href={href}>
                  <code>{key}</code>
                </Link>
              </td>
              <td title={preview}>
                {siblings > 1 && (
                  <span className={styles['badge']} data-tone="warning">
                    {siblings} siblings
                  </span>
                )}{' '}
                {siblings === 0 ? (
                  <span className={styles['quiet']}>{version ? 'deleted' : 'absent'}</span>
                ) : (
                  <code data-preview>{preview}</code>
                )}
              </td>
              <td className={styles['quiet']} title={version && clockWords(version)}>
                {version && originText(version)}
              </td>
            </LinkedRow>
          ))}
        </tbody>
      </table>
    </div>
  );
}
