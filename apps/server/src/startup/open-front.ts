/**
 * The messages by which a machine of `cluster local` has that command open the endpoints' port in front of it.
 */
import { fail, type Result, succeed } from '@stormglass/core';
import * as z from 'zod';
import { cutOffCall } from './cut-off-calls.ts';

export const frontRequest = z.object({ endpointsPort: z.number() });

const frontAnswer = z.union([z.object({ port: z.number() }), z.object({ refusal: z.string() })]);
export type FrontAnswer = z.infer<typeof frontAnswer>;

export function openFront(endpointsPort: number): Promise<Result<number>> {
  return new Promise((resolve) => {
    const settle = (message?: unknown): void => {
      if (cutOffCall.safeParse(message).success) return;
      process.off('message', settle).off('disconnect', settle);
      const { data = { refusal: 'The cluster is stopping.' } } = frontAnswer.safeParse(message);
      resolve(
        'port' in data ? succeed(data.port) : fail({ type: 'unavailable', detail: data.refusal }),
      );
    };
    process.on('message', settle).on('disconnect', settle);
    if (process.connected) process.send?.({ endpointsPort });
    else settle();
  });
}
