/** The Nodes page: what happened to the machines over time, and what each has now. */
import type { ClusterStatus } from '@stormglass/contract';
import { useState } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../../base/backend/backend.ts';
import { useNowMs } from '../../base/backend/use-now-ms.ts';
import { useHasRole } from '../../base/backend/use-rights.ts';
import { Conditions } from '../cluster/Conditions.tsx';
import { EndButtons } from '../cluster/EndMachine.tsx';
import { engineText, movesText, unheldNodesOf } from '../cluster/machine-rows.ts';
import { useMachines } from '../cluster/use-machines.tsx';
import { useWorkers } from '../cluster/use-workers.ts';
import type { WorkerRow } from '../cluster/worker-rows.ts';
import { ClusterPage } from '../../base/page/ClusterPage.tsx';
import { GetACluster } from '../dashboard/GetACluster.tsx';
import { Headline } from '../dashboard/Headline.tsx';
import { outageHeadline } from '../dashboard/outages.ts';
import { useClusterHistory } from '../dashboard/use-cluster-history.ts';
import { countText } from '../../base/text/format-amount.ts';
import { Budgets } from './Budgets.tsx';
import { Compact } from './Compact.tsx';
import { machineEventsOf, recentOutageOf } from './machine-events.ts';
import { MachineCard, StorageTable } from './MachineCard.tsx';
import { OverTime } from './OverTime.tsx';
import { Button } from '../../base/ui/Button.tsx';
import dashboard from '../dashboard/Dashboard.module.css';
import page from '../../base/page/Page.module.css';
import styles from './Nodes.module.css';

export function NodesScreen() {
  const { status, problem, isLive, workers } = useWorkers();
  return (
    <ClusterPage place="Nodes">
      {status === undefined ? (
        <p className={page['empty']}>{problem?.detail ?? 'Waiting for the cluster…'}</p>
      ) : (
        <Nodes status={status} workers={workers} isLive={isLive} />
      )}
    </ClusterPage>
  );
}

function Latency() {
  const latencyMs = useStore(useBackend().connection, (connection) =>
    connection.status === 'live' ? connection.latencyMs : undefined,
  );
  return (
    latencyMs !== undefined && (
      <span className={page['quiet']}>{Math.max(1, Math.round(latencyMs))} ms from this page</span>
    )
  );
}

interface NodesProps {
  readonly status: ClusterStatus;
  readonly workers: readonly WorkerRow[];
  readonly isLive: boolean;
}

function Nodes({ status, workers, isLive }: NodesProps) {
  const { engine, epoch, storage, conditions = [], spares } = status;
  const { moves, machines, setEnding, dialog } = useMachines(status, workers);
  const mayEnd = useHasRole('owner') && epoch !== undefined;
  const [isAsked, setAsked] = useState(false);
  const hasDetails = isAsked || engine !== undefined;
  const nowMs = useNowMs(true, 500);
  const history = useClusterHistory();
  const events = machineEventsOf(history.changes);
  const recentOutage = recentOutageOf(history.outages, events, nowMs);
  const unheld = unheldNodesOf(moves);
  const keys = storage.reduce((sum, node) => sum + node.keys, 0);
  const calm = `${countText(machines.length, 'machine holds', 'machines hold')} ${countText(storage.length - unheld.length, 'storage node')}`;
  return (
    <>
      <Headline
        text={
          recentOutage === undefined
            ? movesText(moves, machines) || calm
            : outageHeadline(recentOutage, nowMs)
        }
        figure={`${countText(keys, 'key')}, ${countText(workers.length, 'worker')}`}
        details={
          engine === undefined
            ? 'A single server, on its own disk'
            : `epoch ${epoch} · ${engineText(engine)}`
        }
      />
      <Conditions conditions={conditions} />
      <OverTime {...{ status, history, events, recentOutage, nowMs }} />
      <div className={page['line']}>
        <h3 className={`${page['heading']} ${styles['grow']}`}>Now</h3>
        <Latency />
        {spares.length > 0 && (
          <span
            className={page['quiet']}
            data-testid="spares"
            title={spares.map(({ pid, state }) => `process ${pid}, ${state}`).join('; ')}
          >
            {countText(spares.length, 'spare worker')}
          </span>
        )}
        {hasDetails && <Compact status={status} />}
        {engine === undefined && (
          <Button variant="plain" aria-expanded={isAsked} onPress={() => setAsked(!isAsked)}>
            Storage details
          </Button>
        )}
      </div>
      <ul className={styles['machines']} aria-label="Machines">
        {machines.map((machine) => (
          <MachineCard
            key={machine.id}
            machine={machine}
            status={status}
            isLive={isLive}
            hasDetails={hasDetails}
            actions={mayEnd && <EndButtons machine={machine} isLive={isLive} onEnd={setEnding} />}
          />
        ))}
        {unheld.length > 0 && (
          <li className={dashboard['panel']}>
            <h4 className={dashboard['warning']}>Between machines</h4>
            <StorageTable
              label="Storage nodes that no machine holds"
              nodes={unheld}
              hasDetails={hasDetails}
              status={status}
            />
          </li>
        )}
      </ul>
      <Budgets status={status} nowMs={nowMs} />
      {epoch === undefined && <GetACluster />}
      {dialog}
    </>
  );
}
