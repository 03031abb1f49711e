import fc from 'fast-check';
import {
  applyMerge,
  type Capsule,
  type Dependencies,
  EMPTY_CLOCK,
  isMismatch,
  joinDependencies,
  recordWrite,
  registerOf,
  startSession,
} from '@stormglass/core';
import { expect, test } from 'vitest';
import {
  DependencyDeltaDecoder,
  DependencyDeltaEncoder,
} from '../../encoding/dependency-deltas.ts';
import { packWrites } from '../../encoding/packed-writes.ts';
import { packedMessage } from '../../link/packed-message.ts';
import { roleMessage, type RoleMessage } from '../role-message.ts';
import { keyedWrites, writesByKey } from './packed-writes.ts';

// Packed writes send their shared dependencies only once.

const entriesOf = (depends: Dependencies) => [...depends].map(([key, clock]) => [key, [...clock]]);

const clocks = fc
  .dictionary(fc.constantFrom('v', 'w'), fc.integer({ min: 1, max: 3 }), { minKeys: 1 })
  .map((counts) => new Map(Object.entries(counts)));
const dependencies = fc
  .array(fc.tuple(fc.constantFrom('a', 'b', 'c', 'd', '__proto__'), clocks), { maxLength: 5 })
  .map((entries): Dependencies => new Map(entries));

test('[WIRE4] dependency deltas decode to the original maps, in order', () => {
  fc.assert(
    fc.property(fc.array(dependencies, { maxLength: 12 }), (all) => {
      const [encoder, decoder] = [new DependencyDeltaEncoder(), new DependencyDeltaDecoder()];
      const decoded = all.map((depends) => decoder.next(encoder.next(depends)));
      expect(decoded.map(entriesOf)).toEqual(all.map(entriesOf));
    }),
    { numRuns: 500 },
  );
});

test('[WIRE4] a dependency that one write lacks is present again for the next write', () => {
  const all = ['abc', 'ab', 'abc', 'abc'].map(
    (keys): Dependencies => new Map(keys.split('').map((key) => [key, new Map([['w', 1]])])),
  );
  const [encoder, decoder] = [new DependencyDeltaEncoder(), new DependencyDeltaDecoder()];
  const decoded = all.map((depends) => decoder.next(encoder.next(depends)));
  expect(decoded.map(entriesOf)).toEqual(all.map(entriesOf));
});

test('[WIRE4] the join of decoded maps has the higher clock, even if a later map has a lower one', () => {
  const others = Array.from({ length: 70 }, (_, n) => [`k${n}`, new Map([['w', 1]])] as const);
  const [encoder, decoder] = [new DependencyDeltaEncoder(), new DependencyDeltaDecoder()];
  const [first, second, third] = [9, 5, 2].map((count) =>
    decoder.next(encoder.next(new Map([...others, ['k', new Map([['w', count]])]]))),
  );
  expect(joinDependencies(second!, first!).get('k')?.get('w')).toBe(9);
  expect(joinDependencies(third!, second!).get('k')?.get('w')).toBe(5);
});

/** A session that reads and then puts `count` keys, and merges into one key in between. */
function sessionOf(count: number) {
  let session = startSession({ invocation: 'i', attempt: 1, level: 'causal' });
  for (let counter = 1; counter <= count; counter += 1) {
    const key = `k${counter}`;
    const by = { writer: 'w', counter, timestamp: counter, dependencies: session.causalContext };
    const put = registerOf({ ...by, context: EMPTY_CLOCK, value: `${counter}` });
    const merged = applyMerge(undefined, { kind: 'counter', add: counter }, by);
    const capsule: Capsule = counter % 10 === 0 && !isMismatch(merged) ? merged : put;
    session = recordWrite(session, { key, capsule });
  }
  return session;
}

const finished = (count: number): RoleMessage => ({
  type: 'scheduler.flush',
  invocation: 'i',
  attempt: 1,
  node: 'n',
  from: 'executor/w1/e1',
  flush: 1,
  session: sessionOf(count),
});

test('[WIRE4] parsing a message unpacks its writes', () => {
  const message = finished(60);
  const packed = packedMessage(message);
  expect(packed).not.toEqual(message);
  expect(roleMessage.parse(packed)).toEqual(message);
  const writes = [...sessionOf(60).writes];
  expect(keyedWrites.parse(packWrites(writes))).toEqual(writes);
  expect(writesByKey.parse(packWrites(writes))).toEqual(new Map(writes));
});

test('[WIRE4] six times as many writes send six times as many dependencies, not more', () => {
  const sentCountOf = (count: number): number => {
    const growths = packWrites(sessionOf(count).writes)?.growths ?? [];
    return growths.reduce((sum, { added, without }) => sum + added.size + without.length, 0);
  };
  expect(sentCountOf(300)).toBe(299);
  expect(sentCountOf(50)).toBe(49);
});

test('[WIRE4] a few writes are sent unpacked, and a pack with a missing part is refused', () => {
  const message = finished(5);
  expect(packedMessage(message)).toBe(message);
  const packed = packWrites(sessionOf(60).writes);
  const growths = packed?.growths.slice(1);
  expect(keyedWrites.safeParse({ ...packed, growths }).success).toBe(false);
});
