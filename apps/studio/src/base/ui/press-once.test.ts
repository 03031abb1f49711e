import { afterEach, expect, test, vi } from 'vitest';
import { pressOnce } from './press-once.ts';

const page = new EventTarget();
const signal = (type: string, detail = 0) => page.dispatchEvent(new CustomEvent(type, { detail }));

/** Counts how often the handler runs in a sequence of clicks, by the number that each has in its sequence. */
function actsOn(clicks: readonly number[], result: () => unknown): number {
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  const handler = vi.fn<() => unknown>(result);
  for (const detail of clicks) {
    if (detail > 0) signal('mousedown', detail);
    signal('click', detail);
    pressOnce(handler);
  }
  return handler.mock.calls.length;
}

afterEach(() => {
  signal('keydown');
  vi.unstubAllGlobals();
});

test.each([
  ['a double or triple click', [1, 2, 3], 1],
  ['two single clicks', [1, 1], 2],
  ['two clicks of a screen reader', [0, 0], 2],
])('%s on a button that makes a request', (_, clicks, count) => {
  expect(actsOn(clicks, () => Promise.resolve())).toBe(count);
});

test('a button that makes no request, such as Next, takes each click', () => {
  expect(actsOn([1, 2, 3], () => undefined)).toBe(3);
});
