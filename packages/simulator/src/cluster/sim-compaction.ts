/**
 * A compaction of a simulated single server. In production its scheduler and storage nodes share a process,
 * so no message between them is late. Here they have machines of their own, and wait for the network instead.
 */
import { compactServer, type ServerCompaction } from '@stormglass/runtime';
import type { SimControl } from './sim-control.ts';
import type { SimEnvironment } from './sim-environment.ts';
import type { SimStorage } from './sim-storage.ts';

const POLL_MS = 2;

export interface SimCompaction {
  readonly deps: SimEnvironment;
  readonly control: SimControl;
  readonly storages: readonly SimStorage[];
  /** Ends the workers, and returns a check for whether all are replaced. */
  readonly endWorkers: () => () => boolean;
  /** Called just before the first storage node starts anew. */
  readonly onRaised: () => void;
}

/** Never settles if the server dies first. */
export async function compactSimulated(options: SimCompaction, generation: number): Promise<void> {
  const { deps, control, storages, endWorkers, onRaised } = options;
  const { queue, network, scenario, planted } = deps;
  const until = async (isDone: () => boolean): Promise<void> => {
    while (control.lifetime.isAlive && !isDone()) await queue.wait(POLL_MS);
    if (!control.lifetime.isAlive) await Promise.withResolvers().promise;
  };
  const server = [control, ...storages].map(({ lifetime }) => lifetime.machine);
  const all = [...server, ...scenario.workers.map(({ id }) => id)];
  const isQuiet = (): boolean =>
    server.every((from) => all.every((to) => network.isQuiet(from, to)));
  const nodes = storages.map(({ compacting }) => compacting);
  let isOver = false;
  const settle = async (): Promise<void> => {
    // A late copy of a commit may begin it again, and that commit's messages have copies too.
    for (let round = 0; round < 2; round += 1) {
      await until(isQuiet);
      if (!isOver) await Promise.all(nodes.map((node) => node.settle()));
    }
    await until(isQuiet);
  };
  const parts: ServerCompaction = {
    ...control.compacting,
    renewWorkers: () => until(endWorkers()),
    storages: [
      {
        settle,
        compact: async (next) => {
          onRaised();
          await Promise.all(nodes.map((node) => node.compact(next)));
        },
        resume: () => {
          isOver = true;
          for (const node of nodes) node.resume();
        },
      },
    ],
  };
  // Roles resolve their promises in turns of their own, which the queue does not know of.
  const isUnderWay = (): boolean => control.lifetime.isAlive && !isOver;
  const tick = async (): Promise<void> => {
    while (isUnderWay()) await queue.wait(POLL_MS);
  };
  await Promise.all([compactServer(planted?.compaction?.(parts) ?? parts, generation), tick()]);
}
