/**
 * Pauses the scheduler for a compaction (docs/internals/machines.md#compaction). It holds back new runs,
 * interrupts attempts that take too long, and reports when the scheduler can no longer send anything to
 * storage.
 */
import { COMPACTION_GRACE_MS } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Cancel } from '../../ports/timers.ts';
import type { RoleMessage } from '../../protocol/role-message.ts';
import { isInProgress, placementInProgress } from '../state/attempt.ts';
import type { Invocations } from './invocations.ts';

/** Pauses are rare, so this class polls. That way ordinary runs do not have to report to it. */
const POLL_MS = 5;

interface PauseOptions {
  readonly ports: Pick<Ports, 'clock' | 'timers'>;
  readonly invocations: Invocations;
  /** Whether any request to storage is still unanswered. */
  readonly hasRequests: () => boolean;
  /** Receives the held messages when the pause ends. */
  readonly receive: (message: RoleMessage) => void;
}

export class Pause {
  readonly #options: PauseOptions;
  /** Defined during a pause. */
  #held: RoleMessage[] | undefined;
  #cancelPoll: Cancel | undefined;

  constructor(options: PauseOptions) {
    this.#options = options;
  }

  /** Begins the pause. Resolves when no attempt is running. Never resolves if the pause ends first. */
  async begin(): Promise<void> {
    const { invocations, ports } = this.#options;
    const untilUs = ports.clock.nowUs() + COMPACTION_GRACE_MS * 1_000;
    this.#held ??= [];
    invocations.pause();
    await this.#until(() => {
      const isRunning = invocations.inFlight().some(({ attempt }) => isInProgress(attempt));
      if (isRunning && ports.clock.nowUs() < untilUs) return false;
      invocations.interrupt();
      return !invocations.inFlight().some((one) => invocations.delaysCompaction(one));
    });
  }

  /** Resolves when every commit and flush is answered. Call after {@link begin} has resolved. */
  whenCommitted(): Promise<void> {
    const { invocations, hasRequests } = this.#options;
    return this.#until(
      () =>
        !hasRequests() &&
        invocations.inFlight().every(({ attempt }) => attempt.state.status === 'waiting'),
    );
  }

  end(): void {
    const held = this.#held ?? [];
    this.#held = undefined;
    this.close();
    this.#options.invocations.resume();
    for (const message of held) this.#options.receive(message);
  }

  /** Holds back a message until the pause ends. Returns false if the message should be handled now. */
  hold(message: RoleMessage): boolean {
    if (this.#held === undefined) return false;
    // A cancellation must not overtake its invocation.
    const waits =
      message.type === 'scheduler.invoke' ||
      message.type === 'scheduler.cancel-space' ||
      (message.type === 'scheduler.cancel' && !this.#options.invocations.knows(message.invocation));
    if (waits) this.#held.push(message);
    return waits;
  }

  /**
   * How long the oldest attempt has been running, or 0 if no attempt is running.
   * @param needsEffects count only attempts that have flushed or sent something, which a restart would repeat
   */
  longestAttemptMs(needsEffects: boolean): number {
    const { invocations, ports } = this.#options;
    const nowUs = ports.clock.nowUs();
    const counted = invocations.inFlight().filter((one) => !needsEffects || one.attempt.hasEffects);
    const firstUs = counted.reduce(
      (least, { attempt }) => Math.min(least, placementInProgress(attempt)?.placedUs ?? nowUs),
      nowUs,
    );
    return (nowUs - firstUs) / 1_000;
  }

  close(): void {
    this.#cancelPoll?.();
  }

  #until(isDone: () => boolean): Promise<void> {
    return new Promise((resolve) => {
      const poll = (): void => {
        if (isDone()) resolve();
        else this.#cancelPoll = this.#options.ports.timers.after(POLL_MS, poll);
      };
      poll();
    });
  }
}
