/**
 * Keeps a machine's time in sync with the other members, using the clock readings and reports that come with
 * its heartbeats.
 */
import type { Timekeeper } from '../time/timekeeper.ts';
import {
  type ClusterState,
  isServing,
  type Member,
  memberIdOf,
  type Report,
  type Reports,
} from './cluster-state.ts';

export class MemberTime {
  readonly #keeper: Timekeeper;
  readonly #self: Member;
  /** When this machine, while joining, first saw a report that did not fit its own readings. */
  #waitsSinceMs: number | undefined;
  #epoch = 0;

  constructor(keeper: Timekeeper, self: Member) {
    this.#keeper = keeper;
    this.#self = self;
  }

  /** Whether this machine is joining and only needs a newer report to start its clock. */
  get isWaiting(): boolean {
    return !this.#keeper.hasStarted && this.#waitsSinceMs !== undefined;
  }

  report(): Pick<Report, 'time' | 'timeEpoch'> {
    return { time: this.#keeper.report(), timeEpoch: this.#epoch };
  }

  /** Call this after the timekeeper has read the database's time from the same heartbeat. */
  onBeat(state: ClusterState, reports: Reports, nowMs: number): void {
    const { id, leaseMs, joinedEpoch } = this.#self;
    this.#epoch = state.epoch;
    const others = state.members
      .filter((member) => member.id !== id && isServing(member))
      .flatMap((member) => reports.get(memberIdOf(member)) ?? []);
    const times = others.flatMap(({ time }) => time ?? []);
    if (others.length > 0) this.#keeper.countFrom(state.originMs);
    // Ignore readings from before this machine joined, because the clock may have jumped between them and its
    // first reading.
    const sinceJoin = others.filter(({ timeEpoch = 0 }) => timeEpoch >= joinedEpoch);
    this.#keeper.agreeWith(
      sinceJoin.flatMap(({ time }) => time ?? []),
      leaseMs / 2,
    );
    if (this.#keeper.hasStarted) return;
    this.#waitsSinceMs = times.length === 0 ? undefined : (this.#waitsSinceMs ?? nowMs);
    // After three leases, any dead members have been evicted, so stop waiting and start with an approximate
    // time.
    if (nowMs - (this.#waitsSinceMs ?? nowMs) > 3 * leaseMs) this.#keeper.startRoughlyWith(times);
  }
}
