/** The marks of a run in the list: its trigger, lost updates, stale reads, siblings and restarts. */
import type { InvocationStatus } from '@stormglass/contract';
import { Link } from 'wouter';
import { listedRunAddress, runsAddress, whyAddress } from '../../base/address/addresses.ts';
import { countText } from '../../base/text/format-amount.ts';
import page from '../../base/page/Page.module.css';
import styles from './Runs.module.css';

const keyMarks = [
  { mark: 'stale', hint: 'It got a stale version of' },
  { mark: 'siblings', hint: 'It read or left siblings in' },
] as const;

export function RunMarks({ run }: { readonly run: InvocationStatus }) {
  const { marks, attempts, status, trigger } = run;
  const lostKeys = (marks?.['lost-update'] ?? []).map(({ key }) => key);
  return (
    <span className={styles['marks']}>
      {trigger !== undefined && (
        <Link
          href={runsAddress({ trigger })}
          className={page['badge']}
          title={`Started by the trigger ${trigger}. Show only its runs.`}
        >
          trigger <code>{trigger}</code>
        </Link>
      )}
      {lostKeys.length > 0 && (
        <Link
          href={whyAddress(run.invocation, lostKeys[0])}
          className={page['badge']}
          data-tone="danger"
          title={`Its put of ${lostKeys.join(', ')} missed another write. See why.`}
        >
          lost update <code>{lostKeys.join(', ')}</code>
        </Link>
      )}
      {keyMarks.map(({ mark, hint }) => {
        const keys = marks?.[mark] ?? [];
        const [key] = keys;
        return (
          key !== undefined && (
            <Link
              key={mark}
              href={listedRunAddress(run, { t: 'live', key })}
              className={page['badge']}
              data-tone="warning"
              title={`${hint} ${keys.join(', ')}. Follow the key in Step.`}
            >
              {mark} <code>{keys.join(', ')}</code>
            </Link>
          )
        );
      })}
      {attempts > 1 && <span className={page['badge']}>{countText(attempts - 1, 'restart')}</span>}
      {marks?.incomplete === true && status !== 'running' && status !== 'suspended' && (
        <span
          className={page['quiet']}
          title="Its trace is off, incomplete or still on its way, so it may have lost updates, stale reads or siblings that are not marked."
        >
          unknown
        </span>
      )}
    </span>
  );
}
