/** The newest runs of a trigger, and the requests that it has refused. */
import { type ApiResult, getDagVersion, getTrace } from '@stormglass/client';
import type {
  DagDetail,
  InvocationStatus,
  InvocationTrace,
  TriggerDetail,
} from '@stormglass/contract';
import { Link } from 'wouter';
import { listNewestRuns } from '../../base/backend/last-run.ts';
import { runsAddress } from '../../base/address/addresses.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { POLL_INTERVAL_MS, useRequest } from '../../base/backend/queries.ts';
import { useHealth } from '../../base/backend/use-health.ts';
import { RunRow } from '../../base/run/result/RunRow.tsx';
import { countText } from '../../base/text/format-amount.ts';
import { HEALTH_SPAN } from '../../base/text/time-text.ts';
import { refusalText } from '../../base/text/refusal-text.ts';
import { needsTrace, sentStatusOf } from './sent-status.ts';
import styles from './Triggers.module.css';

const RUNS_SHOWN = 6;

function Refused({ name }: { readonly name: string }) {
  const refused = useHealth().triggers.get(name)?.refused;
  if (refused === undefined) return null;
  return (
    <>
      <h3>Refused requests, {HEALTH_SPAN}</h3>
      <ul className={styles['refused']} aria-label="Refused requests">
        {refused.map((refusal) => (
          <li key={`${refusal.status} ${refusalText(refusal)}`}>
            {countText(refusal.requests, 'request')} got <b>{refusal.status}</b>:{' '}
            {refusalText(refusal)}
          </li>
        ))}
      </ul>
    </>
  );
}

const NOTHING = { ok: true, value: null } as const;

function EndpointRun({ run }: { readonly run: InvocationStatus }) {
  const backend = useBackend();
  const { dag: name, dagVersion, invocation, error } = run;
  const dag =
    useRequest(['DAG of run', name, dagVersion], async (): Promise<ApiResult<DagDetail | null>> =>
      name === undefined || dagVersion === undefined
        ? NOTHING
        : getDagVersion(backend, name, dagVersion),
    ).value ?? undefined;
  const isTraceNeeded = needsTrace(run);
  const events = useRequest(
    ['trace for status', invocation, isTraceNeeded],
    async (): Promise<ApiResult<InvocationTrace | null>> =>
      isTraceNeeded ? getTrace(backend, invocation) : NOTHING,
  ).value?.events;
  const rolledBack = events
    ?.filter((event) => event.kind === 'function.finished')
    .findLast(({ node }) => node === (error?.['node'] ?? node))?.result;
  return <RunRow run={run} code={sentStatusOf(run, { dag, rolledBack })} />;
}

export function LastRuns({ trigger: { name, http } }: { readonly trigger: TriggerDetail }) {
  const backend = useBackend();
  const runs = useRequest(
    ['runs of trigger', name],
    () => listNewestRuns(backend, { trigger: name, limit: RUNS_SHOWN, with: 'marks' }),
    POLL_INTERVAL_MS,
  ).value?.invocations;
  return (
    <>
      {http !== undefined && <Refused name={name} />}
      <div className={styles['pair']}>
        <h3>Last runs</h3>
        <Link href={runsAddress({ trigger: name })}>All its runs</Link>
      </div>
      {runs?.length === 0 && <p>It has not run yet.</p>}
      {runs !== undefined && runs.length > 0 && (
        <ol aria-label={`Last runs of ${name}`}>
          {runs.map((run) =>
            http === undefined ? (
              <RunRow key={run.invocation} run={run} />
            ) : (
              <EndpointRun key={run.invocation} run={run} />
            ),
          )}
        </ol>
      )}
    </>
  );
}
