/** The newest runs of a trigger. */
import { listInvocations } from '@stormglass/client';
import type { InvocationStatus, TriggerDetail } from '@stormglass/contract';
import { Link } from 'wouter';
import { listedRunAddress, runsAddress } from '../../base/address/addresses.ts';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { POLL_INTERVAL_MS, useRequest } from '../../base/backend/queries.ts';
import { LinkedRow } from '../../base/page/LinkedRow.tsx';
import { durationText } from '../../base/text/format-amount.ts';
import { outputText } from '../../base/text/run-texts.ts';
import { statusWords } from '../../base/text/status-words.ts';
import { timeText } from '../../base/text/time-text.ts';
import { httpStatusOf } from './trigger-texts.ts';
import styles from './Triggers.module.css';

const RUNS_SHOWN = 6;

function RunRow({ run, isCall }: { readonly run: InvocationStatus; readonly isCall: boolean }) {
  const backend = useBackend();
  const href = listedRunAddress(run);
  const code = isCall ? httpStatusOf(run) : undefined;
  const output = outputText(run);
  return (
    <LinkedRow href={href}>
      <td>
        <Link href={href}>{timeText(run.startedAt, nowOf(backend))}</Link>
      </td>
      <td data-tone={run.error !== undefined || (code ?? 0) >= 400 ? 'danger' : undefined}>
        <strong>{code ?? statusWords[run.status]}</strong>
      </td>
      <td>{run.durationMs !== undefined && durationText(run.durationMs * 1_000)}</td>
      <td title={output}>{output}</td>
    </LinkedRow>
  );
}

export function LastRuns({ trigger: { name, http } }: { readonly trigger: TriggerDetail }) {
  const backend = useBackend();
  const runs = useRequest(
    ['runs of trigger', name],
    () => listInvocations(backend, { trigger: name, limit: RUNS_SHOWN }),
    POLL_INTERVAL_MS,
  ).value?.invocations;
  return (
    <>
      <div className={styles['pair']}>
        <h3>Last runs</h3>
        <Link href={runsAddress({ trigger: name })}>All its runs</Link>
      </div>
      {runs?.length === 0 && <p>It has not run yet.</p>}
      {runs !== undefined && runs.length > 0 && (
        <table className={styles['runs']} aria-label={`Last runs of ${name}`}>
          <tbody>
            {runs.map((run) => (
              <RunRow key={run.invocation} run={run} isCall={http !== undefined} />
            ))}
          </tbody>
        </table>
      )}
    </>
  );
}
