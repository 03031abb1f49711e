/**
 * One worker: its executors, its cache, and the button that kills it so that people can watch the
 * recovery.
 */
import { killWorker } from '@stormglass/client';
import { Skull } from 'lucide-react';
import { type MouseEvent, useState } from 'react';
import { Link, useLocation } from 'wouter';
import { workerAddress } from '../../base/address/addresses.ts';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { useHasRole } from '../../base/backend/use-rights.ts';
import { IconButton } from '../../base/ui/Button.tsx';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { bytesText, countText, durationText } from '../../base/text/format-amount.ts';
import { executorWords } from './executor-words.ts';
import type { ExecutorRow, WorkerRow } from './worker-rows.ts';
import { useWorkerEnds, workerEndText } from '../../base/backend/worker-ends.ts';
import styles from './Cluster.module.css';

/** For this long a card says that its worker has ended. */
const REPLACED_MS = 600_000;

interface WorkerCardProps {
  readonly worker: WorkerRow;
  readonly canKill: boolean;
}

export function WorkerCard({ worker, canKill }: WorkerCardProps) {
  const { id, state, executors, keys, bytes, hitRate, reads } = worker;
  const mayKill = useHasRole('present');
  const [isAsking, setIsAsking] = useState(false);
  const end = useWorkerEnds().findLast((one) => one.id === id);
  const now = nowOf(useBackend());
  const [, navigate] = useLocation();
  function open({ target, currentTarget }: MouseEvent) {
    // React also bubbles the clicks of the dialog, which is not inside the card.
    const isInCard = target instanceof Element && currentTarget.contains(target);
    if (isInCard && target.closest('a, button') === null) navigate(workerAddress(id));
  }
  return (
    <div
      className={styles['worker']}
      data-testid={`worker-${id}`}
      data-state={state}
      data-stuck={worker.isStuck || undefined}
      onClick={open}
    >
      <Link
        href={workerAddress(id)}
        className={styles['name']}
        aria-label={`Worker ${id}`}
        title={
          worker.pid === undefined
            ? undefined
            : `process ${worker.pid}${worker.isJailed ? ', jailed' : ''}`
        }
      >
        {id}
      </Link>
      {state !== 'running' && <span className={styles['state']}>{state}</span>}
      {end && state === 'running' && now.getTime() - Date.parse(end.at) < REPLACED_MS && (
        <span className={styles['state']} title={workerEndText(end, now)}>
          replaced
        </span>
      )}
      {worker.isStuck && state === 'running' && (
        <span
          className={styles['state']}
          title="One call blocks its thread: nothing else runs here"
        >
          stuck
        </span>
      )}
      <ul className={styles['executors']} aria-label={`Executors of ${id}`}>
        {executors.map((executor) => (
          <ExecutorMark key={executor.id} executor={executor} />
        ))}
      </ul>
      <span
        className={styles['quiet']}
        title={bytes === undefined ? undefined : `${bytesText(bytes)} in the cache`}
      >
        {keys === undefined ? 'cache –' : countText(keys, 'key')}
      </span>
      <span className={styles['quiet']} title={`${countText(reads, 'read')} so far`}>
        {hitRate === undefined ? 'no reads' : `${Math.round(hitRate * 100)} % hits`}
      </span>
      {mayKill && (
        <IconButton
          label={`Kill worker ${id}`}
          data-testid={`kill-${id}`}
          isDisabled={!canKill || state !== 'running'}
          onPress={() => {
            setIsAsking(true);
          }}
        >
          <Skull size={14} aria-hidden />
        </IconButton>
      )}
      {isAsking && <KillDialog worker={id} onClose={() => setIsAsking(false)} />}
    </div>
  );
}

function ExecutorMark({ executor }: { readonly executor: ExecutorRow }) {
  const { id, isBusy, running, computing } = executor;
  const words = executorWords(executor);
  const text =
    computing === undefined
      ? (running[0] ?? id.split('/').at(-1))
      : `${computing.function} ${durationText(computing.durationMs * 1_000)}`;
  return (
    <li
      className={styles['executor']}
      data-busy={isBusy || undefined}
      data-computing={computing !== undefined || undefined}
      title={`${id}: ${words}`}
    >
      <span className="visually-hidden">
        {id} {words}
      </span>
      <span aria-hidden>{text}</span>
    </li>
  );
}

function KillDialog({
  worker,
  onClose,
}: {
  readonly worker: string;
  readonly onClose: () => void;
}) {
  const backend = useBackend();
  const kill = async () => {
    const response = await killWorker(backend, worker);
    return response.ok ? undefined : response.problem.detail;
  };
  return (
    <ActionDialog
      title={`Kill worker ${worker}?`}
      action={`Kill ${worker}`}
      cancel="Keep it"
      variant="danger"
      perform={kill}
      onClose={onClose}
    >
      <p>
        Its process ends immediately, with its cache and the functions that run on it. The server
        starts a new one, and runs that were affected start another attempt. Nothing that was
        acknowledged is lost.
      </p>
    </ActionDialog>
  );
}
