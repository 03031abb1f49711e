/**
 * The controller's calls to one machine: its status, and changes of its workers and of its process. A
 * server without an engine is the machine `m1`, and asks itself in the same way.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { clusterStatus, releasedValues } from '@stormglass/contract';
import {
  type Failure,
  fail,
  type MachineId,
  machineIdOf,
  machineOfWorker,
  succeed,
  type Result,
  type SpaceId,
  type StorageId,
  type WorkerId,
} from '@stormglass/core';
import { type Peers, PeerUnreachable } from '@stormglass/control';
import { nodeTimers } from '@stormglass/node';
import * as z from 'zod';
import { type Cluster, healthOfCluster } from './cluster.ts';

/** People watch the status when a machine hangs, so it does not wait for that one. */
const STATUS_WAIT_MS = 750;
/** A storage node that is moving, or whose machine has no lease, does not answer. */
const USAGE_WAIT_MS = 250;
const CHANGE_WAIT_MS = 3_000;
/** Longer than a worker process may take to start. */
const START_WAIT_MS = 60_000;
const PREPARE_WAIT_MS = 10_000;
const PREPARE_POLL_MS = 20;

interface MachineCall<Request, Answer> {
  readonly topic: string;
  readonly request: z.ZodType<Request>;
  readonly answer: z.ZodType<Answer>;
  readonly waitMs: number;
  readonly handle: (cluster: Cluster, request: Request) => Answer | Promise<Answer>;
}

const machineCall = <Request, Answer>(
  call: MachineCall<Request, Answer>,
): MachineCall<Request, Answer> => call;

export const selfOf = ({ machines }: Cluster): MachineId => machines?.self ?? machineIdOf(1);

export const machineIdsOf = (cluster: Cluster): readonly MachineId[] =>
  cluster.machines?.view().machines.map(({ id }) => id) ?? [selfOf(cluster)];

/** The machine that would have a worker of this name; `undefined` if that is no member. */
export function homeOf(cluster: Cluster, worker: WorkerId): MachineId | undefined {
  if (cluster.machines === undefined) return selfOf(cluster);
  return machineIdsOf(cluster).find((id) => id === machineOfWorker(worker));
}

function heldNodesOf({ machines, ring }: Cluster): readonly StorageId[] {
  if (machines === undefined) return ring.nodes;
  const { holders } = machines.view();
  return ring.nodes.filter((id) => holders.get(id)?.machine === machines.self);
}

const ownStatus = clusterStatus.omit({ machines: true, engine: true });
/** One machine's part of the cluster's status. `storage` has the nodes that it holds, if they answer. */
export type OwnStatus = z.infer<typeof ownStatus>;

/** Asks no other machine. @param space the space whose keys and bytes the storage nodes report */
export async function statusOfMachine(cluster: Cluster, space: SpaceId): Promise<OwnStatus> {
  const { client, ring, machines } = cluster;
  const machine = selfOf(cluster);
  const health = await healthOfCluster(cluster);
  const [shares, { running, waiting, completed }] = await Promise.all([
    machines === undefined
      ? client.usageByNode(space)
      : client.usageOfNodes(space, heldNodesOf(cluster), USAGE_WAIT_MS),
    client.schedulerStatus(),
  ]);
  const scheduler = machines === undefined ? 'scheduler' : `scheduler/${machine}`;
  return {
    ...health,
    workers: health.workers.map((worker) =>
      worker.machine === undefined ? { ...worker, machine } : { ...worker, lentTo: machine },
    ),
    spares: health.spares.map((spare) => ({ ...spare, machine })),
    storage: shares.map(({ id, keys, bytes, totals }) => ({
      id,
      machine,
      ...totals,
      ringShare: ring.shareOf(id),
      keys,
      bytes,
      tier: 'disk',
    })),
    schedulers: [{ id: scheduler, machine, running, waiting, completed }],
  };
}

/** A machine of an earlier release refuses a status with a condition that it does not know. */
function forAnyRelease({ conditions = [], ...status }: OwnStatus): OwnStatus {
  const { released = [], newer = [] } = Object.groupBy(conditions, ({ type }) =>
    releasedValues.condition.some((known) => known === type) ? 'released' : 'newer',
  );
  return { ...status, conditions: released, newerConditions: newer };
}

/** Answers `null` while the machine starts. */
export const GET_STATUS = machineCall<SpaceId, OwnStatus | null>({
  topic: 'machine.status',
  request: z.string(),
  answer: ownStatus.nullable(),
  waitMs: STATUS_WAIT_MS,
  handle: async (cluster, space) => forAnyRelease(await statusOfMachine(cluster, space)),
});

export const LIST_WORKERS = machineCall({
  topic: 'machine.workers',
  request: z.null(),
  answer: z.array(z.string()),
  waitMs: STATUS_WAIT_MS,
  handle: ({ supervisor }) => supervisor.workers().map(({ id }) => id),
});

export const ADD_WORKER = machineCall({
  topic: 'machine.add-worker',
  request: z.null(),
  answer: z.union([z.object({ id: z.string() }), z.object({ error: z.string() })]),
  waitMs: START_WAIT_MS,
  handle: ({ supervisor }) =>
    supervisor.addWorker().then(
      (id) => ({ id }),
      (error: unknown) => ({ error: String(error) }),
    ),
});

/** Answers whether the machine has such a worker. */
export const END_WORKER = machineCall({
  topic: 'machine.end-worker',
  request: z.object({ id: z.string(), how: z.enum(['drain', 'kill']) }),
  answer: z.boolean(),
  waitMs: CHANGE_WAIT_MS,
  handle: ({ supervisor }, { id, how }) =>
    how === 'drain' ? supervisor.drainWorker(id) : supervisor.killWorker(id),
});

/** Answers when the machine is ready for a short pause, or has tried for long enough. */
export const PREPARE_COMPACTION = machineCall({
  topic: 'machine.prepare-compaction',
  request: z.null(),
  answer: z.null(),
  waitMs: PREPARE_WAIT_MS + CHANGE_WAIT_MS,
  handle: async ({ supervisor, compactor }) => {
    const sinceMs = performance.now();
    await supervisor.prepareRenewal(PREPARE_WAIT_MS);
    // An interrupted call would repeat its flushes and messages, so those that have made some may end first.
    const readyMs = performance.now();
    const mustWait = (nowMs: number): boolean =>
      nowMs - sinceMs < PREPARE_WAIT_MS && compactor.longestAttemptMs(true) > nowMs - readyMs;
    while (mustWait(performance.now())) await delay(PREPARE_POLL_MS);
    return null;
  },
});

/** Answers for how many milliseconds the machine's oldest attempt has been running. */
export const LONGEST_ATTEMPT = machineCall({
  topic: 'machine.longest-attempt',
  request: z.null(),
  answer: z.number(),
  waitMs: STATUS_WAIT_MS,
  handle: ({ compactor }) => compactor.longestAttemptMs(false),
});

export const END_MACHINE = machineCall({
  topic: 'machine.end',
  request: z.enum(['term', 'kill']),
  answer: z.null(),
  waitMs: CHANGE_WAIT_MS,
  handle: ({ machines }, signal) => {
    if (signal === 'kill') machines?.kill();
    else machines?.stop();
    return null;
  },
});

/**
 * A machine is a ready member before it has workers to report, and must not be taken for a dead one
 * meanwhile. Call the returned function before {@link serveMachineCalls}.
 */
export const serveWhileStarting = (peers: Pick<Peers, 'serve'>): (() => void) =>
  peers.serve(GET_STATUS.topic, () => null);

/** Answers the controller's calls from now on. */
export function serveMachineCalls(cluster: Cluster): void {
  const serve = <Request, Answer>({ topic, request, handle }: MachineCall<Request, Answer>) =>
    cluster.machines?.peers.serve(topic, (body) => handle(cluster, request.parse(body)));
  serve(GET_STATUS);
  serve(LIST_WORKERS);
  serve(ADD_WORKER);
  serve(END_WORKER);
  serve(END_MACHINE);
  serve(PREPARE_COMPACTION);
  serve(LONGEST_ATTEMPT);
}

const silence = (machine: MachineId): Failure => ({
  type: 'unavailable',
  detail: `The machine ${machine} does not answer. If it has died, the others will end it within seconds.`,
});

/** Fails as `unavailable` if the machine does not answer in time. It may have acted all the same. */
export async function askMachine<Request, Answer>(
  cluster: Cluster,
  machine: MachineId,
  call: MachineCall<Request, Answer>,
  request: Request,
): Promise<Result<Answer>> {
  const { machines } = cluster;
  if (machines === undefined || machine === machines.self)
    return succeed(await call.handle(cluster, request));
  const timeout = Promise.withResolvers<never>();
  const cancel = nodeTimers.after(call.waitMs, () => timeout.reject(new PeerUnreachable()));
  try {
    const asked = machines.peers.call(machine, call.topic, request);
    return succeed(call.answer.parse(await Promise.race([asked, timeout.promise])));
  } catch (error) {
    if (error instanceof PeerUnreachable) return fail(silence(machine));
    throw error;
  } finally {
    cancel();
  }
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
