/**
 * What the processes of one cluster say to each other over a link: worker to server, worker to
 * worker. Every frame is parsed by this schema at the door. A process of another protocol version
 * is refused at its `hello`.
 */
import * as z from 'zod';
import { compiledOnUse } from '@stormglass/contract';
import { consistencyLevels, emptySession, isEmptySession } from '@stormglass/core';
import { SCHEDULER } from './address.ts';
import { roleMessage } from './role-message.ts';
import { packedWrites } from './values/packed-writes.ts';
import { session as sessionSchema } from './values/session.ts';

/**
 * Source of events → how many of them the sender has emitted or seen, its own included. Only what
 * changed since the last frame on the link; absent when nothing did. A source is a process:
 * `server`, or a worker and its incarnation, `w2.5`.
 */
const causes = z.map(z.string(), z.number()).optional();

/** A worker that others may open a link to. */
export const peer = z.object({
  worker: z.string(),
  incarnation: z.number(),
  /** The Unix socket on which it listens. */
  path: z.string(),
  /** What it asks for in the `hello` of other workers. */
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
  /** Messages that had no recipient, since the start. */
  dropped: z.number(),
});
export type WorkerStats = z.infer<typeof workerStats>;

/** A process that the server has started is ready: its first frame there. */
const linkReady = z.object({
  type: z.literal('ready'),
  protocol: z.number(),
  /** What the server gave this process: good once. */
  token: z.string(),
});

/** The first frame of a worker that opened a link to another; nothing else is accepted before it. */
const linkHello = z.object({
  type: z.literal('hello'),
  protocol: z.number(),
  worker: z.string(),
  incarnation: z.number(),
  /** The peer token of the other worker. */
  token: z.string(),
});

/**
 * Makes a worker of a process that is ready, which may have waited for it as a spare. From now on it
 * has roles.
 */
const linkWelcome = z.object({
  type: z.literal('welcome'),
  worker: z.string(),
  incarnation: z.number(),
  /** The token that this worker asks of other workers. */
  token: z.string(),
  executors: z.array(z.string()),
  storageNodes: z.array(z.string()),
  omitsPreviews: z.boolean().optional(),
  /** In the names of its writers. */
  family: z.number(),
  /**
   * When the cluster started, as a decimal number of nanoseconds of this machine's monotonic clock.
   */
  startedAtNs: z.string().regex(/^\d{1,20}$/u),
  /** The cluster's wall time at that moment; without it the worker reads the machine's. */
  startedAtWallMs: z.number().optional(),
  peers: z.array(peer),
});

const linkPeerJoined = z.object({ type: z.literal('peer-joined'), peer });
/**
 * This incarnation is gone, and all events it ever sent are in the log: nobody has to remember it.
 */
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

/**
 * A `scheduler.sink` of an attempt that has neither read nor written: what most calls answer, without
 * the session, which says nothing more than its level.
 */
const linkResult = z
  .object({
    type: z.literal('result'),
    invocation: z.string(),
    attempt: z.number(),
    level: z.enum(consistencyLevels),
    node: z.string(),
    value: z.string().optional(),
    causes,
  })
  .transform(({ invocation, attempt, level, node, value, causes: learnt }) => ({
    type: 'message' as const,
    to: SCHEDULER,
    message: {
      type: 'scheduler.sink' as const,
      invocation,
      attempt,
      node,
      value,
      session: emptySession(invocation, attempt, level),
    },
    causes: learnt,
  }));
type LinkResult = z.input<typeof linkResult>;

/** The frame as it crosses a link, where that is shorter; the schema makes it what it was. */
export function shortFrame(frame: LinkFrame): LinkFrame | LinkResult {
  if (frame.type !== 'message' || frame.message.type !== 'scheduler.sink') return frame;
  const { invocation, attempt, node, value, session } = frame.message;
  if (!isEmptySession(session) || 'sessionToken' in frame.message) return frame;
  const { level } = session;
  return { type: 'result', invocation, attempt, level, node, value, causes: frame.causes };
}

/** Entries of a large session, sent ahead of the next message, whose session they belong to. */
const linkSessionPart = z.object({
  type: z.literal('session-part'),
  session: sessionSchema,
  writes: packedWrites.optional(),
});

/** Events of a worker, in the order it emitted them. May come after messages that they caused. */
const linkEvents = z.object({
  type: z.literal('events'),
  /** How many events the worker emitted before the first of these. */
  first: z.number(),
  count: z.number(),
  /** One each, for the log to read when it has the time: as text, because most are never looked at. */
  lines: z.string(),
  causes,
});

/** So many characters of event lines of this worker, since its start, are in the log or gone. */
const linkEventsTaken = z.object({ type: z.literal('events-taken'), length: z.number() });

const linkPing = z.object({ type: z.literal('ping'), number: z.number() });
const linkPong = z.object({
  type: z.literal('pong'),
  number: z.number(),
  stats: workerStats,
});

/** The server's last word: cancel what runs, and exit. */
const linkStop = z.object({ type: z.literal('stop') });

export const linkFrame = z.discriminatedUnion('type', [
  linkReady,
  linkHello,
  linkWelcome,
  linkPeerJoined,
  linkPeerLeft,
  linkMessage,
  linkResult,
  linkSessionPart,
  linkEvents,
  linkEventsTaken,
  linkPing,
  linkPong,
  linkStop,
]);
export type LinkFrame = z.infer<typeof linkFrame>;
export type LinkFrameOf<Type extends LinkFrame['type']> = Extract<LinkFrame, { type: Type }>;

const frameOfMessage = new Map<unknown, () => z.ZodType<LinkFrame>>(
  roleMessage.options.map((message) => [
    typeOfSchema(message),
    compiledOnUse(linkMessage.extend({ message })),
  ]),
);
const frameOfType = new Map<unknown, () => z.ZodType<LinkFrame>>(
  linkFrame.options.map((frame) => [typeOfSchema(frame), compiledOnUse(frame)]),
);

function typeOfSchema(schema: z.core.$ZodType): unknown {
  if (schema instanceof z.ZodPipe) return typeOfSchema(schema.in);
  const type: unknown = schema instanceof z.ZodObject ? schema.shape['type'] : undefined;
  return type instanceof z.ZodLiteral ? type.value : schema;
}

const fieldOf = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined;

/** Each type is compiled when it first comes: all at once would keep the thread for a fifth of a second. */
export function schemaOfFrame(received: unknown): z.ZodType<LinkFrame> {
  const type = fieldOf(received, 'type');
  const compiled =
    type === 'message'
      ? frameOfMessage.get(fieldOf(fieldOf(received, 'message'), 'type'))
      : frameOfType.get(type);
  return compiled?.() ?? linkFrame;
}
