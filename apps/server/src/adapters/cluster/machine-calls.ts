/**
 * The controller's calls to one machine: its status, and changes of its workers and of its process. A
 * server without an engine is the machine `m1`, and asks itself in the same way.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { type WorkerStatus } from '@stormglass/contract';
import {
  type Calls,
  machineTopics,
  type OwnStatus,
  PREPARE_WAIT_MS,
  type Topic,
} from '@stormglass/control';
import {
  type Failure,
  fail,
  type MachineId,
  machineOfWorker,
  MAIN_SPACE,
  succeed,
  type Result,
  type SpaceId,
  type StorageId,
  type WorkerId,
} from '@stormglass/core';
import { lastBackupOf } from '../../data/last-backup.ts';
import { type Cluster, healthOfCluster } from './cluster.ts';
import { gaugesOf } from './gauges.ts';

/** A storage node that is moving, or whose machine has no lease, does not answer. */
const USAGE_WAIT_MS = 250;
const PREPARE_POLL_MS = 20;

interface MachineCall<Request, Answer> {
  readonly topic: Topic<Request, Answer>;
  readonly handle: (cluster: Cluster, request: Request) => Answer | Promise<Answer>;
}

const machineCall = <Request, Answer>(
  topic: Topic<Request, Answer>,
  handle: NoInfer<MachineCall<Request, Answer>['handle']>,
): MachineCall<Request, Answer> => ({ topic, handle });

export const machineIdsOf = (cluster: Cluster): readonly MachineId[] =>
  cluster.machines.view().machines.map(({ id }) => id);

/** The machine that would have a worker of this name; `undefined` if that is not a member. */
export function homeOf(cluster: Cluster, worker: WorkerId): MachineId | undefined {
  if (cluster.machines.isAlone) return cluster.machines.self;
  return machineIdsOf(cluster).find((id) => id === machineOfWorker(worker));
}

function heldNodesOf({ machines, ring }: Cluster): readonly StorageId[] {
  const { holders } = machines.view();
  return ring.nodes.filter((id) => holders.get(id)?.machine === machines.self);
}

/** Only the machine that runs a call knows its space, and any machine may show the joint status. */
const withCallsOf = (space: SpaceId, { client }: Cluster, worker: WorkerStatus): WorkerStatus => ({
  ...worker,
  executors: worker.executors.map(({ computing, ...executor }) =>
    computing !== undefined && client.spaceOfRun(computing.invocation) === space
      ? { ...executor, computing }
      : executor,
  ),
});

/** Asks no other machine. @param space the space whose keys, bytes and computing calls are reported */
export async function statusOfMachine(cluster: Cluster, space: SpaceId): Promise<OwnStatus> {
  const { client, ring, machines } = cluster;
  const machine = machines.self;
  const gauges = space === MAIN_SPACE ? await gaugesOf(cluster)?.read() : undefined;
  const health = await healthOfCluster(cluster);
  const workers = health.workers.map((worker) => withCallsOf(space, cluster, worker));
  const [shares, { running, waiting, completed }] = await Promise.all([
    machines.isAlone
      ? client.usageByNode(space)
      : client.usageOfNodes(space, heldNodesOf(cluster), USAGE_WAIT_MS),
    client.schedulerStatus(),
  ]);
  const scheduler = machines.isAlone ? 'scheduler' : `scheduler/${machine}`;
  return {
    ...health,
    ...gauges,
    ...(cluster.folder && { lastBackupAt: lastBackupOf(cluster.folder.path) }),
    workers: workers.map((worker) =>
      worker.machine === undefined ? { ...worker, machine } : { ...worker, lentTo: machine },
    ),
    spares: health.spares.map((spare) => ({ ...spare, machine })),
    storage: shares.map(({ id, keys, bytes, totals }) => ({
      id,
      machine,
      term: totals.term,
      tombstones: totals.tombstones,
      memoryBytes: totals.memoryBytes,
      ringShare: ring.shareOf(id),
      keys,
      bytes,
      tier: 'disk',
    })),
    schedulers: [{ id: scheduler, machine, running, waiting, completed }],
  };
}

export const GET_STATUS = machineCall(machineTopics.status, statusOfMachine);

export const LIST_WORKERS = machineCall(machineTopics.workers, ({ supervisor }) =>
  supervisor.workers().map(({ id }) => id),
);

export const LIST_REFUSED = machineCall(
  machineTopics.refused,
  ({ refusedRequests }, { space, fromMs, calls }) =>
    calls === undefined
      ? refusedRequests.since(space, fromMs)
      : refusedRequests.bySecond(space, calls, fromMs),
);

export const LIST_USE = machineCall(machineTopics.use, async ({ supervisor }, space) => {
  await supervisor.refresh();
  return { sinceMs: performance.timeOrigin, functions: supervisor.use.functionsOf(space) };
});

export const ADD_WORKER = machineCall(machineTopics.addWorker, ({ supervisor }) =>
  supervisor.addWorker().then(
    (id) => ({ id }),
    (error: unknown) => ({ error: String(error) }),
  ),
);

export const END_WORKER = machineCall(machineTopics.endWorker, ({ supervisor }, { id, how }) =>
  how === 'drain' ? supervisor.drainWorker(id) : supervisor.killWorker(id),
);

export const PREPARE_COMPACTION = machineCall(
  machineTopics.prepareCompaction,
  async ({ supervisor, compactor }) => {
    const sinceMs = performance.now();
    await supervisor.prepareRenewal(PREPARE_WAIT_MS);
    // An interrupted call would repeat its flushes and messages, so those that have made some may end first.
    const readyMs = performance.now();
    const mustWait = (nowMs: number): boolean =>
      nowMs - sinceMs < PREPARE_WAIT_MS && compactor.longestAttemptMs(true) > nowMs - readyMs;
    while (mustWait(performance.now())) await delay(PREPARE_POLL_MS);
    return null;
  },
);

export const LONGEST_ATTEMPT = machineCall(machineTopics.longestAttempt, ({ compactor }) =>
  compactor.longestAttemptMs(false),
);

export const END_MACHINE = machineCall(machineTopics.end, ({ machines }, signal) => {
  if (signal === 'kill') machines.kill();
  else machines.stop();
  return null;
});

/**
 * A machine is a ready member before it has workers to report, and must not be taken for a dead one
 * meanwhile. Call the returned function before {@link serveMachineCalls}.
 */
export const serveWhileStarting = (calls: Calls): (() => void) =>
  calls.serve(GET_STATUS.topic, () => null);

/** Answers the controller's calls from now on. */
export function serveMachineCalls(cluster: Cluster): void {
  const serve = <Request, Answer>({ topic, handle }: MachineCall<Request, Answer>) =>
    cluster.machines.calls.serve(topic, (request) => handle(cluster, request));
  serve(GET_STATUS);
  serve(LIST_WORKERS);
  serve(LIST_REFUSED);
  serve(LIST_USE);
  serve(ADD_WORKER);
  serve(END_WORKER);
  serve(END_MACHINE);
  serve(PREPARE_COMPACTION);
  serve(LONGEST_ATTEMPT);
}

const silence = (machine: MachineId): Failure => ({
  type: 'unavailable',
  detail:
    `The machine ${machine} does not answer. If it has died, the others will remove it from ` +
    'the cluster within seconds.',
});

/** Fails as `unavailable` if the machine does not answer in time. It may have acted all the same. */
export async function askMachine<Request, Answer>(
  cluster: Cluster,
  machine: MachineId,
  call: MachineCall<Request, Answer>,
  request: Request,
): Promise<Result<Answer>> {
  const { machines } = cluster;
  if (machine === machines.self) return succeed(await call.handle(cluster, request));
  const answer = await machines.calls.call(machine, call.topic, request);
  return answer === undefined ? fail(silence(machine)) : succeed(answer);
}

/** The answers of the machines that give one in time, in the order of their numbers. */
export async function askAllMachines<Request, Answer>(
  cluster: Cluster,
  call: MachineCall<Request, Answer>,
  request: Request,
): Promise<ReadonlyMap<MachineId, Answer>> {
  const answers = await Promise.all(
    machineIdsOf(cluster).map(async (id) => {
      const answer = await askMachine(cluster, id, call, request);
      return answer.ok ? [[id, answer.value] as const] : [];
    }),
  );
  return new Map(answers.flat());
}
