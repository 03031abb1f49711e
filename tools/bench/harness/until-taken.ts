import { setTimeout as sleep } from 'node:timers/promises';

const TRIES_MAX = 5;
const PAUSE_MS = 200;

/**
 * Repeats a call that the server refuses as overloaded, which it does even to a closed loop when the
 * computer stalls. The caller times the repetition as waiting.
 *
 * @param call rejects with the server's answer in the error's text
 */
export async function untilTaken<T>(call: () => Promise<T>): Promise<T> {
  for (let tries = 1; ; tries += 1) {
    try {
      return await call();
    } catch (error) {
      if (tries === TRIES_MAX || !String(error).includes('"type":"overloaded"')) throw error;
      console.log('  A call was refused as overloaded, and is repeated.');
      await sleep(tries * PAUSE_MS);
    }
  }
}
