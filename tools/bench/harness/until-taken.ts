import { setTimeout as sleep } from 'node:timers/promises';

const TRIES_MAX = 5;
const PAUSE_MS = 200;

let refusals = 0;

/** The 503s that this process has repeated. A bench takes the difference of two readings. */
export const refusalsSoFar = (): number => refusals;

/** Counts a 503, and waits until it is time to repeat its request. */
export function afterRefusal(pauseMs: number): Promise<void> {
  refusals += 1;
  return sleep(pauseMs);
}

/**
 * Repeats a call that the server refuses as overloaded, which it does even to a closed loop when the
 * computer stalls. The caller times the repetition as waiting.
 *
 * @param call rejects with the server's answer in the error's text
 * @param isRefusal for a call that may also be repeated after other answers, because it writes nothing
 */
export async function untilTaken<T>(
  call: () => Promise<T>,
  isRefusal = (error: unknown): boolean => String(error).includes('"type":"overloaded"'),
): Promise<T> {
  for (let tries = 1; ; tries += 1) {
    try {
      return await call();
    } catch (error) {
      if (tries === TRIES_MAX || !isRefusal(error)) throw error;
      await afterRefusal(tries * PAUSE_MS);
    }
  }
}
