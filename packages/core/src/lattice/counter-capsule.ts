/**
 * The counter: per writer the sums of its increments and of its decrements, joined by maximum.
 */
import { joinEntries } from '../collections/grown-map.ts';
import type { CounterCapsule, CounterShare } from './capsule.ts';
import { isAtLeast, negated, type Sum, sumOf } from './exact-sums.ts';
import { joinMerged } from './merged-metadata.ts';

export const NO_SHARE: CounterShare = { up: 0, down: 0 };

const upOf = ({ up, upRest }: CounterShare): Sum => ({ value: up, rest: upRest });
const downOf = ({ down, downRest }: CounterShare): Sum => ({ value: down, rest: downRest });

const shareOf = (up: Sum, down: Sum): CounterShare => ({
  up: up.value,
  down: down.value,
  ...(up.rest !== undefined && { upRest: up.rest }),
  ...(down.rest !== undefined && { downRest: down.rest }),
});

export function joinShares(a: CounterShare, b: CounterShare): CounterShare {
  const [hasUp, hasDown] = [isAtLeast(upOf(a), upOf(b)), isAtLeast(downOf(a), downOf(b))];
  return hasUp && hasDown ? a : shareOf(upOf(hasUp ? a : b), downOf(hasDown ? a : b));
}

function joinStates(a: CounterCapsule, b: CounterCapsule): CounterCapsule {
  const shares = joinEntries(a.shares, b.shares, joinShares);
  return shares === a.shares ? a : { ...a, shares };
}

export const joinCounters = (a: CounterCapsule, b: CounterCapsule): CounterCapsule =>
  joinMerged(a, b, joinStates, (state, metadata) => ({ ...state, ...metadata }));

/** The increments of these shares less their decrements, as the number that is nearest to the exact value. */
export const amountOfShares = (shares: readonly CounterShare[]): number =>
  sumOf([...shares.map(upOf), ...shares.map((share) => negated(downOf(share)))]).value;

export const counterTotal = ({ shares }: CounterCapsule): number =>
  amountOfShares([...shares.values()]);

/** One share that stands for those of all writers. */
export function totalShareOf({ shares }: CounterCapsule): CounterShare {
  const all = [...shares.values()];
  return shareOf(sumOf(all.map(upOf)), sumOf(all.map(downOf)));
}

/** The share after one more operand. A number below zero counts as a decrement. */
export function addToShare(share: CounterShare, add: number): CounterShare {
  if (add === 0) return share;
  const [up, down] = [upOf(share), downOf(share)];
  return add > 0
    ? shareOf(sumOf([up, { value: add }]), down)
    : shareOf(up, sumOf([down, { value: -add }]));
}
