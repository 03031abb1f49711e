/**
 * When a load balancer should pass a machine over, whatever its workers do.
 */
import { ENGINE_STORE_TIMEOUT_MS } from '@stormglass/runtime';
import type { Machines } from '@stormglass/control';

/**
 * All machines lose the engine together, and requests outlast a short outage. So a machine stays ready for as
 * long as a request would wait: without a ready one, the balancer would refuse them.
 */
export function whyAbsent(
  machines: Pick<Machines, 'isStopping' | 'isIsolated' | 'hasShare' | 'waits'>,
): string | undefined {
  if (machines.isStopping()) return 'This machine is stopping. Use another machine.';
  if (machines.isIsolated())
    return 'This machine cannot reach any other machine. Use another machine.';
  if (machines.waits().engineMs >= ENGINE_STORE_TIMEOUT_MS)
    return 'This machine cannot use the database. Try again in a moment.';
  return machines.hasShare()
    ? undefined
    : 'This machine is joining, and is still taking over its storage nodes. Try again in a moment.';
}
