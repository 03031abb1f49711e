/** The one outcome that colours a node from afar. Pure. */
import type { NodeRun, NodeStatus, ReadRecord } from '@stormglass/contract';

type OutcomeLook = NodeStatus | 'conflict' | ReadRecord['outcome'];

/** Among the reads of a node that succeeded, the rarest kind counts. */
const RAREST_FIRST = ['upstream', 'miss', 'hit'] as const;

export function outcomeLookOf(
  { status, reads, timedOut }: NodeRun,
  hasConflict: boolean,
): OutcomeLook {
  if (status !== 'succeeded') return status;
  if (timedOut === true) return 'cancelled';
  if (hasConflict) return 'conflict';
  return RAREST_FIRST.find((kind) => reads.some(({ outcome }) => outcome === kind)) ?? status;
}
