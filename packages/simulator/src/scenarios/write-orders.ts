/**
 * Joins the committed writes of a key in every order, as different replicas might receive them.
 */
import {
  assert,
  type Capsule,
  formatClock,
  isMismatch,
  joinCapsules,
  type Key,
  siblingsOf,
  versionOf,
} from '@stormglass/core';
import type { Outcome } from './outcome.ts';

/** The capsules of the key that runs handed to storage, as they were sent. */
export const committedTo = (outcome: Outcome, key: Key): readonly Capsule[] => {
  const found = outcome
    .messages(({ message }) => message.type === 'storage.commit')
    .flatMap(({ message }) =>
      // The commit of an earlier attempt was refused.
      message.type === 'storage.commit' && message.attempt === outcome.attempts(message.invocation)
        ? message.writes
        : [],
    )
    .flatMap(([written, capsule]) => (written === key ? [capsule] : []));
  assert(found.length === 3, `Three writes of ${key} were sent, not ${found.length}`);
  return found;
};

export const orders = <T>(all: readonly T[]): readonly (readonly T[])[] =>
  all.length < 2
    ? [all]
    : all.flatMap((first, index) =>
        orders(all.toSpliced(index, 1)).map((others) => [first, ...others]),
      );

/** The siblings and the clock after joining the capsules in this order, as text. */
export const joinInOrder = (capsules: readonly Capsule[]): string => {
  const held = capsules.reduce((joined, next) => {
    const both = joinCapsules(joined, next);
    assert(!isMismatch(both), 'registers join');
    return both;
  });
  return JSON.stringify([siblingsOf(held), formatClock(versionOf(held))]);
};
