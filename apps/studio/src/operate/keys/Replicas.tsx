/** The places of a key in storage: the ring, its owner and replicas as they converge, and the tier below. */
import { deleteKeyReplicas, putKeyReplicas } from '@stormglass/client';
import type { ClusterStatus, KeyReplicas } from '@stormglass/contract';
import { type Key, MAIN_SPACE } from '@stormglass/core';
import { Database } from 'lucide-react';
import { useEffect, useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { reloadQueries } from '../../base/backend/queries.ts';
import { useAuth, useMayChange } from '../../base/backend/use-rights.ts';
import { VersionTable } from '../../base/clock-glyph/VersionTable.tsx';
import { useCluster, watchCluster } from '../cluster/cluster-store.ts';
import { engineText } from '../cluster/machine-rows.ts';
import { Notice } from '../../base/ui/Notice.tsx';
import { Select } from '../../base/ui/Select.tsx';
import { arcsOf, type ReplicaRow, replicasText } from './replica-view.ts';
import { Ring } from './Ring.tsx';
import { useReplicas } from './use-replicas.ts';
import dashboard from '../dashboard/Dashboard.module.css';
import page from '../../base/page/Page.module.css';
import styles from './Replicas.module.css';

export function Replicas({ name }: { readonly name: Key }) {
  const backend = useBackend();
  useEffect(() => watchCluster(backend), [backend]);
  const status = useCluster((state) => state.status);
  const { answer, rows, problem } = useReplicas(name);
  if (answer === undefined || status === undefined)
    return problem === undefined ? null : <p className={page['quiet']}>{problem.detail}</p>;
  return (
    <section className={dashboard['panel']} aria-label="Replicas">
      <h3 className={page['heading']} data-testid="replicas-state">
        {replicasText(rows)}
      </h3>
      <div className={styles['picture']}>
        <div>
          <ul className={styles['nodes']} aria-label="Storage nodes that have it">
            {rows.map((row) => (
              <Replica key={row.storage} row={row} tier={answer.tier} />
            ))}
          </ul>
          <Engine engine={status.engine} />
          {rows.length > 1 && (
            <VersionTable
              title="The versions of the replicas"
              groups={rows.map(({ storage, version }) => ({ rows: [{ label: storage, version }] }))}
            />
          )}
        </div>
        <div className={styles['why']}>
          <p>{answer.why}</p>
          <Count answer={answer} nodes={status.storage.length} />
        </div>
        <Ring arcs={arcsOf(status.storage, rows)} />
      </div>
    </section>
  );
}

interface ReplicaProps {
  readonly row: ReplicaRow;
  readonly tier: KeyReplicas['tier'];
}

function Replica({ row, tier }: ReplicaProps) {
  const { storage, machine, role, preview, behind, activity } = row;
  const where = tier === 'memory' ? 'in memory' : 'loaded for this page';
  return (
    <li className={styles['node']} data-role={role} data-testid={`replica-${storage}`}>
      <p className={styles['title']}>
        <b>{storage}</b>
        <span className={page['quiet']}>
          {role}
          {machine !== undefined && ` on ${machine}`}
          {role === 'owner' && `, ${where}`}
        </span>
      </p>
      {preview !== undefined && (
        <p className="ellipsis" title={preview}>
          <span className={page['quiet']}>value</span> <code>{preview}</code>
        </p>
      )}
      <p className={behind.length > 0 ? dashboard['warning'] : undefined}>
        {behind.length === 0
          ? 'has every write'
          : `behind ${behind.length > 3 ? `${behind.length} others` : behind.join(', ')}`}
      </p>
      <p className={styles['activity']}>{activity}</p>
    </li>
  );
}

function Engine({ engine }: Pick<ClusterStatus, 'engine'>) {
  return (
    <p className={styles['engine']}>
      <Database size={16} aria-hidden />
      <span>
        <b>{engine === undefined ? 'Disk' : 'Engine'}</b>{' '}
        {engine !== undefined && `${engineText(engine)}. `}
        Each node saves a write here before it answers.
      </span>
    </p>
  );
}

const POLICY = 'policy';

function Count({ answer, nodes }: { readonly answer: KeyReplicas; readonly nodes: number }) {
  const backend = useBackend();
  const mayChange = useMayChange();
  const isMain = useAuth(({ space }) => (space?.space ?? MAIN_SPACE) === MAIN_SPACE);
  const [refusal, setRefusal] = useState<string>();
  if (!mayChange || !isMain) return null;
  const fixed = Array.from({ length: nodes }, (_, at) => ({
    id: String(at + 1),
    label: at === 0 ? '1, the owner alone' : `${at + 1}, the owner included`,
  }));
  async function choose(id: string) {
    const response = await (id === POLICY
      ? deleteKeyReplicas(backend, answer.key)
      : putKeyReplicas(backend, answer.key, Number(id)));
    setRefusal(response.ok ? undefined : response.problem.detail);
    await reloadQueries(backend);
  }
  return (
    <>
      <Select
        label="Number of replicas"
        data-testid="replica-count"
        choices={[{ id: POLICY, label: 'Left to the policy' }, ...fixed]}
        value={String(answer.count ?? POLICY)}
        onChange={(id) => void choose(id)}
      />
      {refusal !== undefined && <Notice tone="danger">{refusal}</Notice>}
    </>
  );
}
