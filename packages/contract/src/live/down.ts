/**
 * The frames that the server sends on the live stream (docs/reference/http.md).
 */
import * as z from 'zod';
import { classDownFrames } from '../class/class-frames.ts';
import { eventRecord } from '../events/runtime-event.ts';
import { problem } from '../http/problem.ts';
import { dagTraffic, trafficKind, trafficSelection } from '../http/traffic.ts';
import { clusterView } from '../views/cluster-view.ts';

const hello = z.object({
  type: z.literal('hello'),
  /** The newest sequence number in the log. */
  seq: z.number(),
  /** The oldest sequence number that the log can still replay. */
  oldest: z.number(),
  /** The version of the live stream. Only an incompatible change raises it. */
  protocol: z.number(),
  /** Changes with every start of the server. Sequence numbers are only valid within one start. */
  cluster: z.string(),
});

const events = z.object({ type: z.literal('events'), events: z.array(eventRecord) });
/** These records were skipped: the viewer was too slow, or the log no longer has them. */
const gap = z.object({ type: z.literal('gap'), from: z.number(), to: z.number() });
/** The whole current state; follows a gap for a subscription without an invocation filter. */
const image = z.object({ type: z.literal('image'), seq: z.number(), view: clusterView });
/** The viewer's frame was refused; the subscription is unchanged. */
const refused = z.object({ type: z.literal('problem'), problem });
/** The watched invocation has ended, or is not known. */
const ended = z.object({ type: z.literal('ended'), invocation: z.string() });
const pong = z.object({
  type: z.literal('pong'),
  /** The server's time, in milliseconds since 1970. */
  nowMs: z.number(),
  /** The same instant on the clock of events: microseconds since the cluster started. */
  at: z.number(),
});
/**
 * Answers an entry of `watch-traffic`, with either `traffic` or `problem`. The watch continues after both.
 */
const traffic = z.object({
  type: z.literal('traffic'),
  dag: z.string(),
  kind: trafficKind,
  seconds: z.number(),
  ...trafficSelection.shape,
  traffic: dagTraffic.optional(),
  problem: problem.optional(),
});

export const down = z.discriminatedUnion('type', [
  hello,
  events,
  gap,
  image,
  refused,
  ended,
  pong,
  traffic,
  ...classDownFrames,
]);
export type Down = z.infer<typeof down>;
