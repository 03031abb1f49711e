/** The heads and the cells of the columns that show what functions have used. */
import type { FunctionUsageRow } from '@stormglass/contract';
import { ArrowDown, ArrowUpDown } from 'lucide-react';
import { changeQuery } from '../../base/address/use-address-query.ts';
import { countText } from '../../base/text/format-amount.ts';
import { secondsText, USAGE_COLUMNS, waitingSecondsOf } from './usage.ts';
import type { Usage } from './use-usage.ts';
import styles from './Health.module.css';

/** A click sorts by the column, and a second click restores the order by health. */
export const UsageHeads = ({ usage }: { readonly usage: Usage }) =>
  USAGE_COLUMNS.map(({ id, title }) => {
    const isSorted = usage.sortedBy?.id === id;
    const Arrow = isSorted ? ArrowDown : ArrowUpDown;
    return (
      <th key={id} data-column={id} aria-sort={isSorted ? 'descending' : undefined}>
        <button
          type="button"
          className={styles['sort']}
          onClick={() => changeQuery({ sort: isSorted ? undefined : id })}
        >
          {title}
          <Arrow size={13} aria-hidden />
        </button>
      </th>
    );
  });

/** The cells are empty for a function that has not run. */
export const UsageCells = ({ row }: { readonly row: FunctionUsageRow | undefined }) => (
  <>
    <td data-column="attempts">
      {row?.attempts.toLocaleString('en')}
      {row !== undefined && row.calls !== row.attempts && (
        <small className={styles['quiet']}>for {countText(row.calls, 'call')}</small>
      )}
    </td>
    <td data-column="computing">{row && secondsText(row.computingSeconds)}</td>
    <td
      data-column="waiting"
      title={
        row &&
        `${secondsText(row.storageSeconds)} for keys, and ${secondsText(row.outsideSeconds)} for responses, messages and timers`
      }
    >
      {row && secondsText(waitingSecondsOf(row))}
    </td>
  </>
);
