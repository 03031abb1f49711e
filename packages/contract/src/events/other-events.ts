/**
 * Events for messages between functions, lists of keys, user log lines, truncated traces, and changes of the
 * cluster.
 */
import * as z from 'zod';
import { line, ofNode } from './envelope.ts';

export const messageSent = z.object({
  kind: z.literal('message.sent'),
  ...ofNode,
  from: z.string(),
  to: z.string(),
  bytes: z.number(),
  line,
});

export const messageReceived = z.object({
  kind: z.literal('message.received'),
  ...ofNode,
  from: z.string(),
  to: z.string(),
  bytes: z.number(),
});

/** The values of `together` in the reads that were made to answer it. */
const rowReads = z.array(z.number()).optional();

/** A call of `cloud.list`. */
export const keysListed = z.object({
  kind: z.literal('keys.listed'),
  ...ofNode,
  prefix: z.string(),
  after: z.string().optional(),
  /** The most keys that the call asked for. With fewer, it has found all. */
  limit: z.number().optional(),
  count: z.number(),
  keys: z.array(z.string()),
  rowReads,
  durationUs: z.number(),
  line,
});

/** A call of `cloud.query` or `cloud.count`. The rows of a query are `cache.read` events before it. */
export const keysQueried = z.object({
  kind: z.literal('keys.queried'),
  ...ofNode,
  /** It has `index` and `indexed`, or `prefix`. */
  index: z.string().optional(),
  /** The definition of the index. */
  indexed: z
    .object({
      prefix: z.string(),
      fields: z.array(z.string()),
      readsBrackets: z.literal(true).optional(),
    })
    .optional(),
  prefix: z.string().optional(),
  /** By field, a value or a range. */
  where: z.record(z.string(), z.unknown()),
  order: z.enum(['asc', 'desc']).optional(),
  limit: z.number().optional(),
  /** The cursor that the call has passed. */
  cursor: z.string().optional(),
  isCount: z.boolean().optional(),
  /** The rows of the page, or the result of a count. */
  count: z.number(),
  /** Those of the page. */
  keys: z.array(z.string()),
  rowReads,
  /** The cursor that the call got. */
  next: z.string().optional(),
  /** The page has a cursor. */
  hasMore: z.boolean().optional(),
  durationUs: z.number(),
  line,
});

export const logLine = z.object({
  kind: z.literal('log'),
  ...ofNode,
  level: z.enum(['debug', 'info', 'warn', 'error']),
  text: z.string(),
  /**
   * Set in the warning that gives a run the mark `repeated-request`. `key` is absent if none has conflicted.
   */
  repeatedRequest: z.object({ host: z.string(), key: z.string().optional() }).optional(),
});

/**
 * Counts the `cloud` operations of a call that its trace leaves out. Emitted when truncation begins and
 * again when the call ends; the later event supersedes the earlier.
 */
export const eventsOmitted = z.object({
  kind: z.literal('events.omitted'),
  ...ofNode,
  reads: z.number(),
  writes: z.number(),
  messages: z.number(),
  /** Absent if the trace has every `fetch`. */
  requests: z.number().optional(),
  /** The nested calls at or below `node` that have no events. Absent if there are none. */
  calls: z.number().optional(),
});

/**
 * The changes that only a cluster on an engine has. `id` is the machine, the storage node or `controller`.
 */
const machineChanges = [
  'machine-joined',
  'machine-left',
  'machine-lost',
  'storage-moved',
  'controller-moved',
] as const;

export const isMachineChange = (change: string): boolean =>
  machineChanges.some((candidate) => candidate === change);

export const clusterChanged = z.object({
  kind: z.literal('cluster.changed'),
  change: z.enum([
    'worker-joined',
    'worker-left',
    'worker-crashed',
    'worker-draining',
    'storage-joined',
    'storage-left',
    'function-registered',
    'function-deleted',
    'dag-registered',
    'dag-deleted',
    ...machineChanges,
    'compacted',
  ]),
  id: z.string(),
  detail: z.string().optional(),
  /** For a crash: the worker was ended because a function continued although this run was over. */
  endedFor: z.string().optional(),
  /** The one that a compaction has begun. Its `id` is `cluster`. */
  generation: z.number().optional(),
  /** The machine that joined or went, or the new holder. */
  machine: z.string().optional(),
  epoch: z.number().optional(),
  /** The new holder's term. */
  term: z.number().optional(),
});

/** More workers, or fewer. `why` is one sentence for people. */
const workersAction = z.object({
  type: z.literal('workers'),
  /** The number of workers to add or, if negative, to drain. */
  add: z.number(),
  why: z.string(),
});

const replicasAction = z.object({
  type: z.literal('replicas'),
  key: z.string(),
  /** The number of replicas to add or, if negative, to recall. */
  add: z.number(),
  why: z.string(),
});

const machinesAction = z.object({
  type: z.literal('machines'),
  /** The change in the number of machines that the cluster wants. */
  add: z.number(),
  why: z.string(),
});

/** A scaling decision, with the load that it was based on. */
export const planMade = z.object({
  kind: z.literal('plan.made'),
  actions: z.array(z.discriminatedUnion('type', [workersAction, replicasAction, machinesAction])),
  /** Problems that no action can solve, one sentence each. */
  unmet: z.array(z.string()),
  snapshot: z.object({
    /** Workers that are running or starting. */
    workers: z.number(),
    /** Workers whose thread is occupied by a single call. */
    computing: z.number(),
    /** Invocations that wait for a worker. */
    waiting: z.number(),
    needed: z.number(),
  }),
});
