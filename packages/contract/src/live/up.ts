/**
 * The frames that a viewer sends on the live stream (docs/reference/http.md). An unknown entry in `kinds` is
 * refused, not ignored.
 */
import * as z from 'zod';
import { classUpFrames } from '../class/class-frames.ts';
import { eventKinds } from '../events/runtime-event.ts';
import { TRAFFIC_SECONDS_MAX, trafficKind, trafficSelection } from '../http/traffic.ts';

const subscribe = z.strictObject({
  type: z.literal('subscribe'),
  /** The space whose events are sent. By default that of the address (`?space=`), or the viewer's own. */
  space: z.string().optional(),
  /** Only events of this invocation. */
  invocation: z.string().optional(),
  kinds: z.array(z.enum(eventKinds)).optional(),
  /** Replays the records after this sequence number. By default only new records are sent. */
  since: z.number().int().min(0).optional(),
  /** Begin with an `image` of the present state in place of a replay. Not with `invocation`. */
  image: z.boolean().optional(),
  /** Accepted and ignored: every viewer gets the same events. */
  protocol: z.number().optional(),
});

/** Requests an `ended` frame, because an untraced invocation has no event for its end. */
const watch = z.strictObject({ type: z.literal('watch'), invocation: z.string() });
/** Asks for `pong`. A page cannot send the ping of the WebSocket protocol. */
const ping = z.strictObject({ type: z.literal('ping') });

/** Stops the events until the next `subscribe`. */
const unsubscribe = z.strictObject({ type: z.literal('unsubscribe') });

const TRAFFIC_WATCHES_MAX = 4;
/** Asks for a `traffic` frame a second for each entry. Replaces the earlier list; an empty one ends them. */
const watchTraffic = z.strictObject({
  type: z.literal('watch-traffic'),
  dags: z
    .array(
      z.strictObject({
        dag: z.string(),
        kind: trafficKind,
        seconds: z.number().int().min(1).max(TRAFFIC_SECONDS_MAX).optional(),
        ...trafficSelection.shape,
      }),
    )
    .max(TRAFFIC_WATCHES_MAX),
});

export const up = z.discriminatedUnion('type', [
  subscribe,
  unsubscribe,
  watch,
  watchTraffic,
  ping,
  ...classUpFrames,
]);
export type Up = z.infer<typeof up>;
