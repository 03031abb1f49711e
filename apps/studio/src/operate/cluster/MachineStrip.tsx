/**
 * The strip of a cluster on an engine: the engine, and each machine with its workers and storage nodes.
 */
import type { ClusterStatus } from '@stormglass/contract';
import { ChevronDown, ChevronUp, Database } from 'lucide-react';
import { useState } from 'react';
import { Link } from 'wouter';
import { NODES_ADDRESS } from '../../base/address/addresses.ts';
import { useHasRole } from '../../base/backend/use-rights.ts';
import { browserStorage } from '../../base/storage/safe-storage.ts';
import { bytesText, countText } from '../../base/text/format-amount.ts';
import { Button } from '../../base/ui/Button.tsx';
import { EndButtons, type Ending } from './EndMachine.tsx';
import {
  engineText,
  type MachineRow,
  movesText,
  type NodeTile,
  STATE_WORDS,
  unheldNodesOf,
} from './machine-rows.ts';
import { useMachines } from './use-machines.tsx';
import type { WorkerRow } from './worker-rows.ts';
import { WorkerCard } from './WorkerCard.tsx';
import styles from './MachineStrip.module.css';

/** More machines than this get one line each. */
const ROOMY_MACHINES_MAX = 6;

const OPEN_KEY = 'stormglass.machine-strip';
/** In a lower window, such as a projector's, the canvas needs the room. */
const ROOMY_HEIGHT_MIN = 800;

function useIsOpen() {
  const [isOpen, setOpen] = useState(() => {
    const chosen = browserStorage.getItem(OPEN_KEY);
    return chosen === null ? window.innerHeight >= ROOMY_HEIGHT_MIN : chosen === 'open';
  });
  const toggle = (): void => {
    browserStorage.setItem(OPEN_KEY, isOpen ? 'folded' : 'open');
    setOpen(!isOpen);
  };
  return [isOpen, toggle] as const;
}

interface MachineStripProps {
  readonly status: ClusterStatus;
  readonly workers: readonly WorkerRow[];
  readonly isLive: boolean;
}

export function MachineStrip({ status, workers, isLive }: MachineStripProps) {
  const { moves, machines, setEnding, dialog } = useMachines(status, workers);
  const [isOpen, toggle] = useIsOpen();
  const Chevron = isOpen ? ChevronDown : ChevronUp;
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
        <Button variant="plain" size="small" aria-expanded={isOpen} onPress={toggle}>
          <Chevron size={14} aria-hidden />
          {countText(machines.length, 'machine')}
        </Button>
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
          {countText(status.storage.length, 'storage node')} ·{' '}
          {countText(
            status.storage.reduce((sum, { keys }) => sum + keys, 0),
            'key',
          )}
        </span>
        <Link href={NODES_ADDRESS}>Cluster</Link>
        <span role="status" className={styles['news']} data-testid="machine-news">
          {movesText(moves, machines)}
        </span>
      </div>
      {isOpen && (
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
      )}
      {dialog}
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
          <EndButtons machine={machine} isLive={isLive} onEnd={onEnd} />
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
