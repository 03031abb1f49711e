/** The recorded facts of a read, and its version beside the required one. Closed until it is asked for. */
import type { ReadRecord } from '@stormglass/contract';
import { useState } from 'react';
import { AccessColumns } from '../../../base/run/marks/AccessColumns.tsx';
import { outcomeWord, sourceWords } from '../../../base/run/marks/read-outcome.ts';
import { bytesText, durationText } from '../../../base/text/format-amount.ts';
import styles from './Panel.module.css';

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
        <>
          <p className={styles['rule']}>version in the API {JSON.stringify(read.version)}</p>
          {read.required !== undefined && <AccessColumns access={read} />}
        </>
      )}
    </details>
  );
}
