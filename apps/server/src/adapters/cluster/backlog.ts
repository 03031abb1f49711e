/**
 * The condition `storage-backlog`: the storage nodes do not keep up with this machine's requests.
 */
import type { Machines } from '@stormglass/control';
import type { Conditions } from '../../data/conditions.ts';

const BACKLOG_MS = 5_000;
const LOOK_MS = 500;

const DETAIL =
  `Requests have waited over ${BACKLOG_MS / 1_000} s for a storage node. If no machine reports another ` +
  'condition, the cluster takes more writes than it can save: send fewer, or give the machines or the engine more cores.';

/** Watches until the returned function is called. */
export function watchBacklog(
  machines: Pick<Machines, 'waits' | 'onChange'>,
  conditions: Conditions,
): () => void {
  let changedAtMs = -Infinity;
  let isSet = false;
  const stopListening = machines.onChange(() => (changedAtMs = performance.now()));
  const timer = setInterval(() => {
    // A request that has waited for the take-over of its node is no backlog.
    const mayBegin = performance.now() - changedAtMs >= BACKLOG_MS;
    isSet = machines.waits().storageMs >= BACKLOG_MS && (isSet || mayBegin);
    conditions.set('storage-backlog', isSet ? DETAIL : undefined);
  }, LOOK_MS).unref();
  return () => {
    clearInterval(timer);
    stopListening();
  };
}
