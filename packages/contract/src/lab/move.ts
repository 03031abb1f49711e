/**
 * A move is one line of a Lab schedule. The notation is that of the simulator's scripted schedules, except
 * that the functions are real, so a line names an access and the code supplies the value:
 *
 *     main.dan@w2 get k,l      the node dan of the run main makes its next access; also `argument` ($ref),
 *                              and each `step` of core's `cloudRequests`, such as `put` or `all` (siblings)
 *     main.dan@w2 fetch        … sends a request, and gets one of the experiment's `responses`
 *     main.dan@w2 return       … ends, which for the last node commits the run; `fail` if it throws
 *     main.dan@w2 call         … continues until it ends, sleeps or waits, and its triggers arrive
 *     push k to w2             the oldest update of k reaches the cache of w2
 *     gossip k from s2 to s1   the gossip of one replica of k reaches another
 *     notice main to w1        the cache of w1 learns that main has committed; only with `hasLateNotices`
 *     trigger main.dan>sum     the result of dan reaches sum on another worker
 *     mail main.a>main.b       the oldest message of `cloud.send` from a reaches b
 *     hold push k to w2        holds a message back; `release …` lets it go again, `drop …` loses it
 *     start other              a run of the experiment's `runs` begins, or one such as `main-onFailure`
 *     write k                  the next of the experiment's `writes` to k
 *     write k=[1,2]            a client writes this JSON, or else this text; `erase k` deletes
 *     evict w2:k               the cache forgets k
 *     crash w1                 the worker dies, and is replaced
 *     resume main.ask=true     the wait at this path gets this JSON, or else this text
 *     signal a.b>main cancel   the committed `cloud.cancel` or `cloud.resume` of the node b of a reaches main
 *     wait                     time passes until something happens; `wait 100` for so many milliseconds
 *
 * Keys with white space, quotes, `,` or `=` are written as JSON strings. `#` begins a comment line.
 */
import { cloudRequests } from '@stormglass/core';
import * as z from 'zod';

/** The steps of a node: the requests of `cloud`, and those that the executor makes. */
const nodeSteps = [
  ...cloudRequests,
  { step: 'argument', verb: 'reads' },
  { step: 'return', verb: 'returns' },
  { step: 'fail', verb: 'fails' },
  { step: 'call', verb: 'runs' },
] as const;

export const nodeOperations = nodeSteps.map(({ step }) => step);

/** The operation in a sentence, between the node and the keys: `merges into`. */
export const verbOf = (operation: NodeMove['operation']): string =>
  nodeSteps.find(({ step }) => step === operation)?.verb ?? operation;

const keys = z.array(z.string());

const nodeMove = z.object({
  kind: z.literal('node'),
  run: z.string(),
  node: z.string(),
  /** For readers only: the experiment's placement decides where a node runs. */
  worker: z.string(),
  operation: z.enum(nodeOperations),
  /** Reads that were requested together, as with `Promise.all`, are one move. */
  keys,
});
export type NodeMove = z.infer<typeof nodeMove>;

const messageMove = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('push'), keys, worker: z.string() }),
  z.object({ kind: z.literal('gossip'), key: z.string(), from: z.string(), to: z.string() }),
  z.object({ kind: z.literal('notice'), run: z.string(), worker: z.string() }),
  z.object({ kind: z.literal('trigger'), run: z.string(), from: z.string(), to: z.string() }),
  /** `from` and `to` have the form `run.node`. */
  z.object({ kind: z.literal('mail'), from: z.string(), to: z.string() }),
]);
export type MessageMove = z.infer<typeof messageMove>;

export const labMove = z.discriminatedUnion('kind', [
  nodeMove,
  ...messageMove.options,
  z.object({ kind: z.enum(['hold', 'release', 'drop']), message: messageMove }),
  z.object({ kind: z.literal('start'), run: z.string() }),
  z.object({ kind: z.literal('write'), key: z.string(), value: z.unknown().optional() }),
  z.object({ kind: z.literal('erase'), key: z.string() }),
  z.object({ kind: z.literal('evict'), worker: z.string(), keys }),
  z.object({ kind: z.literal('crash'), worker: z.string() }),
  z.object({ kind: z.literal('resume'), run: z.string(), node: z.string(), value: z.unknown() }),
  z.object({
    kind: z.literal('signal'),
    /** In the form `run.node`. */
    from: z.string(),
    run: z.string(),
    action: z.enum(['resume', 'cancel']),
  }),
  z.object({ kind: z.literal('wait'), durationMs: z.number().optional() }),
]);
export type Move = z.infer<typeof labMove>;

export const isMessageMove = (move: Move): move is MessageMove =>
  ['push', 'gossip', 'notice', 'trigger', 'mail'].includes(move.kind);
