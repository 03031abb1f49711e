/** The page of one worker: its state, its executors, and what its cache holds. */
import type { WorkerId } from '@stormglass/core';
import { Link } from 'wouter';
import { runsAddress, workerAddress } from '../../base/address/addresses.ts';
import { executorWords } from '../cluster/executor-words.ts';
import { useWorkers } from '../cluster/use-workers.ts';
import type { WorkerRow } from '../cluster/worker-rows.ts';
import { Page } from '../../base/page/Page.tsx';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { bytesText, countText } from '../../base/text/format-amount.ts';
import { Notice } from '../../base/ui/Notice.tsx';
import { CachedKeys } from './CachedKeys.tsx';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { useWorkerEnds, workerEndText } from '../../base/backend/worker-ends.ts';
import { RestartedRuns } from '../cluster/RestartedRuns.tsx';
import page from '../../base/page/Page.module.css';
import styles from './Worker.module.css';

function Facts({ worker }: { readonly worker: WorkerRow }) {
  const { id, pid, isJailed, executors, keys = 0, bytes = 0, hitRate, reads } = worker;
  return (
    <dl className={styles['facts']}>
      <div>
        <dt>Process</dt>
        <dd>{pid === undefined ? 'none' : `${pid}, ${isJailed ? 'jailed' : 'not jailed'}`}</dd>
      </div>
      <div>
        <dt>Cache, all spaces</dt>
        <dd>
          {countText(keys, 'key')}, {bytesText(bytes)}
        </dd>
      </div>
      <div>
        <dt>Reads</dt>
        <dd>
          {hitRate === undefined
            ? 'none yet'
            : `${reads.toLocaleString('en')}, ${Math.round(hitRate * 100)} % hits`}
        </dd>
      </div>
      <div>
        <dt>History</dt>
        <dd>
          <Link href={runsAddress({ worker: id })}>Runs on {id}</Link>
        </dd>
      </div>
      <div className={styles['executors']}>
        <dt>Executors</dt>
        {executors.length === 0 && <dd>none yet</dd>}
        {executors.map((executor) => (
          <dd key={executor.id}>
            <code>{executor.id}</code> {executorWords(executor)}
          </dd>
        ))}
      </div>
    </dl>
  );
}

export function WorkerScreen({ id }: { readonly id: WorkerId }) {
  const { status, problem, isLive, workers } = useWorkers();
  const worker = workers.find((candidate) => candidate.id === id);
  const end = useWorkerEnds().findLast((one) => one.id === id);
  const now = nowOf(useBackend());
  const state = worker?.isStuck === true && worker.state === 'running' ? 'stuck' : worker?.state;
  return (
    <Page title={`Worker ${id}`} section="Cluster">
      <div className={page['line']}>
        <h2 className={styles['title']}>Worker {id}</h2>
        {state !== undefined && (
          <span
            className={page['badge']}
            data-tone={state === 'running' ? undefined : 'warning'}
            data-testid="worker-state"
          >
            {state}
          </span>
        )}
        <nav aria-label="Workers" className={styles['workers']}>
          {workers.map((listed) => (
            <Link
              key={listed.id}
              href={workerAddress(listed.id)}
              aria-current={listed.id === id ? 'page' : undefined}
            >
              {listed.id}
            </Link>
          ))}
        </nav>
      </div>
      {status !== undefined && !isLive && (
        <Notice tone="warning">The connection is lost, so this page may be out of date.</Notice>
      )}
      {problem !== undefined && <RetryNotice problem={problem} />}
      {end && (
        <Notice tone="info">
          {workerEndText(end, now)}. <RestartedRuns end={end} />
        </Notice>
      )}
      {status !== undefined && worker === undefined && (
        <p role="status" className={page['empty']}>
          No worker {id} is running. A worker that has left took its cache with it.{' '}
          <Link href={runsAddress({ worker: id })}>Runs on {id}</Link>
        </p>
      )}
      {status !== undefined && worker !== undefined && (
        <>
          <Facts worker={worker} />
          {worker.state === 'running' || worker.state === 'draining' ? (
            // A new process has a new cache, so the keys of the last one must not stay.
            <CachedKeys key={`${id} ${worker.pid}`} worker={id} pid={worker.pid} />
          ) : (
            <p role="status" className={page['empty']}>
              Its cache is empty: {id} starts with a new cache.
            </p>
          )}
        </>
      )}
    </Page>
  );
}
