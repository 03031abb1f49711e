/**
 * Measures how long each member's heartbeat counter has been unchanged, on this machine's monotonic clock.
 * Time counts only while this machine's own writes succeed, so a database outage evicts nobody.
 */
import { STARTING_LEASES } from '../limits.ts';
import type { MemberBeat, MemberId } from '../ports/engine.ts';
import { type Member, memberIdOf } from './cluster-state.ts';

interface Sighting {
  readonly beat: number;
  /** When the first reply that showed this heartbeat arrived. The member's lease began before that. */
  readonly sinceMs: number;
  readonly hasMoved: boolean;
}

export class Silence {
  readonly #gapMsMax: number;
  #sightings = new Map<MemberId, Sighting>();
  #nowMs = -Infinity;

  constructor(leaseMs: number) {
    this.#gapMsMax = leaseMs / 2;
  }

  /**
   * Records the heartbeats returned by an acknowledged write. After a gap in the observations, restarts all
   * measurements and returns false.
   */
  observe(beats: readonly MemberBeat[], nowMs: number): boolean {
    const isUnbroken = nowMs - this.#nowMs <= this.#gapMsMax;
    const before = isUnbroken ? this.#sightings : undefined;
    this.#nowMs = nowMs;
    this.#sightings = new Map(
      beats.map(({ member, beat }) => {
        const last = before?.get(member);
        const hasMoved = last !== undefined;
        return [member, last?.beat === beat ? last : { beat, sinceMs: nowMs, hasMoved }];
      }),
    );
    return isUnbroken;
  }

  /** The time from which the member may be evicted, unless it sends another heartbeat first. */
  deadlineOf(member: Member): number {
    const silenceMs = member.leaseMs * (member.isStarting === true ? STARTING_LEASES : 1);
    return (this.#sightings.get(memberIdOf(member))?.sinceMs ?? Infinity) + silenceMs;
  }

  isSilent(member: Member): boolean {
    return this.deadlineOf(member) <= this.#nowMs;
  }

  /** Whether the member was seen sending a heartbeat recently: by default, within half of its lease. */
  isBeating(member: Member, withinMs = member.leaseMs / 2): boolean {
    const sighting = this.#sightings.get(memberIdOf(member));
    return sighting?.hasMoved === true && this.#nowMs - sighting.sinceMs < withinMs;
  }
}
