/**
 * The frames that the processes of a cluster exchange over links. Frames from workers are validated
 * against these schemas on arrival. The protocol version is checked in `ready` and `hello`.
 */
import * as z from 'zod';
import { functionUse } from './values/function-use.ts';
import { compiledOnUse } from '@stormglass/contract';
import { allLevels, emptySession } from '@stormglass/core';
import { SCHEDULER } from './address.ts';
import { roleMessage } from './role-message.ts';
import { threadReport } from './thread-report.ts';
import { packedWrites } from './values/packed-writes.ts';
import { pathTime } from './values/path-time.ts';
import { session as sessionSchema } from './values/session.ts';
import { clockSetting } from './values/clock-setting.ts';

/**
 * The sender's vector clock over events (messaging/causal-knowledge.ts), as a delta since the previous
 * frame on the link; absent if unchanged. Keys are `server`, or a worker and its incarnation, such as
 * `w2.5`.
 */
const causes = z.map(z.string(), z.number()).optional();

/** A worker that others may open a link to. */
export const peer = z.object({
  worker: z.string(),
  incarnation: z.number(),
  /** The Unix socket on which the worker listens. */
  path: z.string(),
  /** The token that other workers must present in their `hello`. */
  token: z.string(),
});
export type Peer = z.infer<typeof peer>;

const executorStats = z.object({
  id: z.string(),
  state: z.enum(['idle', 'busy']),
  /** Calls that are running or waiting. */
  calls: z.number(),
  /** Share of the last second in which calls ran or waited, 0 to 1. */
  utilisation: z.number(),
  pinnedFunctions: z.array(z.string()),
});

const cacheStats = z.object({
  keys: z.number(),
  bytes: z.number(),
  pinned: z.number(),
  hits: z.number(),
  misses: z.number(),
  upstream: z.number(),
});

/** The statistics that a worker reports in every `pong`. */
export const workerStats = z.object({
  executors: z.array(executorStats),
  cache: cacheStats,
  rssBytes: z.number(),
  /** The CPU time of the process, since its start. */
  cpuUs: z.number().optional(),
  /** The usage of each function since the previous `pong`. */
  used: z.array(functionUse).optional(),
  /** Instances that were opened for a call, since the start. */
  coldStarts: z.number().optional(),
  /** Messages that had no recipient, since the start. */
  dropped: z.number(),
});
export type WorkerStats = z.infer<typeof workerStats>;

/** The first frame from a worker process to the server. */
const linkReady = z.object({
  type: z.literal('ready'),
  protocol: z.number(),
  /** The single-use token that the process was started with. */
  token: z.string(),
});

/**
 * The first frame from a worker that has opened a link to another worker. Nothing else is accepted before it.
 */
const linkHello = z.object({
  type: z.literal('hello'),
  protocol: z.number(),
  worker: z.string(),
  incarnation: z.number(),
  /** The peer token of the other worker. */
  token: z.string(),
});

/** Gives a ready process, possibly a spare, its identity as a worker. The process then creates its roles. */
const linkWelcome = z.object({
  type: z.literal('welcome'),
  worker: z.string(),
  incarnation: z.number(),
  /** The token that this worker requires in a peer's `hello`. */
  token: z.string(),
  executors: z.array(z.string()),
  storageNodes: z.array(z.string()),
  omitsPreviews: z.boolean().optional(),
  /** A number that is part of the worker's writer ids. */
  family: z.number(),
  /** Another part of the worker's writer ids. */
  era: z.string().optional(),
  /** Signs the placeholders of secrets. It cannot decrypt their values. */
  placeholderKey: z.string().optional(),
  /**
   * When the cluster started, as a decimal number of nanoseconds of this machine's monotonic clock.
   */
  startedAtNs: z.string().regex(/^\d{1,20}$/u),
  /** Set only in a cluster. `nowUs` then also follows `clockSetting`, and `startedAtNs` is ignored. */
  machine: z.string().optional(),
  /** If absent, the worker reads the system time. */
  clockSetting: clockSetting.optional(),
  /** The initial value of `Ports.clusterProtocol`. Later increases arrive with a `ping`. */
  clusterProtocol: z.number().optional(),
  peers: z.array(peer),
});

const linkPeerJoined = z.object({ type: z.literal('peer-joined'), peer });
/** The incarnation has ended and its events are in the log, so peers may forget it. */
const linkPeerLeft = z.object({
  type: z.literal('peer-left'),
  worker: z.string(),
  incarnation: z.number(),
});

const linkMessage = z.object({
  type: z.literal('message'),
  to: z.string(),
  message: roleMessage,
  causes,
});

/** Lists which value numbers (link/written-values.ts), up to `last`, the server may still refer to. */
const numbersInUse = z.object({ last: z.number(), kept: z.array(z.number()) }).optional();

/**
 * A message in which large values are replaced by numbers. Maps with numeric keys are keyed by the value's
 * position in the message.
 */
const wireMessage = linkMessage.extend({
  /** The numbers of interned dependency sets (link/dependency-interning.ts). A known set is sent empty. */
  dependencyNumbers: z.map(z.number(), z.number()).optional(),
  /**
   * Sent by a worker: for each key, the number under which the worker keeps the large value that the session
   * wrote.
   */
  writeNumbers: z.map(z.string(), z.number()).optional(),
  /** Sent back to that worker: the numbers of such values. The values themselves are sent empty. */
  valueNumbers: z.map(z.number(), z.number()).optional(),
  numbersInUse,
  /** The numbers of a result's validated versions (link/version-interning.ts). Known ones are left out. */
  versionNumbers: z.array(z.number()).optional(),
});
export type WireMessage = z.infer<typeof wireMessage>;

/**
 * A compact `scheduler.sink` for the common attempt that has neither read nor written. Its session is
 * empty, so only the level is sent.
 */
const linkResult = z
  .object({
    type: z.literal('result'),
    invocation: z.string(),
    attempt: z.number(),
    level: z.enum(allLevels),
    node: z.string(),
    value: z.string().optional(),
    time: pathTime.optional(),
    causes,
  })
  .transform(({ invocation, attempt, level, node, value, time, causes: learnt }) => ({
    type: 'message' as const,
    to: SCHEDULER,
    message: {
      type: 'scheduler.sink' as const,
      invocation,
      attempt,
      node,
      value,
      session: emptySession(invocation, attempt, level),
      time,
    },
    causes: learnt,
  }));
export type LinkResult = z.input<typeof linkResult>;

/** Entries of a large session, sent ahead of the next message, whose session they belong to. */
const linkSessionPart = z.object({
  type: z.literal('session-part'),
  session: sessionSchema,
  writes: packedWrites.optional(),
});
export type SessionPart = z.infer<typeof linkSessionPart>;

/** Follows a frame that could not be sent. The receiver discards that frame's parts and all interned data. */
const linkReset = z.object({ type: z.literal('reset') });

/** Events of a worker, in the order it emitted them. May come after messages that they caused. */
const linkEvents = z.object({
  type: z.literal('events'),
  /** How many events the worker emitted before the first of these. */
  first: z.number(),
  count: z.number(),
  /** One event per line. Sent as text, because the server never parses most events. */
  lines: z.string(),
  causes,
});

/** Acknowledges events: the total characters of the worker's lines that the server has processed. */
const linkEventsAck = z.object({
  type: z.literal('events-ack'),
  length: z.number(),
  /** The cluster's event log is lagging behind this machine, so the worker should emit fewer trace events. */
  isLogBehind: z.boolean().optional(),
});

const linkPing = z.object({
  type: z.literal('ping'),
  number: z.number(),
  clockSetting: clockSetting.optional(),
  clusterProtocol: z.number().optional(),
});
const linkPong = z.object({
  type: z.literal('pong'),
  number: z.number(),
  stats: workerStats,
});

/** Asks the worker to cancel its calls and exit. */
const linkStop = z.object({ type: z.literal('stop') });

/** The first frame from a machine that lends a worker. It replaces the process's `ready`. */
const linkLent = z.object({ type: z.literal('lent'), pid: z.number(), isJailed: z.boolean() });

/** The last frame from a machine that lends a worker. It says how the process ended. */
const linkExit = z.object({
  type: z.literal('exit'),
  code: z.number().nullable(),
  signal: z.string().nullable(),
  exitReport: z.string().optional(),
});

/** The frames that are sent without any transformation. */
const plainFrames = [
  linkReady,
  linkHello,
  linkWelcome,
  linkPeerJoined,
  linkPeerLeft,
  linkEvents,
  linkEventsAck,
  linkPing,
  linkPong,
  linkStop,
  linkLent,
  threadReport,
  linkExit,
] as const;

/** A frame in its wire form, between the encoder and the decoder of link/link-codec.ts. */
export const wireFrame = z.discriminatedUnion('type', [
  ...plainFrames,
  wireMessage,
  linkResult,
  linkSessionPart,
  linkReset,
]);
export type WireFrame = z.infer<typeof wireFrame>;

/** A frame as processes send and receive it. */
export type LinkFrame = z.infer<(typeof plainFrames)[number] | typeof linkMessage>;
/** A frame with the fields of link/written-values.ts. */
export type NumberedFrame =
  | Exclude<LinkFrame, { type: 'message' | 'ping' }>
  | WireMessage
  | (z.infer<typeof linkPing> & Pick<WireMessage, 'numbersInUse'>);
export type LinkFrameOf<Type extends LinkFrame['type']> = Extract<LinkFrame, { type: Type }>;

const frameOfMessage = new Map<unknown, () => z.ZodType<WireFrame>>(
  roleMessage.options.map((message) => [
    typeOfSchema(message),
    compiledOnUse(wireMessage.extend({ message })),
  ]),
);
const frameOfType = new Map<unknown, () => z.ZodType<WireFrame>>(
  wireFrame.options.map((frame) => [typeOfSchema(frame), compiledOnUse(frame)]),
);

function typeOfSchema(schema: z.core.$ZodType): unknown {
  if (schema instanceof z.ZodPipe) return typeOfSchema(schema.in);
  const type: unknown = schema instanceof z.ZodObject ? schema.shape['type'] : undefined;
  return type instanceof z.ZodLiteral ? type.value : schema;
}

const fieldOf = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined;

/** Compiles each frame type's schema on first use; compiling all together blocks for about 200 ms. */
export function schemaOfFrame(received: unknown): z.ZodType<WireFrame> {
  const type = fieldOf(received, 'type');
  const compiled =
    type === 'message'
      ? frameOfMessage.get(fieldOf(fieldOf(received, 'message'), 'type'))
      : frameOfType.get(type);
  return compiled?.() ?? wireFrame;
}
