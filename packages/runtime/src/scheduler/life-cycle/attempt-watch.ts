/**
 * Detects stuck attempts by probing their executors. An attempt is stuck if nothing is running and nothing
 * progresses (a lost message). It is also stuck if an executor does not reply (a partition) although its
 * worker is neither running user code nor sending a large session. The same timer enforces the invocation's
 * deadline.
 *
 * An attempt is reported as stalled at the first such sign, and during any long wait for the platform.
 *
 * A silent worker may just be slow. A run that cannot restart gains nothing by giving up, so it keeps its
 * attempt until the worker is reported lost or the deadline passes.
 *
 * An accepted invocation gets a final probe at its deadline, since its worker may have been paused.
 */
import { type ExecutorId, InFlightMap, type InvocationId, type WorkerId } from '@stormglass/core';
import type { MessageOf } from '../../protocol/role-message.ts';
import { executorAddress } from '../../protocol/address.ts';
import { LAST_PROBE_MS, LOCK_STALL_MS, SUSPICION_MS } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Cancel } from '../../ports/timers.ts';
import type { Fleet } from '../workers/fleet.ts';
import { type Attempt, isDecided, isInProgress, scheduleOf } from '../state/attempt.ts';
import { mayRestart } from '../state/external-effects.ts';
import type { Invocation } from '../state/invocation.ts';
import { deadlineUsOf } from '../state/run-time.ts';
import { executorsOf } from '../state/placement.ts';

/** An attempt is stuck when two successive probes see the same idle state. */
const PROBES_PER_TIMEOUT = 2;

export interface AttemptWatchOptions {
  readonly ports: Ports;
  readonly fleet: Fleet;
  /** Milliseconds without a sign of progress after which an attempt is stuck. */
  readonly timeoutMs: number;
  readonly onDeadline: (invocation: Invocation) => void;
  readonly onStuck: (invocation: Invocation, cause: string) => void;
  /**
   * Called when the attempt is not making progress. The attempt may recover, and this may be called
   * repeatedly.
   */
  readonly onStalled: (invocation: Invocation) => void;
}

interface Probe {
  readonly replies: Map<ExecutorId, MessageOf<'scheduler.progress'>>;
  /** The latest combined progress; `undefined` if a call was running. Unchanged means stuck. */
  progress: string | undefined;
  /** The executors that did not answer the previous probe. */
  readonly silent?: readonly ExecutorId[];
  /** When the probe was sent. Set only for the final probe at the deadline. */
  readonly lastUs?: number;
}

export class AttemptWatch {
  readonly #options: AttemptWatchOptions;
  /** Each invocation's only timer, which drives probes and the deadline. */
  readonly #timers = new InFlightMap<InvocationId, Cancel>();
  /** The latest probe of each attempt that has lasted long enough to be probed. */
  readonly #probes = new WeakMap<Attempt, Probe>();
  readonly #suspicions = new Map<WorkerId, Cancel>();

  constructor(options: AttemptWatchOptions) {
    this.#options = options;
  }

  /**
   * Starts or resets the invocation's timer. Call again when the deadline has moved earlier, or when the
   * attempt is no longer decided.
   * @param soonMs brings the next probe forward
   */
  begin(invocation: Invocation, soonMs = Infinity): void {
    const { ports, timeoutMs } = this.#options;
    const leftMs = Math.max(0, (deadlineUsOf(invocation) - ports.clock.nowUs()) / 1_000);
    const probeMs = Math.min(soonMs, timeoutMs / PROBES_PER_TIMEOUT);
    // A timer for the deadline may fire a little early. Probing then would leave no time for the answer.
    const isProbe = probeMs < leftMs;
    this.#timers.get(invocation.id)?.();
    this.#timers.set(
      invocation.id,
      ports.timers.after(Math.min(leftMs, probeMs), () => this.#onTimer(invocation, isProbe)),
    );
  }

  end({ id }: Invocation): void {
    this.#timers.get(id)?.();
    this.#timers.delete(id);
  }

  /** @param invocation its current attempt must be the attempt that the message names */
  onProgress(invocation: Invocation, message: MessageOf<'scheduler.progress'>): void {
    const executors = executorsOf(scheduleOf(invocation.attempt));
    if (!executors.includes(message.executor)) return;
    this.#trust(message.executor);
    const probe = this.#probes.get(invocation.attempt);
    // A worker that was blocked answers several probes at the same time. That is one observation, not two.
    if (probe === undefined || probe.replies.has(message.executor)) return;
    probe.replies.set(message.executor, message);
    const answers = executors.flatMap((executor) => probe.replies.get(executor) ?? []);
    if (answers.length < executors.length) return;
    const seen = idleProgressOf(answers);
    const isLast = probe.lastUs !== undefined;
    const isStuck = seen !== undefined && (isLast || seen === probe.progress);
    probe.progress = seen;
    const waitsLong = answers.some(({ stalledUs = 0 }) => stalledUs >= LOCK_STALL_MS * 1_000);
    if (seen !== undefined || waitsLong) this.#options.onStalled(invocation);
    if (isStuck) {
      const cause =
        'None of its calls was still running, and no result had arrived, so a message was lost.';
      this.#giveUp(invocation, cause);
    } else if (isLast) this.#afterLastProbe(invocation);
  }

  close(): void {
    for (const cancel of this.#timers.values()) cancel();
    for (const cancel of this.#suspicions.values()) cancel();
  }

  #onTimer(invocation: Invocation, isProbe: boolean): void {
    if (isDecided(invocation.attempt)) return;
    const nowUs = this.#options.ports.clock.nowUs();
    if (nowUs >= deadlineUsOf(invocation)) {
      if (invocation.request.isAccepted === true && isInProgress(invocation.attempt))
        this.#probeLast(invocation, nowUs);
      else this.#onDeadline(invocation);
      return;
    }
    this.begin(invocation);
    if (isProbe && isInProgress(invocation.attempt)) this.#probe(invocation);
    else if (
      invocation.attempt.state.status === 'waiting' &&
      nowUs - invocation.time.waitingSinceUs >= LOCK_STALL_MS * 1_000
    )
      this.#options.onStalled(invocation);
  }

  /** If an executor is still silent at the deadline, blame the executor instead of the function. */
  #onDeadline(invocation: Invocation): void {
    const { attempt } = invocation;
    const probe = isInProgress(attempt) ? this.#probes.get(attempt) : undefined;
    const lost = probe?.silent?.filter((executor) => !probe.replies.has(executor)) ?? [];
    if (lost.length > 0) this.#giveUp(invocation, causeOfSilence(lost));
    else this.#options.onDeadline(invocation);
  }

  #probe(invocation: Invocation): void {
    const { attempt } = invocation;
    const executors = executorsOf(scheduleOf(attempt));
    const before = this.#probes.get(attempt);
    const silent = executors.filter((executor) => before?.replies.has(executor) === false);
    for (const executor of silent) this.#suspect(executor);
    const nowUs = this.#options.ports.clock.nowUs();
    const lost = silent.filter((executor) => !this.#options.fleet.isBusy(executor, nowUs));
    if (lost.length > 0 && mayRestart(invocation.externalEffects)) {
      this.#giveUp(invocation, causeOfSilence(lost));
      return;
    }
    const progress = silent.length > 0 ? undefined : before?.progress;
    this.#send(invocation, { replies: new Map(), progress, silent: lost });
  }

  #probeLast(invocation: Invocation, lastUs: number): void {
    const { ports, fleet } = this.#options;
    const { id, attempt } = invocation;
    const probe: Probe = { replies: new Map(), progress: undefined, lastUs };
    const onSilence = (): void => {
      if (isDecided(invocation.attempt)) return;
      const lost = executorsOf(scheduleOf(attempt)).filter(
        (executor) => !probe.replies.has(executor) && !fleet.wasBusyAfter(executor, lastUs),
      );
      if (invocation.attempt !== attempt || lost.length === 0 || !isInProgress(attempt)) {
        this.#afterLastProbe(invocation);
        return;
      }
      for (const executor of lost) this.#suspect(executor);
      this.#giveUp(invocation, causeOfSilence(lost));
    };
    this.#timers.set(id, ports.timers.after(LAST_PROBE_MS, onSilence));
    this.#send(invocation, probe);
  }

  /** The replies to the final probe may have extended the deadline. */
  #afterLastProbe(invocation: Invocation): void {
    this.#probes.delete(invocation.attempt);
    if (this.#options.ports.clock.nowUs() >= deadlineUsOf(invocation))
      this.#options.onDeadline(invocation);
    else this.begin(invocation);
  }

  #send({ id, attempt }: Invocation, probe: Probe): void {
    this.#probes.set(attempt, probe);
    for (const executor of executorsOf(scheduleOf(attempt))) {
      this.#options.ports.transport.send(executorAddress(executor), {
        type: 'executor.probe',
        invocation: id,
        attempt: attempt.number,
      });
    }
  }

  #giveUp(invocation: Invocation, cause: string): void {
    // The lost message may have carried function definitions, so they must be sent again.
    for (const executor of executorsOf(scheduleOf(invocation.attempt))) {
      this.#options.fleet.forgetDefinitions(executor);
    }
    this.#options.onStalled(invocation);
    this.#options.onStuck(invocation, cause);
  }

  /** Placement avoids the executor's worker for `SUSPICION_MS`, if another worker is available. */
  #suspect(executor: string): void {
    const { fleet, ports } = this.#options;
    const worker = fleet.executor(executor)?.worker;
    if (worker === undefined) return;
    fleet.suspect(worker, true);
    this.#suspicions.get(worker)?.();
    this.#suspicions.set(
      worker,
      ports.timers.after(SUSPICION_MS, () => this.#trust(executor)),
    );
  }

  #trust(executor: string): void {
    if (this.#suspicions.size === 0) return;
    const worker = this.#options.fleet.executor(executor)?.worker;
    if (worker === undefined) return;
    this.#suspicions.get(worker)?.();
    this.#suspicions.delete(worker);
    this.#options.fleet.suspect(worker, false);
  }
}

const causeOfSilence = (executors: readonly ExecutorId[]): string =>
  `${executors.join(', ')} did not answer.`;

/** The executors' combined progress as comparable text; `undefined` while a call runs. */
const idleProgressOf = (
  progress: readonly MessageOf<'scheduler.progress'>[],
): string | undefined => {
  if (progress.some(({ isBusy }) => isBusy)) return undefined;
  return progress
    .map(({ executor, finished }) => `${executor}:${finished}`)
    .toSorted()
    .join(' ');
};
