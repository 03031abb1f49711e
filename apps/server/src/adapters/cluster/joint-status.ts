/**
 * The status of the whole cluster, joined from those of its machines.
 */
import { type ClusterStatus, type Condition, type MachineStatus } from '@stormglass/contract';
import { type Machines, type OwnStatus, upgradeOf } from '@stormglass/control';
import type { MachineId, StorageId } from '@stormglass/core';
import { CONTROLLER } from '@stormglass/runtime';
import type { Cluster } from './cluster.ts';
import { detectPythonVersion } from './load-python.ts';
import { askAllMachines, GET_STATUS, machineIdsOf, statusOfMachine } from './machine-calls.ts';
import { releaseOf } from './release.ts';

type NodeStatus = ClusterStatus['storage'][number];

/** By space, what each storage node has said last. It stands in while the node moves. */
const lastUsage = new WeakMap<Cluster, Map<StorageId, NodeStatus>>();

/** The incarnation in which each machine has last answered this one. */
const lastAnswered = new WeakMap<Machines, Map<MachineId, number>>();

/** The members that say they are starting, and those too busy with it to have given any answer yet. */
function startingOf(
  machines: Machines,
  answers: ReadonlyMap<MachineId, OwnStatus | null>,
): ReadonlySet<MachineId> {
  const answered = lastAnswered.get(machines) ?? new Map<MachineId, number>();
  lastAnswered.set(machines, answered);
  const members = machines.view().machines;
  for (const { id, incarnation } of members) if (answers.get(id)) answered.set(id, incarnation);
  const starting = members.filter(
    ({ id, incarnation, state }) =>
      answers.get(id) === null ||
      (state === 'ready' &&
        answered.get(id) !== incarnation &&
        machines.isLinked(id) &&
        !machines.isQuiet(id)),
  );
  return new Set(starting.map(({ id }) => id));
}

/** One condition of each type. It names its machines, unless all have it. */
function conditionsOf(parts: ReadonlyMap<MachineId, OwnStatus>): Condition[] {
  const all = [...parts].flatMap(([machine, { conditions = [] }]) =>
    conditions.map((one) => ({ machine, ...one })),
  );
  return Array.from(
    Map.groupBy(all, ({ type }) => type),
    ([type, found]) => {
      const where = found.map(({ machine }) => machine).join(', ');
      const detail = found[0]?.detail ?? '';
      return { type, detail: found.length === parts.size ? detail : `${where}: ${detail}` };
    },
  );
}

function onlyMachine(main: Cluster, { workers }: OwnStatus): MachineStatus {
  const executors = workers.flatMap((worker) => worker.executors);
  const used = executors.reduce((sum, { utilisation }) => sum + utilisation, 0);
  const busy = used / Math.max(1, executors.length);
  const labels = [...(main.labels ?? [])];
  return {
    id: main.machines.self,
    state: 'ready',
    isController: true,
    release: releaseOf(),
    labels,
    busy,
  };
}

/** @param inSpace the space whose keys and bytes the storage nodes report */
export async function statusOfCluster(main: Cluster, inSpace: Cluster): Promise<ClusterStatus> {
  const { machines, ring } = main;
  const engine = machines.engine();
  if (engine === undefined) {
    const python = await detectPythonVersion(main.loadPython);
    const own = await statusOfMachine(main, inSpace.space);
    const generation = main.compactor.generation();
    const only = { ...onlyMachine(main, own), python };
    return { version: releaseOf(), ...own, generation, python, machines: [only] };
  }
  const asked = machineIdsOf(main);
  const answers = await askAllMachines(main, GET_STATUS, inSpace.space);
  // The membership may have changed while the machines were asked.
  const view = machines.view();
  const parts = new Map<MachineId, OwnStatus>();
  for (const { id } of view.machines) {
    const part = answers.get(id);
    if (part) parts.set(id, part);
  }
  const starting = startingOf(machines, answers);
  const all = [...parts.values()];
  const usage = lastUsage.get(inSpace) ?? new Map<StorageId, NodeStatus>();
  lastUsage.set(inSpace, usage);
  for (const node of all.flatMap(({ storage }) => storage)) usage.set(node.id, node);
  const conditions = conditionsOf(parts);
  const takingOver = new Set(view.machines.flatMap((machine) => machine.takingOver ?? []));
  const { failedStarts } = all.find((part) => part.failedStarts !== undefined) ?? {};
  return {
    version: releaseOf(),
    startedAt: new Date(main.startedAtMs).toISOString(),
    machines: view.machines.map(({ id, address, state, release, labels = [], python, busy }) => ({
      id,
      address,
      state: starting.has(id) ? 'joining' : state,
      isController: view.holders.get(CONTROLLER)?.machine === id,
      release,
      labels: [...labels],
      python,
      busy,
      ...(asked.includes(id) &&
        !answers.has(id) &&
        state !== 'joining' &&
        !starting.has(id) && { isSilent: true }),
    })),
    python: view.machines.find(({ id }) => id === view.holders.get(CONTROLLER)?.machine)?.python,
    epoch: view.epoch,
    generation: view.generation,
    ...upgradeOf(view),
    engine,
    workers: all.flatMap(({ workers }) => workers),
    spares: all.flatMap(({ spares }) => spares),
    ...(failedStarts !== undefined && { failedStarts }),
    ...(conditions.length > 0 && { conditions }),
    budgets: all.flatMap(({ budgets = [] }) => budgets),
    files: all.flatMap(({ files = [] }) => files),
    work: all.find(({ work }) => work !== undefined)?.work,
    storage: ring.nodes.map((id) => {
      const { keys = 0, bytes = 0, tombstones, memoryBytes } = usage.get(id) ?? {};
      const holder = view.holders.get(id);
      return {
        id,
        ...holder,
        ...(takingOver.has(id) && { isTakingOver: true }),
        ringShare: ring.shareOf(id),
        keys,
        bytes,
        tombstones,
        memoryBytes,
        tier: 'disk',
      };
    }),
    schedulers: all.flatMap(({ schedulers }) => schedulers),
  };
}
