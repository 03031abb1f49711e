/**
 * Decides which of two members must leave when both can reach the database but not each other. Both decide
 * from the same reports, so they reach the same result. A joining member stays and keeps trying.
 */
import { ISOLATED_MS_MAX, LINK_DOWN_MS_MAX, LINK_DOWN_MS_REPORTED } from '../limits.ts';
import type { MemberId } from '../ports/engine.ts';
import {
  type ClusterState,
  isServing,
  type Member,
  memberIdOf,
  type Reports,
} from './cluster-state.ts';
import type { MachineEnd } from './machine-end.ts';

export class BrokenLinks {
  /** For each member, when either side first reported the link to it as broken. */
  #sinceMs = new Map<MemberId, number>();
  /** The detail of the condition `machine-unreachable`. */
  condition: string | undefined;
  /**
   * When this machine and all others began reporting each other as unreachable. Set only if this machine is
   * the side that must leave.
   */
  #isolatedSinceMs: number | undefined;

  get isIsolated(): boolean {
    return this.#isolatedSinceMs !== undefined;
  }

  /**
   * Restarts the measurements. After a gap in its heartbeats, a machine cannot know how long a link has been
   * broken.
   */
  reset(): void {
    this.#sinceMs.clear();
    this.#isolatedSinceMs = undefined;
  }

  /** Call after each heartbeat. Returns the reason why `self` must leave, if it must. */
  judge(
    self: Member,
    seen: {
      readonly state: ClusterState;
      readonly reports: Reports;
      readonly nowMs: number;
      /**
       * Whether a member is sending heartbeats. A silent member is about to be evicted, so no machine leaves
       * because of it.
       */
      readonly isBeating: (member: Member) => boolean;
      readonly hasBeatenSince: (member: Member, sinceMs: number) => boolean;
    },
  ): MachineEnd | undefined {
    const { state, reports, nowMs, isBeating, hasBeatenSince } = seen;
    const lacks = (from: Member, to: Member): boolean =>
      reports.get(memberIdOf(from))?.unlinked.includes(memberIdOf(to)) === true;
    // Ignore links to joining members, so that a joining member cannot force out a serving member.
    const brokenOf = (member: Member): Member[] =>
      state.members.filter(
        (other) => isServing(other) && (lacks(member, other) || lacks(other, member)),
      );
    const broken = brokenOf(self);
    this.#sinceMs = new Map(
      broken.map(memberIdOf).map((id) => [id, this.#sinceMs.get(id) ?? nowMs]),
    );
    const brokenFor = (ms: number): Member[] =>
      broken.filter((one) => nowMs - (this.#sinceMs.get(memberIdOf(one)) ?? nowMs) >= ms);
    // Report only members that are still alive. A dead machine's link breaks too, but not because its address
    // is wrong.
    const reported = brokenFor(LINK_DOWN_MS_REPORTED).filter(
      (one) => isBeating(one) && hasBeatenSince(one, this.#sinceMs.get(memberIdOf(one)) ?? nowMs),
    );
    this.condition = reported.length === 0 ? undefined : describe(self, reported);
    if (broken.length === 0 || !isServing(self)) {
      this.#isolatedSinceMs = undefined;
      return undefined;
    }
    const serving = state.members.filter(isServing);
    const kept = keptOf(serving, brokenOf);
    // Require reports from both sides. A dead member does not report its side of the link, so the death of
    // other members never makes this machine count as isolated.
    const isIsolated =
      !kept.has(self) &&
      serving.every((other) => other === self || (lacks(self, other) && lacks(other, self)));
    this.#isolatedSinceMs = isIsolated ? (this.#isolatedSinceMs ?? nowMs) : undefined;
    const isDue = nowMs - (this.#isolatedSinceMs ?? nowMs) >= ISOLATED_MS_MAX;
    const overdue = (isDue ? broken : brokenFor(LINK_DOWN_MS_MAX)).filter(isBeating);
    const staying = overdue.filter((other) => kept.has(other));
    if (staying.length === 0) return undefined;
    return { reason: 'cut-off', detail: describe(self, staying) };
  }
}

/** Whether a serving member reports that it cannot reach another, so that requests may be waiting. */
export function hasBrokenLink(members: readonly Member[], reports: Reports): boolean {
  const serving = members.filter(isServing).map(memberIdOf);
  return serving.some((id) => reports.get(id)?.unlinked.some((other) => serving.includes(other)));
}

/**
 * Chooses members that all have links to each other. Members with fewer broken links are preferred, and in a
 * tie the member that joined first.
 */
function keptOf(members: readonly Member[], brokenOf: (one: Member) => Member[]): Set<Member> {
  const ranked = members
    .map((member) => ({ member, broken: brokenOf(member) }))
    .toSorted(
      (a, b) => a.broken.length - b.broken.length || a.member.joinedEpoch - b.member.joinedEpoch,
    );
  const kept = new Set<Member>();
  for (const { member, broken } of ranked) {
    if (!broken.some((other) => kept.has(other))) kept.add(member);
  }
  return kept;
}

const describe = (self: Member, others: readonly Member[]): string =>
  `This machine, at ${self.address}, has no link to ` +
  `${others.map(({ id, address }) => `${id} at ${address}`).join(', ')}. Every machine must reach every ` +
  'other at its address. Check CLUSTER_ADDRESS and CLUSTER_PORT on both, and the network between them.';
