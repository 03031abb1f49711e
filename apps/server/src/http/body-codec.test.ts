import { expect, test } from 'vitest';
import { failureOfReading } from './body-codec.ts';

const errorOf = (code: string) => Object.assign(new Error(code), { code });

test.each([
  [{ reason: 'starved' }, 'overloaded'],
  [{ reason: 'thread-ended', error: errorOf('ERR_WORKER_INIT_FAILED') }, 'unavailable'],
  [{ reason: 'thread-ended', error: errorOf('ERR_WORKER_OUT_OF_MEMORY') }, 'body-too-large'],
  [{ reason: 'time-limit' }, 'body-too-large'],
])('only a limit that the body has reached calls it too large: %j', (outcome, type) => {
  expect(failureOfReading({ ok: false, ...outcome }).type).toBe(type);
});
