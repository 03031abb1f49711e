/**
 * The strip of a cluster on an engine: the engine, and each machine with its workers and storage nodes.
 */
import { killMachine, stopMachine } from '@stormglass/client';
import type { ClusterStatus } from '@stormglass/contract';
import { Database } from 'lucide-react';
import { useState } from 'react';
import { useBackend } from '../backend/backend.ts';
import { useHasRole } from '../backend/use-rights.ts';
import { bytesText, countText } from '../text/format-amount.ts';
import { ActionDialog } from '../ui/ActionDialog.tsx';
import { Button } from '../ui/Button.tsx';
import { useCluster } from './cluster-store.ts';
import {
  engineText,
  type Killed,
  type MachineRow,
  machineRowsOf,
  movesAfter,
  movesText,
  NO_MOVES,
  type NodeTile,
  unheldNodesOf,
} from './machine-rows.ts';
import type { WorkerRow } from './worker-rows.ts';
import { WorkerCard } from './WorkerCard.tsx';
import styles from './MachineStrip.module.css';

/** More machines than this get one line each. */
const ROOMY_MACHINES_MAX = 6;

const STATE_WORDS: Readonly<Record<MachineRow['state'], string | undefined>> = {
  ready: undefined,
  joining: 'joining',
  draining: 'stopping',
  silent: 'no answer',
  killed: 'killed',
};

interface Ending {
  readonly machine: MachineRow;
  readonly how: 'stop' | 'kill';
}

interface MachineStripProps {
  readonly status: ClusterStatus;
  readonly workers: readonly WorkerRow[];
  readonly isLive: boolean;
}

export function MachineStrip({ status, workers, isLive }: MachineStripProps) {
  const receivedMs = useCluster((state) => state.receivedMs);
  const [moves, setMoves] = useState(NO_MOVES);
  if (moves.status !== status) setMoves(movesAfter(moves, status, receivedMs));
  const [ending, setEnding] = useState<Ending>();
  const [killed, setKilled] = useState<Killed>();
  const machines = machineRowsOf(moves, workers, killed);
  const unheld = unheldNodesOf(moves);
  const isCrowded = machines.length > ROOMY_MACHINES_MAX;
  const fault = status.conditions?.find(({ type }) => type.startsWith('engine-'));
  const isEngineAway = status.conditions?.some(({ type }) => type === 'engine-unreachable');
  return (
    <section
      aria-label="Cluster"
      className={styles['strip']}
      data-testid="cluster-strip"
      data-crowded={isCrowded || undefined}
      data-stale={!isLive || undefined}
    >
      <div className={styles['summary']}>
        {status.engine !== undefined && (
          <span
            className={styles['engine']}
            data-testid="engine"
            data-fault={fault !== undefined || undefined}
          >
            <Database size={12} aria-hidden />
            {isEngineAway === true ? 'The engine does not answer' : engineText(status.engine)}
          </span>
        )}
        <span>
          {countText(machines.length, 'machine')} ·{' '}
          {countText(status.storage.length, 'storage node')} ·{' '}
          {countText(
            status.storage.reduce((sum, { keys }) => sum + keys, 0),
            'key',
          )}
        </span>
        <span role="status" className={styles['news']} data-testid="machine-news">
          {movesText(moves, machines)}
        </span>
      </div>
      <ul className={styles['machines']} aria-label="Machines">
        {machines.map((machine) => (
          <MachineCard key={machine.id} machine={machine} isLive={isLive} onEnd={setEnding} />
        ))}
        {unheld.length > 0 && (
          <li className={styles['machine']} data-state="moving">
            <span className={styles['state']}>Between machines</span>
            <Nodes nodes={unheld} label="Storage nodes that no machine holds" />
          </li>
        )}
      </ul>
      {ending !== undefined && (
        <EndDialog
          {...ending}
          isLast={machines.length === 1}
          onKilled={() => setKilled({ machine: ending.machine.id, epoch: status.epoch })}
          onClose={() => setEnding(undefined)}
        />
      )}
    </section>
  );
}

interface MachineCardProps {
  readonly machine: MachineRow;
  readonly isLive: boolean;
  readonly onEnd: (ending: Ending) => void;
}

function MachineCard({ machine, isLive, onEnd }: MachineCardProps) {
  const { id, address, state, isController, busy, workers, nodes } = machine;
  const mayEnd = useHasRole('owner');
  const facts = [address, `${Math.round(busy * 100)} % busy`].filter(Boolean).join(', ');
  const button = (how: Ending['how'], text: string, isPossible: boolean) => (
    <Button
      variant="plain"
      size="small"
      aria-label={`${text} machine ${id}`}
      data-testid={`${how}-${id}`}
      isDisabled={!isLive || !isPossible}
      onPress={() => onEnd({ machine, how })}
    >
      {text}
    </Button>
  );
  return (
    <li className={styles['machine']} data-testid={`machine-${id}`} data-state={state}>
      <div className={styles['title']}>
        <span className={styles['name']} title={facts}>
          {id}
        </span>
        {isController && (
          <span
            className={styles['controller']}
            title="It runs what the cluster has only once, such as the log and the history"
          >
            controller
          </span>
        )}
        {state !== 'ready' && <span className={styles['state']}>{STATE_WORDS[state]}</span>}
      </div>
      <Nodes nodes={nodes} label={`Storage nodes of ${id}`} />
      <ul className={styles['workers']} aria-label={`Workers of ${id}`}>
        {workers.map((worker) => (
          <li key={worker.id}>
            <WorkerCard worker={worker} canKill={isLive} isCompact />
          </li>
        ))}
      </ul>
      {mayEnd && (
        <div className={styles['actions']}>
          {button('stop', 'Stop', state === 'ready')}
          {button('kill', 'Kill', state === 'ready' || state === 'draining')}
        </div>
      )}
    </li>
  );
}

function Nodes({ nodes, label }: { readonly nodes: readonly NodeTile[]; readonly label: string }) {
  return (
    <ul className={styles['nodes']} aria-label={label}>
      {nodes.map(({ id, keys, bytes, from }) => (
        <li
          key={id}
          className={styles['node']}
          data-testid={`storage-${id}`}
          data-moved={from !== undefined || undefined}
          title={`Storage node ${id}: ${countText(keys, 'key')}, ${bytesText(bytes)}${from === undefined ? '' : `; came from ${from}`}`}
        >
          {id}
        </li>
      ))}
    </ul>
  );
}

interface EndDialogProps extends Ending {
  readonly isLast: boolean;
  readonly onKilled: () => void;
  readonly onClose: () => void;
}

function EndDialog({ machine, how, isLast, onKilled, onClose }: EndDialogProps) {
  const backend = useBackend();
  const { id, nodes, isController } = machine;
  const verb = how === 'kill' ? 'Kill' : 'Stop';
  const held = countText(nodes.length, 'storage node');
  const end = async () => {
    const response = await (how === 'kill' ? killMachine : stopMachine)(backend, id);
    if (!response.ok) return response.problem.detail;
    if (how === 'kill') onKilled();
    return undefined;
  };
  const consequence =
    how === 'kill'
      ? `Its process ends at once. When its lease has run out, the others take its ${held}; requests for their keys wait until then.`
      : `It hands its ${held} to the others, finishes its runs and exits.`;
  return (
    <ActionDialog
      title={`${verb} machine ${id}?`}
      action={`${verb} ${id}`}
      cancel="Keep it"
      variant="danger"
      perform={end}
      onClose={onClose}
    >
      <p>
        {isLast ? 'It is the last machine, so nothing answers until one starts.' : consequence}{' '}
        Nothing that was acknowledged is lost.
      </p>
      {isController && !isLast && (
        <p>Another machine becomes the controller, and this page connects to it.</p>
      )}
    </ActionDialog>
  );
}
