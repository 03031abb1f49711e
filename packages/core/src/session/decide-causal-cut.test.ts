// At `causal-cut`, an attempt reads one version of each key, and these versions form a causal cut, regardless
// of the order of the reads.
import { expect, test } from 'vitest';
import { NO_DEPENDENCIES } from '../clock/dependencies.ts';
import type { VectorClock } from '../clock/vector-clock.ts';
import { applyMerge } from '../lattice/apply-merge.ts';
import { dependenciesOf } from '../lattice/capsule-view.ts';
import type { Capsule, CapsuleOrAbsent } from '../lattice/capsule.ts';
import { isMismatch } from '../lattice/join-capsules.ts';
import { registerOf } from '../lattice/register-capsule.ts';
import { decideRead } from './decide-read.ts';
import { mergeSessions } from './merge-sessions.ts';
import type { ReadInput } from './read-decision.ts';
import { recordRead, recordWrite, startSession } from './session-steps.ts';
import type { Session } from './session.ts';

type Counts = Readonly<Record<string, number>>;

const clock = (counts: Counts): VectorClock => new Map(Object.entries(counts));

/** Builds a version whose dot is the last entry of `counts`, and whose context is the other entries. */
function version(counts: Counts, needs: Readonly<Record<string, Counts>> = {}): Capsule {
  const entries = Object.entries(counts);
  const [writer, counter] = entries.at(-1)!;
  return registerOf({
    writer,
    counter,
    timestamp: counter,
    context: new Map(entries.slice(0, -1)),
    dependencies: new Map(Object.entries(needs).map(([key, required]) => [key, clock(required)])),
    value: JSON.stringify(counts),
  });
}

const begun = startSession({ invocation: 'i', attempt: 1, level: 'causal-cut' });

const having = (session: Session, key: string, capsule: CapsuleOrAbsent, self = 'w1'): Session =>
  recordRead(session, {
    key,
    capsule,
    self,
    closure: capsule === 'absent' ? NO_DEPENDENCIES : dependenciesOf(capsule),
  });

const inputWith = (changes: Partial<ReadInput>): ReadInput => ({
  key: 'photo',
  session: begun,
  self: 'w2',
  local: undefined,
  pinned: undefined,
  upstream: undefined,
  storeAsked: false,
  ...changes,
});

const oldAcl = version({ o: 1 });
const newAcl = version({ o: 1, p: 1 });
const oldPhoto = version({ q: 1 });
const newPhoto = version({ q: 1, r: 1 }, { acl: { o: 1, p: 1 } });
/** A session that has read the public list at w1. */
const publicRead = having(begun, 'acl', oldAcl);

test('[SC8] a photo that needs a newer list than the one read is not served (S4b)', () => {
  const input = inputWith({ session: publicRead, local: newPhoto });
  expect(decideRead(input)).toMatchObject({
    kind: 'fetch-upstream',
    holders: ['w1'],
  });
  expect(decideRead({ ...input, upstream: 'unreachable' })).toMatchObject({
    kind: 'restart',
    rule: 'causal-cut/too-new',
    minimumVersions: new Map([['acl', clock({ o: 1, p: 1 })]]),
  });
  const causal = { ...publicRead, level: 'causal' } as const;
  expect(decideRead({ ...input, session: causal })).toMatchObject({
    kind: 'serve',
    capsule: newPhoto,
  });
});

test('[SC8] an older version that fits the cut is served, whether it is kept here, pinned here or kept upstream (T24)', () => {
  const input = inputWith({ session: publicRead, local: newPhoto });
  expect(decideRead({ ...input, snapshot: oldPhoto })).toMatchObject({
    kind: 'serve',
    source: 'pin',
    capsule: oldPhoto,
    rule: 'causal-cut/older',
  });
  expect(decideRead({ ...input, snapshot: 'absent' })).toMatchObject({
    kind: 'serve',
    capsule: 'absent',
  });
  expect(decideRead({ ...input, pinned: oldPhoto })).toMatchObject({
    kind: 'serve',
    capsule: oldPhoto,
    rule: 'causal-cut/pinned',
  });
  const upstream = { upstream: newPhoto, older: [newPhoto, oldPhoto] };
  expect(decideRead({ ...input, ...upstream })).toMatchObject({
    kind: 'serve',
    source: 'upstream',
    capsule: oldPhoto,
    rule: 'causal-cut/older',
  });
});

test('[SC8] an older version is served only if it also covers what was read', () => {
  const closure = new Map([['photo', clock({ q: 1, s: 1 })]]);
  const album = version({ t: 1 });
  const session = recordRead(publicRead, { key: 'album', capsule: album, self: 'w1', closure });
  const input = inputWith({
    session,
    local: newPhoto,
    snapshot: oldPhoto,
    upstream: 'unreachable',
  });
  expect(decideRead({ ...input, storeAsked: true }).kind).toBe('restart');
});

test('[SC8] a version that depends on exactly the version read, or on an older one, is served', () => {
  const session = having(begun, 'acl', newAcl);
  expect(decideRead(inputWith({ session, local: newPhoto }))).toMatchObject({
    kind: 'serve',
    rule: 'causal-cut/first-local',
  });
  const absent = having(begun, 'acl', 'absent');
  expect(
    decideRead(inputWith({ session: absent, local: newPhoto, upstream: 'unreachable' })).kind,
  ).toBe('restart');
});

test('[SC7] reading a key again returns the same version, from whichever place has it', () => {
  const input = inputWith({ key: 'acl', session: publicRead, local: newAcl });
  expect(decideRead(input)).toMatchObject({ kind: 'fetch-upstream', holders: ['w1'] });
  expect(decideRead({ ...input, upstream: oldAcl })).toMatchObject({
    kind: 'serve',
    capsule: oldAcl,
    rule: 'causal-cut/same',
  });
  expect(decideRead({ ...input, pinned: oldAcl })).toMatchObject({ capsule: oldAcl });
  expect(decideRead({ ...input, snapshot: oldAcl })).toMatchObject({ capsule: oldAcl });
  expect(decideRead({ ...input, local: oldAcl })).toMatchObject({ capsule: oldAcl });
  expect(decideRead({ ...input, upstream: 'unreachable' })).toMatchObject({
    kind: 'restart',
    rule: 'causal-cut/lost',
  });
});

test.each(['repeatable-read', 'causal-cut'] as const)(
  '[RR3] %s: a lost version is fetched from storage if storage may have it',
  (level) => {
    const session = having({ ...begun, level }, 'acl', newAcl);
    const input = inputWith({ key: 'acl', session, upstream: 'unreachable' });
    expect(decideRead({ ...input, local: oldAcl }).kind).toBe('fetch-store');
    expect(decideRead({ ...input, local: undefined }).kind).toBe('fetch-store');
    expect(decideRead({ ...input, local: newAcl, storeAsked: true })).toMatchObject({
      kind: 'serve',
      source: 'store',
    });
    const newest = version({ o: 1, p: 2 });
    expect(decideRead({ ...input, local: newest }).kind).toBe('restart');
    expect(decideRead({ ...input, local: newest, storeAsked: true }).kind).toBe('restart');
  },
);

test('[SC9] branches whose reads do not form a causal cut conflict, in either order', () => {
  const left = having(begun, 'acl', oldAcl);
  const right = having(begun, 'photo', newPhoto);
  for (const sessions of [
    [left, right],
    [right, left],
  ]) {
    const merged = mergeSessions(sessions);
    expect(merged.conflicts).toEqual(['acl']);
    expect(merged.minimumVersions).toEqual(new Map([['acl', clock({ o: 1, p: 1 })]]));
  }
  const causal = [left, right].map((session) => ({ ...session, level: 'causal' }) as const);
  expect(mergeSessions(causal)).toMatchObject({ conflicts: [], minimumVersions: NO_DEPENDENCIES });
});

test('[SC9] branches that read two versions of a key conflict, and their join is the minimum', () => {
  const left = having(begun, 'acl', version({ a: 1 }));
  const right = having(begun, 'acl', version({ b: 1 }));
  const merged = mergeSessions([left, right]);
  expect(merged.conflicts).toEqual(['acl']);
  expect(merged.minimumVersions.get('acl')).toEqual(clock({ a: 1, b: 1 }));
  expect(mergeSessions([left, left]).conflicts).toEqual([]);
});

test('[SC9] a conflict between any two of three branches is found', () => {
  const branches = [
    having(begun, 'other', version({ x: 1 })),
    having(begun, 'acl', oldAcl),
    having(begun, 'photo', newPhoto),
  ];
  for (const order of [
    [0, 1, 2],
    [2, 0, 1],
    [1, 2, 0],
  ]) {
    expect(mergeSessions(order.map((at) => branches[at]!)).conflicts).toEqual(['acl']);
  }
});

test('[SC10] minimum versions make the next attempt refuse the version read before', () => {
  const minimumVersions = new Map([['acl', clock({ o: 1, p: 1 })]]);
  const session = startSession({
    invocation: 'i',
    attempt: 2,
    level: 'causal-cut',
    minimumVersions,
  });
  expect(decideRead(inputWith({ key: 'acl', session, local: oldAcl })).kind).toBe('fetch-store');
  expect(decideRead(inputWith({ key: 'acl', session, local: newAcl })).kind).toBe('serve');
  expect(
    decideRead(inputWith({ key: 'acl', session, local: oldAcl, storeAsked: true })),
  ).toMatchObject({
    kind: 'restart',
    rule: 'causal-cut/unmet',
  });
});

test.each(['repeatable-read', 'causal-cut'] as const)(
  '[SES2] %s: a read is recorded without the own writes that are joined into it',
  (level) => {
    const own = applyMerge(
      undefined,
      { kind: 'counter', add: 1 },
      {
        writer: 'own',
        counter: 1,
        timestamp: 1,
        dependencies: new Map([['acl', clock({ own: 1 })]]),
      },
    );
    if (isMismatch(own)) throw new Error('nothing to mismatch');
    const session = recordWrite(having({ ...begun, level }, 'acl', 'absent'), {
      key: 'photo',
      capsule: own,
    });
    const decision = decideRead(inputWith({ session, local: 'absent', storeAsked: true }));
    expect(decision).toMatchObject({ kind: 'serve', capsule: own, read: 'absent' });
  },
);

test('[SC11] the dependencies of a write bind later reads, except those on own writes', () => {
  const causal = startSession({ invocation: 'i', attempt: 1, level: 'causal' });
  const afterWrite = recordWrite(causal, { key: 'l', capsule: version({ own: 1 }) });
  const withOthers = version({ own: 2 }, { l: { own: 1, other: 1 }, m: { other: 2 } });
  const { readRequirements } = recordWrite(afterWrite, { key: 'k', capsule: withOthers });
  expect(readRequirements.get('l')?.clock).toEqual(clock({ other: 1 }));
  expect(readRequirements.get('m')?.clock).toEqual(clock({ other: 2 }));
  expect(afterWrite.readRequirements.size).toBe(0);
});
