/**
 * What a viewer says on the live stream (api.md, "The live stream"). An unknown `kinds` entry is a
 * problem, not ignored.
 */
import * as z from 'zod';
import { eventKinds } from '../events/runtime-event.ts';

const subscribe = z.strictObject({
  type: z.literal('subscribe'),
  /** Only events of this invocation. */
  invocation: z.string().optional(),
  kinds: z.array(z.enum(eventKinds)).optional(),
  /** Replay from after this sequence number; without it only what comes is sent. */
  since: z.number().int().min(0).optional(),
  /** Begin with an `image` of the present state in place of a replay. Not with `invocation`. */
  image: z.boolean().optional(),
});

/** Asks for `ended`. An invocation without a trace has no event that would say so. */
const watch = z.strictObject({ type: z.literal('watch'), invocation: z.string() });
/** Asks for `pong`. A page cannot send the ping of the WebSocket protocol. */
const ping = z.strictObject({ type: z.literal('ping') });

export const up = z.discriminatedUnion('type', [subscribe, watch, ping]);
export type Up = z.infer<typeof up>;
