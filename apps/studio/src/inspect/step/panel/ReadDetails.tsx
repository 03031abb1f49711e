/** The recorded facts of a read, and its version spelled out. Closed until it is asked for. */
import type { ReadRecord } from '@stormglass/contract';
import { useState } from 'react';
import { ClockTable } from '../../../base/clock-glyph/ClockTable.tsx';
import { outcomeWord, sourceWords } from '../../../base/run/marks/read-outcome.ts';
import { bytesText, durationText } from '../../../base/text/format-amount.ts';
import styles from './Panel.module.css';

export function ReadDetails({ read }: { readonly read: ReadRecord }) {
  const [isOpen, setOpen] = useState(false);
  const { version, required } = read;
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
        <div role="group" aria-label="Writer by writer" tabIndex={0}>
          <ClockTable version={version} />
          {required !== undefined && (
            <ClockTable version={version} reference={required} referenceName="required" />
          )}
        </div>
      )}
    </details>
  );
}
