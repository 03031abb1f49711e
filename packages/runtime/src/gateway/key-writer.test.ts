import { expect, test } from 'vitest';
import { KeyWriter } from './key-writer.ts';

const LOCKED = { type: 'serialization-failure', key: 'a', because: 'locked', found: new Map() };

/** The outcome of a put whose first try meets a lock, and the number of its tries. */
async function putBehindLock(isRepeated: boolean) {
  let tries = 0;
  const writer = new KeyWriter({
    ...{ writer: 'API', incarnation: 0, clock: { wallMs: () => 1, nowUs: () => 1 } },
    get: async () => undefined,
    lock: async () => () => undefined,
    store: async () => ({ versions: [], ...(++tries === 1 && { failure: LOCKED, isRepeated }) }),
  });
  const result = await writer.write({ key: 'a', value: '1' });
  return [result.ok ? 'written' : result.failure.type, tries];
}

test('a refused put is made again only if no other copy of it can have been applied', async () => {
  expect(await putBehindLock(false)).toEqual(['written', 2]);
  expect(await putBehindLock(true)).toEqual(['unavailable', 1]);
});
