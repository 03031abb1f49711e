/** Values side by side, with differing lines highlighted. */
import { use } from 'react';
import { Link } from 'wouter';
import { BackendContext } from '../../backend/backend.ts';
import { legendOf } from '../../clock-glyph/clock-entries.ts';
import { ClockRows } from '../../clock-glyph/ClockRows.tsx';
import { Version } from '../../clock-glyph/Version.tsx';
import { withBreaks } from '../../ui/with-breaks.tsx';
import { linesOf, type ShownValue } from './shown-values.ts';
import { WriterLink } from './WriterLink.tsx';
import styles from './Panel.module.css';

const LINES_MAX = 12;

export function ValueCards({ values }: { readonly values: readonly ShownValue[] }) {
  const hasServer = use(BackendContext) !== undefined;
  const lines = values.map(({ preview, version }) =>
    preview === undefined
      ? [Object.keys(version).length === 0 ? 'none' : 'not recorded']
      : linesOf(preview),
  );
  return values.map(({ writer, version, write, historyHref }, at) => {
    const own = lines[at] ?? [];
    return (
      <div key={at} className={styles['value']} data-testid="value">
        <p>
          <b>{withBreaks(writer)}</b> <Version version={version} />
        </p>
        {write?.isOwn === false && 'node' in write.record && <small>in another run</small>}
        <ul>
          {(own.length > LINES_MAX ? [own.join(', ')] : own).map((line, row) => (
            <li
              key={row}
              data-differs={
                (own.length <= LINES_MAX && lines.some((other) => !other.includes(line))) ||
                undefined
              }
            >
              {line}
            </li>
          ))}
        </ul>
        {write?.isOwn === false && <WriterLink write={write} />}
        {hasServer && historyHref !== undefined && (
          <Link href={historyHref} className={styles['link'] ?? ''}>
            Find who wrote it
          </Link>
        )}
      </div>
    );
  });
}

export function Values({ values }: { readonly values: readonly ShownValue[] }) {
  const legend = legendOf(values.map(({ version }) => version));
  return (
    <>
      <div className={styles['values']}>
        <ValueCards values={values} />
        {values.length === 2 && (
          <span className={styles['apart']} aria-hidden>
            ∥
          </span>
        )}
      </div>
      {values.length === 2 && (
        <ClockRows
          rows={values.map(({ writer, version }) => [withBreaks(writer), version])}
          note="Concurrent: each has a write that the other lacks."
        />
      )}
      {legend !== '' && <p className={styles['legend']}>{legend}</p>}
    </>
  );
}
