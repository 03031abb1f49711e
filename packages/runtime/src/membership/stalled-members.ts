/**
 * Decides when a machine leaves because its saves or reads do not get through. Leaving helps only if another
 * machine does better. So the others try a save while one reports a stall, and report whether it worked.
 */
import { STALL_MS } from '../limits.ts';
import { failureOfRefusal } from '../ports/store.ts';
import { type Member, memberIdOf, type Report, type Reports } from './cluster-state.ts';
import { describeStall, type Stall } from './engine-stalls.ts';
import type { MachineEnd } from './machine-end.ts';

/** A trial save says nothing about the engine after this time. */
const TRIAL_VALID_MS = 2_000;
/** A request that the last holder of a node has left unanswered reaches the next one within this time. */
const INHERITED_MS = 15_000;

export interface StalledMembersOptions {
  readonly monotonicMs: () => number;
  readonly stall: () => Stall | undefined;
  /** Resolves when the engine has acknowledged a save that changes nothing. A full disk refuses it. */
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

  /** After a gap in its beats a machine has had an outage, and its saves need a moment to go out again. */
  reset(): void {
    this.#aloneSinceMs = undefined;
  }

  /** Call before this machine takes over from a member that has ended. */
  onOtherEnded(): void {
    // A stall that is in progress keeps its verdict.
    if (this.#options.stall() === undefined) this.#otherEndedAtMs = this.#options.monotonicMs();
  }

  /**
   * Call after each beat of a serving machine. Returns why it has to leave, if it does.
   * @param others the other ready members that beat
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
    // The save may be the one that made the last holder leave, and would drive out every machine in turn.
    const afterEndMs = nowMs - stall.lastedMs - this.#otherEndedAtMs;
    if (afterEndMs >= 0 && afterEndMs < INHERITED_MS) return undefined;
    const detail = `This machine leaves its storage nodes to others, since ${able.id} can save. `;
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
