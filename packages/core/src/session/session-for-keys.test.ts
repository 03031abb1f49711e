// Shrinking a trigger's session does not affect reads of the named keys, and a merge with the
// reported session restores the rest.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { allLevels } from '../base/consistency-level.ts';
import { joinDependencies, NO_DEPENDENCIES } from '../clock/dependencies.ts';
import { versionOf } from '../lattice/capsule-view.ts';
import type { Capsule } from '../lattice/capsule.ts';
import { registerOf } from '../lattice/register-capsule.ts';
import { clockArbitrary } from '../testkit/capsule-histories.ts';
import { decideRead } from './decide-read.ts';
import { mergeSessions } from './merge-sessions.ts';
import { sessionForKeys } from './session-for-keys.ts';
import { recordRead, recordWrite, startSession } from './session-steps.ts';
import { decodeSessionToken, encodeSessionToken } from './session-token.ts';
import type { Session } from './session.ts';

const KEYS = ['k', 'l', 'm', '__proto__'];
const keyArbitrary = fc.constantFrom(...KEYS);
const countedArbitrary = clockArbitrary
  .map((clock) => new Map([...clock].filter(([, count]) => count > 0)))
  .filter((clock) => clock.size > 0);
const dependenciesArbitrary = fc
  .array(fc.tuple(keyArbitrary, countedArbitrary), { maxLength: 3 })
  .map((entries) => new Map(entries));
const capsuleArbitrary: fc.Arbitrary<Capsule> = fc
  .record({
    writer: fc.constantFrom('a', 'b'),
    counter: fc.integer({ min: 1, max: 3 }),
    dependencies: dependenciesArbitrary,
  })
  .map((write) => registerOf({ ...write, timestamp: 1, context: new Map(), value: '1' }));
const stepArbitrary = fc.record({
  isWrite: fc.boolean(),
  key: keyArbitrary,
  capsule: capsuleArbitrary,
  self: fc.constantFrom('c1', 'c2'),
  closure: dependenciesArbitrary,
});
const levelArbitrary = fc.constantFrom(...allLevels);
/** The versions seen are part of the causal context. */
const tokenArbitrary = fc
  .tuple(dependenciesArbitrary, dependenciesArbitrary)
  .map(([causalContext, seen]) => ({ causalContext: joinDependencies(causalContext, seen), seen }));
const keysArbitrary = fc.uniqueArray(keyArbitrary).map((keys) => new Set(keys));

const sessionArbitrary = (level: Session['level']): fc.Arbitrary<Session> =>
  fc
    .tuple(fc.array(stepArbitrary, { maxLength: 4 }), fc.option(tokenArbitrary))
    .map(([steps, token]) =>
      steps.reduce<Session>(
        (session, { isWrite, ...step }) =>
          isWrite ? recordWrite(session, step) : recordRead(session, step),
        startSession({ invocation: 'i1', attempt: 1, level, token: token ?? undefined }),
      ),
    );
const caseArbitrary = levelArbitrary.chain((level) =>
  fc.record({
    whole: sessionArbitrary(level),
    other: sessionArbitrary(level),
    keys: keysArbitrary,
  }),
);

test('[SES10] a read of a named key is decided as with the whole session', () => {
  fc.assert(
    fc.property(
      caseArbitrary,
      fc.option(capsuleArbitrary),
      fc.option(capsuleArbitrary),
      ({ whole, keys }, local, pinned) => {
        const left = sessionForKeys(whole, keys, 'f');
        for (const key of keys) {
          const input = {
            key,
            self: 'c1',
            local: local ?? undefined,
            pinned: pinned ?? undefined,
            upstream: undefined,
            storeAsked: false,
          };
          const decided = decideRead({ ...input, session: left });
          expect(decided).toEqual(decideRead({ ...input, session: whole }));
        }
      },
    ),
  );
});

test('[SES10] merging with the reported session gives a complete commit and token', () => {
  fc.assert(
    fc.property(caseArbitrary, ({ whole, keys }) => {
      const left = sessionForKeys(whole, keys, 'f');
      for (const both of [
        [left, whole],
        [whole, left],
      ]) {
        const { session, conflicts } = mergeSessions(both);
        const alone = mergeSessions([whole, whole]);
        expect(conflicts).toEqual(alone.conflicts);
        expect(decodeSessionToken(encodeSessionToken(session))).toEqual(
          decodeSessionToken(encodeSessionToken(whole)),
        );
        expect(new Map(session.writes)).toEqual(new Map(whole.writes));
        expect(session.participants).toEqual(whole.participants);
      }
    }),
  );
});

test('[SES10] reduced sessions conflict as complete ones do, if each names the keys of the other', () => {
  fc.assert(
    fc.property(caseArbitrary, ({ whole, other, keys }) => {
      const named = new Set([...keys, ...other.reads.keys()]);
      const { conflicts, minimumVersions } = mergeSessions([
        sessionForKeys(whole, named, 'f'),
        other,
      ]);
      const expected = mergeSessions([whole, other]);
      expect(conflicts).toEqual(expected.conflicts);
      expect(new Map(minimumVersions)).toEqual(new Map(expected.minimumVersions));
    }),
  );
});

test('[SES10] keys that cannot be read downstream are omitted, and the reporting node is named', () => {
  const k = registerOf({
    writer: 'a',
    counter: 1,
    timestamp: 1,
    context: new Map(),
    dependencies: NO_DEPENDENCIES,
    value: '1',
  });
  const closure = new Map([
    ['l', versionOf(k)],
    ['m', versionOf(k)],
  ]);
  const start = startSession({ invocation: 'i1', attempt: 1, level: 'causal' });
  const read = recordRead(start, { key: 'k', capsule: k, self: 'c1', closure });
  const whole = recordWrite(read, { key: 'w', capsule: k });
  const left = sessionForKeys(whole, new Set(['l']), 'f');
  expect([...left.readRequirements.keys()]).toEqual(['l']);
  expect([...left.causalContext.keys()]).toEqual(['l']);
  expect([...left.writes.keys()]).toEqual([]);
  expect([...left.reads.keys()]).toEqual([]);
  expect(left.reportedBy).toEqual(['f']);
  expect(sessionForKeys(left, new Set(['l']), 'g')).toBe(left);
  expect(sessionForKeys(left, new Set(), 'e').reportedBy).toEqual(['e', 'f']);
  expect(sessionForKeys(read, new Set(['l', 'm']), 'f')).toBe(read);
});

test.each(['repeatable-read', 'causal-cut'] as const)(
  '[SES10] at %s all reads stay, because later reads are checked against them',
  (level) => {
    const start = startSession({ invocation: 'i1', attempt: 1, level });
    const capsule = registerOf({
      writer: 'a',
      counter: 1,
      timestamp: 1,
      context: new Map(),
      dependencies: NO_DEPENDENCIES,
      value: '1',
    });
    const closure = new Map([['m', versionOf(capsule)]]);
    const whole = recordRead(start, { key: 'k', capsule, self: 'c1', closure });
    const left = sessionForKeys(whole, new Set(['l']), 'f');
    expect(left.reportedBy).toEqual(['f']);
    expect(left.reads).toBe(whole.reads);
  },
);

test('[SES10] the reporting nodes are remembered across a fan-in', () => {
  const start = startSession({ invocation: 'i1', attempt: 1, level: 'causal' });
  const by = (...reportedBy: readonly string[]): Session => ({ ...start, reportedBy });
  expect(mergeSessions([by('g', 'h'), start, by('f', 'h')]).session.reportedBy).toEqual([
    'f',
    'g',
    'h',
  ]);
  expect(mergeSessions([start, start]).session).not.toHaveProperty('reportedBy');
});
