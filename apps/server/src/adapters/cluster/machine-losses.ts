/**
 * Logs one warning on this machine for each other machine that is lost, once its storage nodes are held
 * again.
 */
import { type ClusterView, CONTROLLER, type MachineView } from '@stormglass/runtime';
import type { Logger } from 'pino';
import { lostBetween } from './machine-events.ts';

const CAUSES = {
  silent: 'It stopped reporting to the database: it has died, hangs, or cannot reach the database.',
  unlinked: 'It could not reach other machines.',
  stalled: "Its database writes hung, while other machines' writes succeeded.",
};

interface Loss {
  readonly machine: MachineView;
  readonly stores: readonly string[];
  readonly endedMs: number;
}

function warnOf({ machine, stores }: Loss, waitedMs: number, view: ClusterView, log: Logger): void {
  const { id, address, leaseMs, trouble = 'silent' } = machine;
  // Nobody is ended before its lease has passed, and the nodes serve a moment after they have a holder.
  const awayMs = Math.round(leaseMs + waitedMs);
  const nodes = stores.filter((store) => store !== CONTROLLER);
  const heirs = [...new Set(nodes.map((node) => view.holders.get(node)?.machine))].join(', ');
  const sentences = [
    `Machine ${id} at ${address} is lost. ${CAUSES[trouble]}`,
    nodes.length > 0 &&
      'The keys of its ' +
        `${nodes.length === 1 ? 'storage node' : `${nodes.length} storage nodes`} were ` +
        `unavailable for ${(awayMs / 1_000).toFixed(1)} s or more, and are now on ${heirs}.`,
    stores.includes(CONTROLLER) &&
      `${view.holders.get(CONTROLLER)?.machine} is the controller now.`,
  ];
  log.warn({ machine: id, address, cause: trouble, awayMs }, sentences.filter(Boolean).join(' '));
}

/** Returns the listener for changes of the membership. */
export function logLosses(
  log: Logger,
  nowMs: () => number,
): (view: ClusterView, before: ClusterView) => void {
  const losses = new Set<Loss>();
  return (view, before) => {
    for (const machine of lostBetween(before, view)) {
      const held = [...before.holders].filter(([, holder]) => holder.machine === machine.id);
      losses.add({ machine, stores: held.map(([store]) => store), endedMs: nowMs() });
    }
    for (const loss of losses) {
      if (!loss.stores.every((store) => view.holders.has(store))) continue;
      losses.delete(loss);
      warnOf(loss, nowMs() - loss.endedMs, view, log);
    }
  };
}
