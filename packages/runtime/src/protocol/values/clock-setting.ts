/**
 * The setting of a `Timekeeper`: how a process reads the time off its machine's monotonic clock.
 */
import * as z from 'zod';

/** The source has shown `sourceMs` at the monotonic time `atMs`, and gains `rate` in each millisecond. */
const sourceLine = z.object({ atMs: z.number(), sourceMs: z.number(), rate: z.number() });
export type SourceLine = z.infer<typeof sourceLine>;

/** How far `wallMs` is ahead of the source, which is its *lead*. The times are the source's. */
const correction = z.discriminatedUnion('status', [
  z.object({ status: z.literal('following') }),
  /** A jump has not lasted yet. After a jump ahead, the lead is negative. */
  z.object({ status: z.literal('waiting'), leadMs: z.number(), untilMs: z.number() }),
  /** The lead has been shrinking since `sinceMs`. */
  z.object({ status: z.literal('slowing'), leadMs: z.number(), sinceMs: z.number() }),
]);
export type Correction = z.infer<typeof correction>;

export const clockSetting = z.object({
  /** The clock of the engine, or of a single server's machine. */
  source: sourceLine,
  correction,
  /** When the generation started, by the source. `nowUs` counts from there. */
  originMs: z.number(),
  /** How far `nowUs` was ahead at `source.atMs`. It shrinks from then on. */
  elapsedLeadMs: z.number(),
});
export type ClockSetting = z.infer<typeof clockSetting>;
