/**
 * The setting of a `Timekeeper`, which says how a process derives the time from its machine's monotonic
 * clock.
 */
import * as z from 'zod';

/**
 * The time source read `sourceMs` at the monotonic time `atMs`, and advances by `rate` per monotonic
 * millisecond.
 */
const sourceLine = z.object({ atMs: z.number(), sourceMs: z.number(), rate: z.number() });
export type SourceLine = z.infer<typeof sourceLine>;

/**
 * How far `wallMs` is ahead of the time source. We call that its *lead*. All times are by the source's clock.
 */
const correction = z.discriminatedUnion('status', [
  z.object({ status: z.literal('following') }),
  /**
   * The source has jumped, and the jump has not lasted long enough to be accepted. After a forward jump, the
   * lead is negative.
   */
  z.object({ status: z.literal('waiting'), leadMs: z.number(), untilMs: z.number() }),
  /** The lead has been shrinking since `sinceMs`. */
  z.object({ status: z.literal('slowing'), leadMs: z.number(), sinceMs: z.number() }),
]);
export type Correction = z.infer<typeof correction>;

export const clockSetting = z.object({
  /** The database's clock in a cluster, or the machine's clock on a single server. */
  source: sourceLine,
  correction,
  /** When the generation started, by the source. `nowUs` counts from there. */
  originMs: z.number(),
  /** How far `nowUs` was ahead of the source at `source.atMs`. This lead shrinks from then on. */
  elapsedLeadMs: z.number(),
});
export type ClockSetting = z.infer<typeof clockSetting>;
