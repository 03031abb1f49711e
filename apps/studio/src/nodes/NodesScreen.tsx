/** The Nodes page: what happened to the machines over time, and what each has now. */
import type { ClusterStatus } from '@stormglass/contract';
import { useNowMs } from '../backend/use-now-ms.ts';
import { useHasRole } from '../backend/use-rights.ts';
import { EndButtons } from '../cluster/EndMachine.tsx';
import { engineText, movesText, unheldNodesOf } from '../cluster/machine-rows.ts';
import { useMachines } from '../cluster/use-machines.tsx';
import { useWorkers } from '../cluster/use-workers.ts';
import type { WorkerRow } from '../cluster/worker-rows.ts';
import { ClusterPage } from '../page/ClusterPage.tsx';
import { Headline } from '../dashboard/Headline.tsx';
import { periodOf } from '../dashboard/time-axis.ts';
import { useSpan } from '../dashboard/use-span.tsx';
import { countText } from '../text/format-amount.ts';
import { timeText } from '../text/time-text.ts';
import { Notice } from '../ui/Notice.tsx';
import { Compact } from './Compact.tsx';
import { happeningText, lanesOf, newsOf } from './happenings.ts';
import { Lanes } from './Lanes.tsx';
import { MachineCard, StorageTable } from './MachineCard.tsx';
import { useHappenings } from './use-happenings.ts';
import dashboard from '../dashboard/Dashboard.module.css';
import page from '../page/Page.module.css';
import styles from './Nodes.module.css';

export function NodesScreen() {
  const { status, problem, isLive, workers } = useWorkers();
  return (
    <ClusterPage title="Nodes" place="Nodes">
      {status === undefined ? (
        <p className={page['empty']}>{problem?.detail ?? 'Waiting for the cluster…'}</p>
      ) : (
        <Nodes status={status} workers={workers} isLive={isLive} />
      )}
    </ClusterPage>
  );
}

interface NodesProps {
  readonly status: ClusterStatus;
  readonly workers: readonly WorkerRow[];
  readonly isLive: boolean;
}

function Nodes({ status, workers, isLive }: NodesProps) {
  const { engine, epoch, storage, conditions = [] } = status;
  const { moves, machines, setEnding, dialog } = useMachines(status, workers);
  const mayEnd = useHasRole('owner') && epoch !== undefined;
  const unheld = unheldNodesOf(moves);
  const keys = storage.reduce((sum, node) => sum + node.keys, 0);
  const calm = `${countText(machines.length, 'machine holds', 'machines hold')} ${countText(storage.length - unheld.length, 'storage node')}`;
  return (
    <>
      <Headline
        text={movesText(moves, machines) || calm}
        figure={`${countText(keys, 'key')}, ${countText(workers.length, 'worker')}`}
        details={
          engine === undefined
            ? 'A single server, on its own disk'
            : `epoch ${epoch} · ${engineText(engine)}`
        }
      />
      {conditions.map(({ type, detail }) => (
        <Notice key={type} tone="warning">
          {detail}
        </Notice>
      ))}
      <OverTime status={status} />
      <div className={page['line']}>
        <h3 className={`${page['heading']} ${styles['grow']}`}>Now</h3>
        <Compact status={status} />
      </div>
      <ul className={styles['machines']} aria-label="Machines">
        {machines.map((machine) => (
          <MachineCard
            key={machine.id}
            {...{ machine, status, isLive }}
            actions={mayEnd && <EndButtons machine={machine} isLive={isLive} onEnd={setEnding} />}
          />
        ))}
        {unheld.length > 0 && (
          <li className={dashboard['panel']}>
            <h4 className={dashboard['warning']}>Between machines</h4>
            <StorageTable
              label="Storage nodes that no machine holds"
              nodes={unheld}
              status={status}
            />
          </li>
        )}
      </ul>
      {dialog}
    </>
  );
}

/** Room before the first happening, so that its lane is seen to lead up to it. */
const LEAD_IN_MS = 10_000;

function OverTime({ status }: { readonly status: ClusterStatus }) {
  const nowMs = useNowMs(true, 1_000);
  const { spanMs, control } = useSpan();
  const known = useHappenings();
  const period = periodOf((known[0]?.atMs ?? nowMs) - LEAD_IN_MS, nowMs, spanMs);
  const happenings = known.filter(({ atMs }) => atMs >= period.fromMs);
  const members = (status.machines ?? [])
    .filter(({ state }) => state !== 'joining')
    .map(({ id }) => id);
  return (
    <div className={dashboard['columns']}>
      <section className={dashboard['panel']} aria-label="Machines over time">
        <div className={page['line']}>
          <h3 className={`${page['heading']} ${styles['grow']}`}>
            {newsOf(happenings) ?? 'Over time'}
          </h3>
          {control}
        </div>
        <Lanes lanes={lanesOf(happenings, members, period)} period={period} />
      </section>
      <section className={dashboard['panel']} aria-label="What happened">
        <h3 className={page['heading']}>What happened</h3>
        {happenings.length === 0 ? (
          <p className={page['quiet']}>
            Nothing that the log still has: no machine came or went, and nothing moved.
          </p>
        ) : (
          <ol
            className={`${dashboard['entries']} ${styles['happenings']}`}
            tabIndex={0}
            aria-label="Newest first"
          >
            {happenings.toReversed().map((happening) => (
              <li key={happening.id}>
                <p className={dashboard['entry']}>
                  <b>{happeningText(happening)}</b>
                  <time>{timeText(happening.atMs, new Date(nowMs))}</time>
                </p>
                {[
                  happening.epoch !== undefined && `epoch ${happening.epoch}`,
                  happening.nodes.join(', '),
                ]
                  .filter(Boolean)
                  .join(' · ')}
              </li>
            ))}
          </ol>
        )}
      </section>
    </div>
  );
}
