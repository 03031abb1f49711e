/**
 * Notices saves and reads that fail or hang. Beats do not show those: a beat is small, and touches no record.
 */
import { STALL_MS } from '../limits.ts';
import type { EngineFailure } from '../ports/engine.ts';
import type { HeldStore } from './held-store.ts';

/** One try without an answer can be a slow moment, so the next one gets until this time. */
const UNREACHED_MS = 6_000;

/** The save or read that has been overdue for longest. */
export interface Stall {
  readonly kind: 'save' | 'read';
  /** The time since its first try, without what its size allows for. */
  readonly lastedMs: number;
  /** The engine's words about its last try. */
  readonly cause: string;
  /** Whether tries fail on their way, so that another machine may do better. */
  readonly isOnTheWay: boolean;
}

interface Wait {
  readonly kind: Stall['kind'];
  readonly store: HeldStore;
  readonly sinceMs: number;
  failure: EngineFailure | undefined;
}

export class EngineStalls {
  readonly #nowMs: () => number;
  /** By the batch or the read. */
  readonly #waits = new Map<object, Wait>();

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /**
   * Call with each try. The first one counts.
   * @param allowedMs the time that the work takes for its size
   */
  onSent(work: object, kind: Stall['kind'], store: HeldStore, allowedMs = 0): void {
    if (this.#waits.has(work)) return;
    const sinceMs = this.#nowMs() + allowedMs;
    this.#waits.set(work, { kind, store, sinceMs, failure: undefined });
  }

  onFailed(work: object, failure: EngineFailure): void {
    const wait = this.#waits.get(work);
    if (wait !== undefined) wait.failure = failure;
  }

  onDone(work: object): void {
    this.#waits.delete(work);
  }

  longest(): Stall | undefined {
    let oldest: Wait | undefined;
    for (const [work, wait] of this.#waits) {
      if (wait.store.isClosed) this.#waits.delete(work);
      else if (wait.sinceMs < (oldest?.sinceMs ?? Infinity)) oldest = wait;
    }
    const lastedMs = this.#nowMs() - (oldest?.sinceMs ?? Infinity);
    if (oldest === undefined || lastedMs < STALL_MS) return undefined;
    const { kind, failure } = oldest;
    const cause = failure?.message.replace(/\.$/u, '') ?? 'no answer in time';
    const isOnTheWay = failure?.isAnswer === false && lastedMs >= UNREACHED_MS;
    return { kind, lastedMs, cause, isOnTheWay };
  }
}

/** The detail of the condition `engine-unreachable`. */
export const describeStall = ({ kind, cause }: Stall): string =>
  `The engine takes this machine's heartbeats, but not its ${kind}s (${cause}). Requests wait for them. ` +
  'Look for locks on the tables sg_* and for a slow disk, and check that large packets pass (MTU).';
