import { afterEach, expect, test, vi } from 'vitest';
import { serverHasClass } from './api.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('a failed request does not mean that the server has no class', async () => {
  vi.useFakeTimers();
  vi.stubGlobal('location', new URL('http://studio.test/'));
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('Failed to fetch')));
  const hasClass = serverHasClass();
  await vi.advanceTimersByTimeAsync(3_000);
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json([{ id: 'tern' }])));
  await vi.advanceTimersByTimeAsync(1_000);
  expect(await hasClass).toBe(true);
});
