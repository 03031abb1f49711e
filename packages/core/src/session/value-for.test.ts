// Which of several concurrent values a session is given.
import { expect, test } from 'vitest';
import { NO_DEPENDENCIES } from '../clock/dependencies.ts';
import { EMPTY_CLOCK } from '../clock/vector-clock.ts';
import { applyMerge } from '../lattice/apply-merge.ts';
import { versionOf } from '../lattice/capsule-view.ts';
import type { Capsule } from '../lattice/capsule.ts';
import { deletion } from '../lattice/delete-capsule.ts';
import { isMismatch, joinCapsules } from '../lattice/join-capsules.ts';
import { withTombstonesOf } from '../lattice/kinds.ts';
import { registerOf } from '../lattice/register-capsule.ts';
import { startSession } from './session-steps.ts';
import { valueFor } from './value-for.ts';

const written = (writer: string, timestamp: number, value: string | null): Capsule =>
  registerOf({
    writer,
    counter: 1,
    timestamp,
    context: EMPTY_CLOCK,
    dependencies: NO_DEPENDENCIES,
    value: value === null ? null : JSON.stringify(value),
  });

const join = (a: Capsule, b: Capsule): Capsule => {
  const joined = joinCapsules(a, b);
  if (isMismatch(joined)) throw new Error('Both are registers');
  return joined;
};

const empty = startSession({ invocation: 'i1', attempt: 1, level: 'causal' });
const other = written('w2.1', 9, 'other');

test('[SES1] among concurrent values a session reads its own, regardless of the timestamps', () => {
  const own = written('w1.1', 1, 'own');
  const session = { ...empty, writes: new Map([['k', own]]) };
  expect(valueFor(session, 'k', join(own, other))).toBe('"own"');
  expect(valueFor(session, 'l', join(own, other))).toBe('"other"');
  expect(valueFor(session, 'k', other)).toBe('"other"');
  const later = written('w1.1-2', 5, 'later');
  const twice = { ...empty, writes: new Map([['k', join(own, later)]]) };
  expect(valueFor(twice, 'k', join(join(own, later), other))).toBe('"later"');
});

test('[SES1] a key that a session deleted has no value for it, like an absent key', () => {
  const tombstone = written('w1.1', 1, null);
  const session = { ...empty, writes: new Map([['k', tombstone]]) };
  expect(valueFor(session, 'k', join(tombstone, other))).toBe(undefined);
  expect(valueFor(empty, 'k', join(tombstone, other))).toBe('"other"');
  expect(valueFor(session, 'k', 'absent')).toBe(undefined);
});

test('[SES1] a tombstone that a merge carries does not count as the session’s own delete', () => {
  const by = { writer: 'w1.2', counter: 1, timestamp: 2, dependencies: NO_DEPENDENCIES };
  const deleted = written('w1.1', 1, null);
  const counted = (held?: Capsule) => {
    const made = applyMerge(held, { kind: 'counter', add: 1 }, by);
    if (isMismatch(made)) throw new Error('The key is free');
    return made;
  };
  const own = counted(deleted);
  const session = { ...empty, writes: new Map([['k', own]]) };
  expect(valueFor(session, 'k', own)).toBe('1');
  // Others have deleted the count meanwhile, and put text.
  const gone = deletion(counted(), { ...by, writer: 'w2.2', timestamp: 3 });
  expect(valueFor(session, 'k', join(own, withTombstonesOf(gone, other)))).toBe('"other"');
});

test('[SES1] a delete of a merged value hides a concurrent put until a later delete supersedes it', () => {
  const by = { writer: 'w1.2', counter: 1, timestamp: 5, dependencies: NO_DEPENDENCIES };
  const counted = applyMerge(undefined, { kind: 'counter', add: 1 }, { ...by, timestamp: 1 });
  if (isMismatch(counted)) throw new Error('The key is free');
  const deletedAt = (writer: string, timestamp: number): Capsule =>
    deletion(counted, { ...by, writer, counter: 2, timestamp });
  const own = deletedAt('w1.2', 5);
  const session = { ...empty, writes: new Map([['k', own]]) };
  const valueBeside = (deleted: Capsule, text: Capsule) =>
    valueFor(session, 'k', join(own, withTombstonesOf(deleted, text)));
  expect(valueBeside(deletedAt('w2.2', 3), other)).toBe(undefined);
  expect(valueBeside(deletedAt('w2.2', 7), other)).toBe('"other"');
  // The delete was flushed, so others have seen it.
  const after = { writer: 'w2.1', counter: 3, timestamp: 9, dependencies: NO_DEPENDENCIES };
  const seen = registerOf({ ...after, context: versionOf(own), value: '"after"' });
  expect(valueBeside(own, seen)).toBe('"after"');
  const lww = (timestamp: number): Capsule =>
    registerOf({ ...after, counter: undefined, timestamp, context: EMPTY_CLOCK, value: '"lww"' });
  expect(valueBeside(deletedAt('w2.2', 3), lww(4))).toBe(undefined);
  expect(valueBeside(deletedAt('w2.2', 3), lww(6))).toBe('"lww"');
});

test('[SES1] a put on one branch survives a later delete on another', () => {
  const put = written('w1.1', 1, 'put');
  const both = join(put, written('w2.1', 9, null));
  const session = { ...empty, writes: new Map([['k', both]]) };
  expect(valueFor(session, 'k', both)).toBe('"put"');
});
