/**
 * Decides when a machine must leave because its saves or reads do not reach the database. Leaving helps only
 * if another machine can reach it. So while one machine reports a stall, the others try a save and report
 * whether it succeeded.
 */
import { STALL_MS } from '../limits.ts';
import { failureOfRefusal } from '../ports/store.ts';
import { type Member, memberIdOf, type Report, type Reports } from './cluster-state.ts';
import { describeStall, type Stall } from './engine-stalls.ts';
import type { MachineEnd } from './machine-end.ts';

/** How long a successful trial save counts as evidence that the database works. */
const TRIAL_VALID_MS = 2_000;
/** A request that a node's previous holder left unanswered reaches the next holder within this time. */
const INHERITED_MS = 15_000;

export interface StalledMembersOptions {
  readonly monotonicMs: () => number;
  readonly stall: () => Stall | undefined;
  /**
   * Resolves when the database has acknowledged a save that changes nothing. The save is refused if the disk
   * is full.
   */
  readonly trySave: () => Promise<void>;
}

export class StalledMembers {
  readonly #options: StalledMembersOptions;
  #isTrying = false;
  #savedAtMs = -Infinity;
  /** Since when this machine has been stalled while another could save. */
  #aloneSinceMs: number | undefined;
  #otherEndedAtMs = -Infinity;

  constructor(options: StalledMembersOptions) {
    this.#options = options;
  }

  report(): Pick<Report, 'isStalled' | 'canSave'> {
    const { stall, monotonicMs } = this.#options;
    if (stall() !== undefined) return { isStalled: true };
    return monotonicMs() - this.#savedAtMs < TRIAL_VALID_MS ? { canSave: true } : {};
  }

  /**
   * Restarts the measurement. A gap in a machine's heartbeats means that it had an outage, and its saves need
   * a moment to be resent.
   */
  reset(): void {
    this.#aloneSinceMs = undefined;
  }

  /** Call before this machine takes over from a member that has ended. */
  onOtherEnded(): void {
    // A stall that is already in progress was not inherited from that member, so it is judged as before.
    if (this.#options.stall() === undefined) this.#otherEndedAtMs = this.#options.monotonicMs();
  }

  /**
   * Call after each heartbeat of a serving machine. Returns the reason why it must leave, if it must.
   * @param others the other ready members that are sending heartbeats
   */
  judge(others: readonly Member[], reports: Reports): MachineEnd | undefined {
    const stall = this.#options.stall();
    const reportOf = (member: Member): Report | undefined => reports.get(memberIdOf(member));
    if (stall === undefined && others.some((other) => reportOf(other)?.isStalled)) void this.#try();
    const able = others.find((other) => reportOf(other)?.canSave);
    if (stall === undefined || able === undefined) {
      this.reset();
      return undefined;
    }
    const nowMs = this.#options.monotonicMs();
    this.#aloneSinceMs ??= nowMs;
    if (!stall.isOnTheWay || nowMs - this.#aloneSinceMs < STALL_MS) return undefined;
    // Stay if the stall began just after another member ended. The stalled save may be the one that made the
    // previous holder leave, and it would force out every machine in turn.
    const afterEndMs = nowMs - stall.lastedMs - this.#otherEndedAtMs;
    if (afterEndMs >= 0 && afterEndMs < INHERITED_MS) return undefined;
    const detail =
      `This machine is giving up its storage nodes, because ${able.id} can still write to ` +
      'the database. ';
    return { reason: 'cut-off', detail: detail + describeStall(stall) };
  }

  async #try(): Promise<void> {
    if (this.#isTrying) return;
    this.#isTrying = true;
    const refusal = await this.#options.trySave().catch(failureOfRefusal);
    if (refusal === undefined) this.#savedAtMs = this.#options.monotonicMs();
    this.#isTrying = false;
  }
}
