/**
 * The condition `storage-backlog`: a storage node leaves this machine's requests unanswered, and why.
 */
import type { Machines } from '@stormglass/control';
import type { MachineId, StorageId } from '@stormglass/core';
import { CONTROLLER } from '@stormglass/runtime';
import type { Conditions } from '../../data/conditions.ts';

const BACKLOG_MS = 5_000;
const LOOK_MS = 500;

const WAITING = `Requests have waited over ${BACKLOG_MS / 1_000} s for a storage node.`;

type Watched = Pick<Machines, 'self' | 'view' | 'waits' | 'onChange' | 'isLinked' | 'isQuiet'>;

/** In the order in which one leads to the next: a take-over waits for a silent machine, or for the engine. */
function causeOf({ self, view, waits, isLinked, isQuiet }: Watched): string {
  const { machines, holders } = view();
  const nodesOf = (machine: MachineId): StorageId[] =>
    [...holders].flatMap(([id, holder]) =>
      id !== CONTROLLER && holder.machine === machine ? id : [],
    );
  const holding = machines.filter(({ id }) => nodesOf(id).length > 0);
  const silent = holding.filter(({ id }) => id !== self && (!isLinked(id) || isQuiet(id)));
  const stalled = holding.filter(({ id, trouble }) =>
    id === self ? waits().engineMs > 0 : trouble === 'stalled',
  );
  const causes = [
    ...silent.map(
      ({ id }) =>
        `${id} does not answer, and holds ${nodesOf(id).join(', ')} until its lease expires.`,
    ),
    ...stalled.map(
      ({ id }) => `The database does not answer ${id}: see the condition engine-unreachable.`,
    ),
    ...machines.flatMap(({ id, takingOver }) =>
      takingOver === undefined ? [] : `${id} is still taking over ${takingOver.join(', ')}.`,
    ),
  ];
  return causes.length > 0
    ? causes.join(' ')
    : 'The cluster receives more writes than it can save: send fewer, or give the machines ' +
        'or the database more cores.';
}

/** Watches until the returned function is called. */
export function watchBacklog(machines: Watched, conditions: Conditions): () => void {
  let changedAtMs = -Infinity;
  let isSet = false;
  const stopListening = machines.onChange(() => (changedAtMs = performance.now()));
  const timer = setInterval(() => {
    // A request that has waited for the take-over of its node is no backlog.
    const mayBegin = performance.now() - changedAtMs >= BACKLOG_MS;
    isSet = machines.waits().storageMs >= BACKLOG_MS && (isSet || mayBegin);
    conditions.set('storage-backlog', isSet ? `${WAITING} ${causeOf(machines)}` : undefined);
  }, LOOK_MS).unref();
  return () => {
    clearInterval(timer);
    stopListening();
  };
}
