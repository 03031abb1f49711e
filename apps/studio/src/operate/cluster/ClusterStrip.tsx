/**
 * The cluster at a glance, live: workers with executors and cache, storage nodes with their share of
 * the ring. A cluster on an engine shows its machines instead.
 */
import { lazy } from 'react';
import { Link } from 'wouter';
import { NODES_ADDRESS } from '../../base/address/addresses.ts';
import { bytesText, countText, percentText } from '../../base/text/format-amount.ts';
import { Conditions } from './Conditions.tsx';
import { useWorkers } from './use-workers.ts';
import { WorkerCard } from './WorkerCard.tsx';
import { Suspense } from '../../base/ui/Suspense.tsx';
import styles from './ClusterStrip.module.css';

/** More workers than this may not fit into one row. */
const ROOMY_WORKERS_MAX = 2;

/** A single server never loads it. */
const MachineStrip = lazy(async () => {
  const { MachineStrip: component } = await import('./MachineStrip.tsx');
  return { default: component };
});

export function ClusterStrip() {
  const cluster = useWorkers();
  const { status, isLive, workers } = cluster;
  const isOnEngine = status?.epoch !== undefined;
  // Failed starts have their own entry in a single server's strip.
  const conditions =
    status?.conditions?.filter(({ type }) => isOnEngine || type !== 'worker-start-failed') ?? [];
  return (
    <>
      <Conditions conditions={conditions} />
      {isOnEngine ? (
        <Suspense>
          <MachineStrip status={status} workers={workers} isLive={isLive} />
        </Suspense>
      ) : (
        <ServerStrip {...cluster} />
      )}
    </>
  );
}

function ServerStrip({ status, problem, isLive, workers }: ReturnType<typeof useWorkers>) {
  const spares = status?.spares ?? [];
  const failed = status?.failedStarts;
  return (
    <section
      aria-label="Cluster"
      className={styles['strip']}
      data-testid="cluster-strip"
      data-crowded={workers.length > ROOMY_WORKERS_MAX || undefined}
      data-stale={!isLive || undefined}
    >
      <ul className={styles['group']} aria-label="Workers">
        {workers.map((worker) => (
          <li key={worker.id}>
            <WorkerCard worker={worker} canKill={isLive} />
          </li>
        ))}
        {spares.length > 0 && (
          <li
            className={styles['quiet']}
            data-testid="spares"
            title={spares.map(({ pid, state }) => `process ${pid}, ${state}`).join('; ')}
          >
            {countText(spares.length, 'spare')}
          </li>
        )}
        {failed !== undefined && (
          <li
            className={styles['state']}
            data-testid="failed-starts"
            title={`Tried ${countText(failed.count, 'time')}, and tried again until it works`}
          >
            No new worker starts. {failed.reason}
          </li>
        )}
      </ul>
      <ul className={styles['group']} aria-label="Storage nodes">
        {(status?.storage ?? []).map((node) => (
          <li key={node.id} className={styles['storage']} data-testid={`storage-${node.id}`}>
            <span className={styles['name']}>{node.id}</span>
            <span
              className={styles['share']}
              role="img"
              aria-label={`owns ${percentText(node.ringShare)} of the ring`}
              title={`Owns ${percentText(node.ringShare)} of the ring`}
            >
              <span style={{ width: `${node.ringShare * 100}%` }} />
            </span>
            <span className={styles['quiet']} title={`${bytesText(node.bytes)} on ${node.tier}`}>
              {countText(node.keys, 'key')}
            </span>
          </li>
        ))}
      </ul>
      <Link href={NODES_ADDRESS}>Cluster</Link>
      {workers.length === 0 && (
        <p className={styles['quiet']}>
          {problem === undefined ? 'Waiting for the cluster…' : problem.detail}
        </p>
      )}
    </section>
  );
}
