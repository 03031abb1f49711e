/**
 * Detects saves and reads that fail or hang. Heartbeats do not reveal these failures, because a heartbeat is
 * small and touches no record.
 */
import { STALL_MS } from '../limits.ts';
import type { EngineFailure } from '../ports/engine.ts';
import type { HeldStore } from './held-store.ts';

/**
 * How long a save or read must go unanswered before the connection is suspected. One unanswered try may just
 * be a slow moment, so this leaves time for a second try.
 */
const UNREACHED_MS = 6_000;

/** The save or read that has been overdue for longest. */
export interface Stall {
  readonly kind: 'save' | 'read';
  /** The time since the first try, minus the time allowed for its size. */
  readonly lastedMs: number;
  /** The database's error message for the last try. */
  readonly cause: string;
  /**
   * Whether the tries fail in transit, without a reply from the database, so that another machine might
   * succeed.
   */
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
  /** The unfinished work, keyed by batch or read. */
  readonly #waits = new Map<object, Wait>();

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /**
   * Call this for each try. The wait is measured from the first try.
   * @param allowedMs the extra time allowed for the size of the work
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
  `The database accepts this machine's heartbeats, but not its ${kind}s (${cause}). Requests ` +
  'wait for them. Look for locks on the tables sg_* and for a slow disk, and check that ' +
  'large packets get through (MTU).';
