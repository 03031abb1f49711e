/** The recorded facts of a read, and its version beside the required one. Closed until it is asked for. */
import type { ReadRecord } from '@stormglass/contract';
import { useState } from 'react';
import { clockWords } from '../../../base/clock-glyph/clock-entries.ts';
import { VersionTable } from '../../../base/clock-glyph/VersionTable.tsx';
import { sourceWords } from '../../../base/run/marks/read-outcome.ts';
import { outcomeWord } from '../../../base/text/event-words.ts';
import { bytesText, durationText } from '../../../base/text/format-amount.ts';
import styles from './Panel.module.css';

const rawText = ({ version }: ReadRecord): string =>
  Object.entries(version)
    .map((entry) => entry.join(' = '))
    .join(', ') || 'no version';

export function ReadDetails({ read }: { readonly read: ReadRecord }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details className={styles['details']} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>Details</summary>
      <p className={styles['rule']}>
        {outcomeWord(read)} {sourceWords(read)} · {durationText(read.durationUs)} ·{' '}
        {bytesText(read.bytes)}
      </p>
      <p className={styles['rule']}>
        rule {read.rule} · executor {read.executor ?? read.worker} · attempt {read.attempt} · event{' '}
        {read.seq}
      </p>
      {isOpen && (
        <div role="group" aria-label="Writer by writer">
          {clockWords(read.version)
            .split('\n')
            .map((line) => (
              <p key={line} className={styles['rule']}>
                {line}
              </p>
            ))}
          <p className={styles['rule']}>in the API: {rawText(read)}</p>
          {read.required !== undefined && (
            <VersionTable
              title={`The need and the version of ${read.key}`}
              groups={[
                {
                  kind: 'compared',
                  rows: [
                    { label: 'Required', version: read.required },
                    { label: 'Read', version: read.version },
                  ],
                },
              ]}
            />
          )}
        </div>
      )}
    </details>
  );
}
