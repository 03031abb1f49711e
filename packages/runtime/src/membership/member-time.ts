/**
 * Keeps a machine's time with the other members', through the readings and the reports of its beats.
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
  /** When this machine, which joins, has first seen a report that did not fit its readings. */
  #waitsSinceMs: number | undefined;
  #epoch = 0;

  constructor(keeper: Timekeeper, self: Member) {
    this.#keeper = keeper;
    this.#self = self;
  }

  /** Whether it joins, and lacks only a newer report. */
  get isWaiting(): boolean {
    return !this.#keeper.hasStarted && this.#waitsSinceMs !== undefined;
  }

  report(): Pick<Report, 'time' | 'timeEpoch'> {
    return { time: this.#keeper.report(), timeEpoch: this.#epoch };
  }

  /** Call after the keeper has read the engine's time in the same beat. */
  onBeat(state: ClusterState, reports: Reports, nowMs: number): void {
    const { id, leaseMs, joinedEpoch } = this.#self;
    this.#epoch = state.epoch;
    const others = state.members
      .filter((member) => member.id !== id && isServing(member))
      .flatMap((member) => reports.get(memberIdOf(member)) ?? []);
    const times = others.flatMap(({ time }) => time ?? []);
    if (others.length > 0) this.#keeper.countFrom(state.originMs);
    // A jump may lie between an earlier reading and this machine's first.
    const sinceJoin = others.filter(({ timeEpoch = 0 }) => timeEpoch >= joinedEpoch);
    this.#keeper.agreeWith(
      sinceJoin.flatMap(({ time }) => time ?? []),
      leaseMs / 2,
    );
    if (this.#keeper.hasStarted) return;
    this.#waitsSinceMs = times.length === 0 ? undefined : (this.#waitsSinceMs ?? nowMs);
    // By then the members that are dead have been ended.
    if (nowMs - (this.#waitsSinceMs ?? nowMs) > 3 * leaseMs) this.#keeper.startRoughlyWith(times);
  }
}
