/** One machine now: its labels, load, workers and storage nodes. */
import type { ClusterStatus } from '@stormglass/contract';
import type { ReactNode } from 'react';
import { type MachineRow, type NodeTile, STATE_WORDS } from '../cluster/machine-rows.ts';
import { WorkerCard } from '../cluster/WorkerCard.tsx';
import { Meter } from '../dashboard/Meter.tsx';
import { bytesText, percentText } from '../../base/text/format-amount.ts';
import dashboard from '../dashboard/Dashboard.module.css';
import page from '../../base/page/Page.module.css';
import styles from './Nodes.module.css';

interface MachineCardProps {
  readonly machine: MachineRow;
  readonly status: ClusterStatus;
  readonly isLive: boolean;
  readonly actions: ReactNode;
  readonly hasDetails: boolean;
}

export function MachineCard({ machine, status, isLive, actions, hasDetails }: MachineCardProps) {
  const { id, address, state, isController, busy, workers, nodes } = machine;
  const { labels = [], release } = status.machines?.find((candidate) => candidate.id === id) ?? {};
  return (
    <li
      className={`${dashboard['panel']} ${styles['machine']}`}
      data-testid={`machine-${id}`}
      data-state={state}
    >
      <div className={page['line']}>
        <h4 className={styles['name']}>{id}</h4>
        {isController && status.engine !== undefined && (
          <span className={page['badge']}>controller</span>
        )}
        {state !== 'ready' && <span className={dashboard['warning']}>{STATE_WORDS[state]}</span>}
        <span className={styles['actions']}>{actions}</span>
      </div>
      <div className={page['line']}>
        <Meter share={busy}>{`${percentText(busy)} busy`}</Meter>
        <span className={page['quiet']}>
          {[address, `release ${release}`].filter(Boolean).join(' · ')}
        </span>
      </div>
      <p className={page['quiet']}>
        {labels.length === 0 ? 'No labels' : 'Labels: '}
        <b className={page['heading']}>{labels.join(', ')}</b>
      </p>
      <ul className={styles['workers']} aria-label={`Workers of ${id}`}>
        {workers.map((worker) => (
          <li key={worker.id}>
            <WorkerCard worker={worker} canKill={isLive} />
          </li>
        ))}
      </ul>
      <StorageTable
        label={`Storage nodes of ${id}`}
        nodes={nodes}
        status={status}
        hasDetails={hasDetails}
      />
    </li>
  );
}

interface StorageTableProps {
  readonly label: string;
  readonly nodes: readonly NodeTile[];
  readonly status: ClusterStatus;
  /** With terms, shares of the ring and tombstones. */
  readonly hasDetails: boolean;
}

const PLAIN_COLUMNS = ['Keys', 'Data', 'Memory'];

const numberText = (count: number | undefined): string => count?.toLocaleString('en') ?? '–';

export function StorageTable({ label, nodes, status, hasDetails }: StorageTableProps) {
  if (nodes.length === 0) return <p className={page['quiet']}>It holds no storage node.</p>;
  return (
    <div className={dashboard['scroller']} tabIndex={0}>
      <table className={dashboard['table']} aria-label={label}>
        <thead>
          <tr>
            <th>Node</th>
            {(hasDetails ? ['Term', 'Ring', ...PLAIN_COLUMNS, 'Tombstones'] : PLAIN_COLUMNS).map(
              (title) => (
                <th key={title} data-number>
                  {title}
                </th>
              ),
            )}
          </tr>
        </thead>
        <tbody>
          {nodes.map(({ id, keys, bytes, from }) => {
            const {
              term,
              ringShare = 0,
              tier,
              memoryBytes,
              tombstones,
            } = status.storage.find((one) => one.id === id) ?? {};
            return (
              <tr key={id} data-testid={`storage-${id}`}>
                <th scope="row">
                  {id} {from !== undefined && <span className={styles['from']}>from {from}</span>}
                </th>
                {hasDetails && <td data-number>{numberText(term)}</td>}
                {hasDetails && <td data-number>{percentText(ringShare)}</td>}
                <td data-number>{numberText(keys)}</td>
                <td data-number title={tier && `On ${tier}`}>
                  {bytesText(bytes)}
                </td>
                <td data-number>{memoryBytes === undefined ? '–' : bytesText(memoryBytes)}</td>
                {hasDetails && <td data-number>{numberText(tombstones)}</td>}
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}
