// Tests that every read rule is reachable, and that repeated calls of `decideRead` terminate.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { allLevels } from '../base/consistency-level.ts';
import { NO_DEPENDENCIES } from '../clock/dependencies.ts';
import { clocksEqual, covers, EMPTY_CLOCK } from '../clock/vector-clock.ts';
import { applyMerge } from '../lattice/apply-merge.ts';
import { dependenciesOf, valueOf, versionOf } from '../lattice/capsule-view.ts';
import type { Capsule, CapsuleOrAbsent } from '../lattice/capsule.ts';
import { isMismatch } from '../lattice/join-capsules.ts';
import { registerOf } from '../lattice/register-capsule.ts';
import { decideRead } from './decide-read.ts';
import { type ReadDecision, type ReadInput, readRules } from './read-decision.ts';
import { recordRead, recordWrite, requiredVersionOf, startSession } from './session-steps.ts';

const version = (a: number, b: number): Capsule => {
  const write = (writer: string, counter: number) => ({
    writer,
    counter,
    timestamp: counter,
    context: EMPTY_CLOCK,
    dependencies: NO_DEPENDENCIES,
    value: '1',
  });
  const writes = [write('a', a), write('b', b)].filter(({ counter }) => counter > 0);
  return { kind: 'register', writes };
};

/** Depends on a newer l than the one that some of the sessions have read. */
const needsNewL: Capsule = registerOf({
  writer: 'a',
  counter: 2,
  timestamp: 2,
  context: new Map([['a', 1]]),
  dependencies: new Map([['l', new Map([['b', 2]])]]),
  value: '1',
});

const versions: readonly Capsule[] = [version(1, 0), version(0, 1), needsNewL, version(1, 1)];
const holdings: readonly (CapsuleOrAbsent | undefined)[] = [undefined, 'absent', ...versions];

/** Sessions at every level that have not read `k`, have read it, depend on it, both, or continue another. */
const sessions = allLevels.flatMap((level) => {
  const empty = startSession({ invocation: 'i', attempt: 1, level });
  const causalContext = new Map([['k', new Map([['a', 1]])]]);
  const token = { causalContext, seen: causalContext };
  const reading = { key: 'k', self: 'c1', closure: NO_DEPENDENCIES };
  const closure = new Map([['k', new Map([['b', 1]])]]);
  const required = recordRead(empty, { key: 'other', capsule: 'absent', self: 'c2', closure });
  return [
    empty,
    startSession({ invocation: 'i', attempt: 1, level, token }),
    recordRead(empty, { ...reading, capsule: version(1, 0) }),
    recordRead(empty, { ...reading, capsule: 'absent' }),
    recordRead(empty, { ...reading, capsule: version(1, 0), self: 'self' }),
    required,
    recordRead(required, { ...reading, capsule: version(1, 0) }),
    recordRead(empty, { ...reading, key: 'l', capsule: version(0, 1), self: 'c2' }),
    recordWrite(empty, { key: 'k', capsule: version(1, 1) }),
  ];
});

/** Every possible input in this small universe. */
const inputs: readonly ReadInput[] = sessions.flatMap((session) =>
  holdings.flatMap((local) =>
    holdings.flatMap((pinned) =>
      [...holdings, 'unreachable' as const].flatMap((upstream) =>
        [false, true].flatMap((storeAsked) => {
          const input = { key: 'k', session, self: 'self', local, pinned, upstream, storeAsked };
          return [input, { ...input, snapshot: version(1, 0) }];
        }),
      ),
    ),
  ),
);

test('[SES7] every rule is reachable', () => {
  const reached = new Set(inputs.map((input) => decideRead(input).rule));
  expect(readRules.filter((rule) => !reached.has(rule))).toEqual([]);
});

const versionServed = (capsule: CapsuleOrAbsent) => versionOf(capsule);

test('[RR1] [SC1] [SC7] [SC8] [SES6] for no input is a version served that the level forbids', () => {
  for (const input of inputs) {
    const { session } = input;
    const decision = decideRead(input);
    if (decision.kind !== 'serve' || decision.source === 'own-write') continue;
    const served = versionServed(decision.capsule);
    const first = session.reads.get('k')?.version;
    if (session.level === 'repeatable-read') {
      expect(first === undefined || clocksEqual(served, first)).toBe(true);
    } else if (session.level === 'causal' || session.level === 'causal-cut') {
      expect(covers(served, requiredVersionOf(session, 'k'))).toBe(true);
      if (session.level === 'causal') continue;
      expect(first === undefined || clocksEqual(served, first)).toBe(true);
      const needs = decision.capsule === 'absent' ? undefined : dependenciesOf(decision.capsule);
      const readOfL = session.reads.get('l')?.version;
      const needOfL = needs?.get('l') ?? EMPTY_CLOCK;
      expect(readOfL === undefined || covers(readOfL, needOfL)).toBe(true);
    } else {
      expect(covers(served, session.readRequirements.get('k')?.clock ?? EMPTY_CLOCK)).toBe(true);
    }
  }
});

test('a first repeatable read does not serve the version for which a commit was refused', () => {
  const empty = startSession({ invocation: 'i', attempt: 2, level: 'repeatable-read' });
  const readRequirements = new Map([['k', { clock: new Map([['b', 1]]), holders: [] }]]);
  const kindFor = (local, storeAsked) =>
    decideRead({
      key: 'k',
      session: { ...empty, readRequirements },
      self: 'self',
      local,
      storeAsked,
    }).kind;
  expect(kindFor(version(1, 0), false)).toBe('fetch-store');
  expect(kindFor(version(1, 0), true)).toBe('restart');
  expect(kindFor(version(1, 1), false)).toBe('serve');
});

test('[SES8] whatever upstream caches and storage reply, the decision eventually is serve or restart', () => {
  const answer = fc.constantFrom<CapsuleOrAbsent>('absent', ...versions);
  const upstream = fc.constantFrom<CapsuleOrAbsent | 'unreachable'>(
    'absent',
    'unreachable',
    ...versions,
  );
  fc.assert(
    fc.property(fc.constantFrom(...inputs), upstream, answer, (first, fromUpstream, stored) => {
      let input: ReadInput = { ...first, upstream: undefined, storeAsked: false };
      const acts: ReadDecision['kind'][] = [];
      for (;;) {
        const decision = decideRead(input);
        acts.push(decision.kind);
        if (decision.kind === 'serve' || decision.kind === 'restart') break;
        if (decision.kind === 'fetch-upstream') {
          expect(decision.holders).not.toContain('self');
          expect(decision.holders.length).toBeGreaterThan(0);
          input = { ...input, upstream: fromUpstream };
        } else {
          input = { ...input, local: stored, storeAsked: true };
        }
        expect(acts.length).toBeLessThan(4);
      }
      expect(acts.filter((kind) => kind === 'fetch-store').length).toBeLessThan(2);
    }),
    { numRuns: 2_000 },
  );
});

test('[SES7] storage that has not replied yet is asked, and never assumed to be empty', () => {
  for (const input of inputs) {
    if (input.local !== undefined) continue;
    const decision = decideRead(input);
    if (decision.kind !== 'serve') continue;
    expect(['own-write', 'pin', 'upstream']).toContain(decision.source);
  }
});

const inputWith = (changes: Partial<ReadInput> & Pick<ReadInput, 'session'>): ReadInput => ({
  key: 'k',
  self: 'w1',
  local: undefined,
  pinned: undefined,
  upstream: undefined,
  storeAsked: false,
  ...changes,
});

test.each(['lww', 'single-key-causal'] as const)(
  '[SES9] %s serves a cached key, and asks storage for any other',
  (level) => {
    const session = startSession({ invocation: 'i', attempt: 1, level });
    expect(decideRead(inputWith({ session, local: version(1, 0) }))).toMatchObject({
      kind: 'serve',
      source: 'local',
      rule: `${level}/local`,
    });
    expect(decideRead(inputWith({ session }))).toMatchObject({
      kind: 'fetch-store',
      rule: `${level}/store`,
    });
    expect(decideRead(inputWith({ session, local: 'absent', storeAsked: true }))).toMatchObject({
      kind: 'serve',
      capsule: 'absent',
      source: 'store',
      rule: `${level}/store`,
    });
  },
);

function merge(held: Capsule | undefined, writer: string, add: number): Capsule {
  const by = { writer, counter: 1, timestamp: 1, dependencies: NO_DEPENDENCIES };
  const capsule = applyMerge(held, { kind: 'counter', add }, by);
  if (isMismatch(capsule)) throw new Error('a counter stays one');
  return capsule;
}

const servedValue = (decision: ReadDecision) =>
  decision.kind === 'serve' && decision.capsule !== 'absent'
    ? valueOf(decision.capsule)
    : decision.kind;

test.each(allLevels)('[SES2] at %s a merge is read back on top of what the key holds', (level) => {
  const stored = merge(undefined, 'other', 10);
  const begun = startSession({ invocation: 'i', attempt: 1, level });
  const session = recordWrite(begun, { key: 'k', capsule: merge(undefined, 'mine', 1) });
  expect(decideRead(inputWith({ session })).kind).toBe('fetch-store');
  expect(servedValue(decideRead(inputWith({ session, local: stored })))).toBe('11');
  expect(servedValue(decideRead(inputWith({ session, local: 'absent', storeAsked: true })))).toBe(
    '1',
  );
});

test('[SES2] [RR1] after a read and a merge, the version that was read can still be found', () => {
  const stored = merge(undefined, 'other', 10);
  const begun = startSession({ invocation: 'i', attempt: 1, level: 'repeatable-read' });
  const reading = { key: 'k', capsule: stored, self: 'w2', closure: NO_DEPENDENCIES };
  const session = recordWrite(recordRead(begun, reading), {
    key: 'k',
    capsule: merge(undefined, 'mine', 1),
  });
  const decision = decideRead(inputWith({ session, local: stored }));
  expect(decision.rule).toBe('repeatable-read/local-same');
  expect(servedValue(decision)).toBe('11');
  const newer = merge(undefined, 'third', 5);
  expect(decideRead(inputWith({ session, local: newer })).kind).toBe('fetch-upstream');
});

test.each(allLevels)(
  '[SES2] at %s a merge into another kind of lattice is never read back',
  (level) => {
    const begun = startSession({ invocation: 'i', attempt: 1, level });
    const session = recordWrite(begun, { key: 'k', capsule: merge(undefined, 'mine', 1) });
    const local = registerOf({
      writer: 'w',
      timestamp: 1,
      context: EMPTY_CLOCK,
      dependencies: NO_DEPENDENCIES,
      value: '"text"',
    });
    // Storage may have a counter by now, whose total the read must include.
    expect(decideRead(inputWith({ session, local })).kind).toBe('fetch-store');
    expect(decideRead(inputWith({ session, local, storeAsked: true }))).toMatchObject({
      kind: 'fail',
      failure: { type: 'lattice-mismatch', key: 'k' },
    });
  },
);

const requiring = (session: object, required: Capsule) => ({
  ...session,
  readRequirements: new Map([['k', { clock: versionOf(required), holders: [] }]]),
});

test('at repeatable read, a restart is not served a version older than the one that made its commit fail', () => {
  const session = requiring(
    startSession({ invocation: 'i', attempt: 2, level: 'repeatable-read' }),
    version(2, 0),
  );
  const kinds = [false, true].map(
    (storeAsked) => decideRead(inputWith({ session, local: version(1, 0), storeAsked })).kind,
  );
  expect(kinds).toEqual(['fetch-store', 'restart']);
});

test('in a causal cut, a key is not read again at a version that another read has outdated', () => {
  const begun = startSession({ invocation: 'i', attempt: 1, level: 'causal-cut' });
  const read = recordRead(begun, {
    key: 'k',
    capsule: version(1, 0),
    self: 'w2',
    closure: NO_DEPENDENCIES,
  });
  expect(
    decideRead(inputWith({ session: requiring(read, version(2, 0)), local: version(1, 0) })),
  ).toMatchObject({
    kind: 'restart',
    minimumVersions: new Map([['k', versionOf(version(2, 0))]]),
  });
});
