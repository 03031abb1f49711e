/**
 * The marks of a run in every list: its trigger, anomalies, repeated requests, stale reads, siblings and
 * restarts.
 */
import type { InvocationStatus } from '@stormglass/contract';
import { Link } from 'wouter';
import { listedRunAddress, runsAddress, whyAddress } from '../../address/addresses.ts';
import { countText } from '../../text/format-amount.ts';
import { anomaliesOf } from '../../text/run-texts.ts';
import badges from '../../ui/Badge.module.css';
import styles from './RunMarks.module.css';

const keyMarks = [
  { mark: 'stale', hint: 'It got a stale version of' },
  { mark: 'siblings', hint: 'It read or left siblings in' },
] as const;

const anomalyHints = {
  'lost-update': (keys: string) => `Its put of ${keys} missed another write.`,
  'write-skew': (keys: string) =>
    `It missed a write of ${keys} by another run, which also missed one of this run’s writes.`,
  'read-skew': (keys: string) =>
    `It saw only a part of what another run committed, and missed its write of ${keys}.`,
};

export function RunMarks({ run }: { readonly run: InvocationStatus }) {
  const { marks, attempts, status, trigger } = run;
  const hosts = [...new Set(marks?.['repeated-request']?.map(({ host }) => host))].join(', ');
  return (
    <span className={styles['marks']}>
      {trigger !== undefined && (
        <Link
          href={runsAddress({ trigger })}
          className={badges['badge']}
          title={`Started by the trigger ${trigger}. Show only its runs.`}
        >
          trigger <code>{trigger}</code>
        </Link>
      )}
      {hosts !== '' && (
        <Link
          href={listedRunAddress(run)}
          className={badges['badge']}
          data-tone="danger"
          title={`The service at ${hosts} may have acted twice, or without a record. The run's log says why.`}
        >
          unaccounted request <code>{hosts}</code>
        </Link>
      )}
      {anomaliesOf(run).map(({ mark, name, keys }) => (
        <Link
          key={mark}
          href={whyAddress(run.invocation, keys[0])}
          className={badges['badge']}
          data-tone="danger"
          title={`${anomalyHints[mark](keys.join(', '))} See why.`}
        >
          {name} <code>{keys.join(', ')}</code>
        </Link>
      ))}
      {keyMarks.map(({ mark, hint }) => {
        const keys = marks?.[mark] ?? [];
        const [key] = keys;
        return (
          key !== undefined && (
            <Link
              key={mark}
              href={listedRunAddress(run, { t: 'live', key })}
              className={badges['badge']}
              data-tone="warning"
              title={`${hint} ${keys.join(', ')}. Follow the key in Step.`}
            >
              {mark} <code>{keys.join(', ')}</code>
            </Link>
          )
        );
      })}
      {attempts > 1 && (
        <span className={badges['badge']}>{countText(attempts - 1, 'restart')}</span>
      )}
      {marks?.incomplete === true && status !== 'running' && status !== 'suspended' && (
        <span
          className={styles['unknown']}
          title={
            'Its trace is off, incomplete or still being written, so it may have lost ' +
            'updates, skews, unaccounted requests, stale reads or siblings that are not ' +
            'marked.'
          }
        >
          unknown
        </span>
      )}
    </span>
  );
}
