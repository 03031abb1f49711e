import { expect, test } from 'vitest';
import { NO_DEPENDENCIES } from '../clock/dependencies.ts';
import { afterRestart, SIBLING_WRITERS_KEPT_MAX } from './after-restart.ts';
import { siblingsOf, valueOf } from './capsule-view.ts';
import type { Capsule } from './capsule.ts';
import { etagOf } from './etag.ts';
import { expiryTombstone } from './expiry.ts';
import { joinCopies } from './join-capsules.ts';
import { registerOf } from './register-capsule.ts';
import { registerWrite, type RegisterWriteInput } from './write-register.ts';

const put = (writer: string, timestamp: number, more: Partial<RegisterWriteInput> = {}): Capsule =>
  registerOf(
    registerWrite({
      level: 'lww',
      value: `"${writer}"`,
      seen: undefined,
      causalContext: NO_DEPENDENCIES,
      key: 'k',
      writer,
      counter: 1,
      timestamp,
      ...more,
    }),
  );

const expired = (held: Capsule): Capsule => joinCopies(held, expiryTombstone(held, 100)!);

test('[CR14] an LWW write one tick later survives, and one a tick earlier stays replaced', () => {
  const expiring = put('w2', 10, { expiresAtMs: 100 });
  expect(expiryTombstone(expiring, 99)).toBeUndefined();
  const gone = expired(expiring);
  expect(valueOf(joinCopies(gone, expiring))).toBeUndefined();
  expect(valueOf(joinCopies(gone, put('w1', 9)))).toBeUndefined();
  expect(valueOf(joinCopies(gone, put('w3', 11)))).toBe('"w3"');
});

test('[CR14] LWW puts keep replacing each other after an expiry, with the tags that they were given', () => {
  const gone = expired(put('w1', 10, { expiresAtMs: 100 }));
  const [first, second] = [put('w2', 11, { seen: gone }), put('w3', 12, { seen: gone })];
  const held = joinCopies(joinCopies(gone, first), second);
  expect(siblingsOf(held)).toHaveLength(1);
  expect(etagOf(held)).toBe(etagOf(second));
  expect(afterRestart(held, 2)).toEqual(second);
});

test('[CR14] one of very many siblings expires alone after a restart', () => {
  const count = SIBLING_WRITERS_KEPT_MAX + 2;
  const held = Array.from({ length: count }, (_, at) =>
    put(`w${at}`, at + 1, { level: 'causal', expiresAtMs: at === 30 ? 100 : undefined }),
  ).reduce((a, b) => joinCopies(a, b));
  expect(siblingsOf(expired(afterRestart(held, 2)))).toHaveLength(count - 1);
});
