/**
 * The message by which `cluster local` tells a machine of a call that has died with another machine.
 */
import * as z from 'zod';

export const cutOffCall = z.object({ cutOffAfterMs: z.number() });
export type CutOffCall = z.infer<typeof cutOffCall>;

/** Listens until the returned function is called. */
export function onCutOffCall(listener: (tookMs: number) => void): () => void {
  const receive = (message: unknown): void => {
    const { data } = cutOffCall.safeParse(message);
    if (data !== undefined) listener(data.cutOffAfterMs);
  };
  process.on('message', receive);
  return () => void process.off('message', receive);
}
