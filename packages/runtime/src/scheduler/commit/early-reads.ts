/**
 * Makes early lock release safe, by holding back an attempt's output until what it read is durable.
 *
 * Runs that update the same key queue for its lock. If each kept the lock until its commit reached the
 * disk, a hot key would take one update per disk write. So storage releases the lock as soon as the
 * commit joins a write batch, and gives the next run the new value before it is durable. We call that
 * an early value. Many updates can then share one disk write (ADR 49, and
 * docs/internals/commits.md#hot-keys).
 *
 * The danger is that the batch can still fail:
 *
 *   1. Run A changes `stock` from 5 to 4. Its commit joins a batch, and its lock is released.
 *   2. Run B takes the lock and reads the early value 4.
 *   3. B returns "4 left" to its caller, or sends that number to another service.
 *   4. The disk is full, and storage refuses the batch. `stock` is still 5.
 *
 * The outside world has now seen a value that was never committed, and restarting B cannot undo that.
 *
 * Invariant: no result, function error, request, stream chunk, message or flush leaves an attempt until
 * storage confirms that exactly the versions it read early are durable. `holds` queues the output of
 * step 3 and asks storage. If storage confirms, the output is released in order. If not, the output is
 * dropped and the attempt restarts, this time waiting for durable values.
 *
 * "Exactly" matters. A clock entry such as {w1: 8} covers {w1: 7} even if write 7 was lost, so finding
 * a newer version in storage proves nothing.
 *
 * The common case does not wait. If B's own commit validates every early value (`areValidatedBy`), it
 * joins A's batch or a later one, and storage refuses it if A's batch fails.
 *
 * Logs and traces are not held back, so they can show a value that is later lost.
 *
 * Tests: early-reads.test.ts covers this class, and the simulator's hot-queues.sim.test.ts covers each
 * kind of output (rule VAL16). The planted defects `answer-before-save` and `commit-on-lost-value` break
 * the invariant on purpose, to prove that the checker notices.
 */
import {
  clocksEqual,
  type Dependencies,
  type Failure,
  InFlightMap,
  type InvocationId,
  levelTraits,
  type Session,
  versionsToValidate,
} from '@stormglass/core';
import { type EarlyValues, versionsOfEarly } from '../../protocol/values/early-values.ts';
import { keepsLocks } from '../state/external-effects.ts';
import type { Invocation } from '../state/invocation.ts';

interface EarlyReadsOptions {
  /** Calls `then` without a failure once storage confirms that exactly these versions are durable. */
  readonly validate: (versions: Dependencies, then: (failure: Failure | undefined) => void) => void;
  readonly onDurable: (invocation: Invocation, versions: Dependencies) => void;
  /** Called when an early value cannot be confirmed. The callback must end the attempt. */
  readonly onLost: (invocation: Invocation) => void;
}

/** The state of an attempt whose early values may still be lost. */
interface Unconfirmed {
  /**
   * The early values that arrived with the locks. In a convoy, the attempt gets them from its predecessor
   * instead.
   */
  readonly values: EarlyValues | undefined;
  /** The versions read early. In a convoy, they are unknown until the executor reports them. */
  versions: Dependencies | undefined;
  /**
   * `ahead`: the attempt started in a convoy and is still waiting for its locks. `validating`: a validation
   * request to storage is in flight.
   */
  status: 'ahead' | 'unasked' | 'validating';
  readonly held: (() => void)[];
}

/** Whether the run's next attempt may get early values with its locks. */
export function mayReadEarly({
  level,
  request,
  contention,
  conflictKeys,
  externalEffects,
}: Invocation): boolean {
  const { ordersAcrossKeys, bindsLaterReads } = levelTraits[level];
  // At such a level, only the cache's causal cut ensures that a value's dependencies are met, and an early
  // value is not part of any cut.
  if (ordersAcrossKeys && !bindsLaterReads) return false;
  // Pinned versions come from the cache, and a request or stream chunk would have to wait for durability
  // anyway.
  if (
    conflictKeys.size > 0 ||
    contention.lost?.hasHeldRequest === true ||
    keepsLocks(externalEffects)
  )
    return false;
  return contention.waitsForSaves !== true && request.isDryRun !== true;
}

export class EarlyReads {
  readonly #options: EarlyReadsOptions;
  /** The state of each run's current attempt. */
  readonly #byRun = new InFlightMap<InvocationId, Unconfirmed>();

  constructor(options: EarlyReadsOptions) {
    this.#options = options;
  }

  /** Whether the attempt may have read a value that is not known to be durable. */
  has(invocation: Invocation): boolean {
    return this.#of(invocation) !== undefined;
  }

  /** Whether the attempt started in a convoy and is still waiting for its locks. */
  isAhead(invocation: Invocation): boolean {
    return this.#of(invocation)?.status === 'ahead';
  }

  valuesOf(invocation: Invocation): EarlyValues | undefined {
    return this.#of(invocation)?.values;
  }

  /** Records the early values that arrived with the attempt's locks. */
  begin({ id }: Invocation, values: EarlyValues): void {
    if (values.size > 0)
      this.#byRun.set(id, {
        values,
        versions: versionsOfEarly(values),
        status: 'unasked',
        held: [],
      });
  }

  beginAhead({ id }: Invocation): void {
    this.#byRun.set(id, { values: undefined, versions: undefined, status: 'ahead', held: [] });
  }

  /** Records the versions that the attempt received from its predecessor in a convoy. */
  onReported(invocation: Invocation, versions: Dependencies): void {
    const state = this.#of(invocation);
    if (state !== undefined) state.versions ??= versions;
  }

  /** Call when an attempt that started ahead of its locks has received them or stopped waiting for them. */
  onWaitEnded(invocation: Invocation): void {
    const state = this.#of(invocation);
    if (state?.status !== 'ahead') return;
    state.status = 'unasked';
    release(invocation, state);
  }

  /** Call when the attempt has ended. */
  forget({ id }: Invocation): void {
    if (this.#byRun.size > 0) this.#byRun.delete(id);
  }

  /**
   * Returns whether output must be held back because the attempt has early values that could still be lost.
   * If so, `again` is called when the state changes, unless the attempt ends first. `again` must repeat this
   * check.
   */
  holds(invocation: Invocation, again: () => void): boolean {
    const state = this.#of(invocation);
    if (state === undefined) return false;
    state.held.push(again);
    if (state.status === 'unasked') this.#validate(invocation, state);
    return true;
  }

  /**
   * Like {@link holds}, but for a result. A result only has to wait for the locks and for output that is
   * already held, so this method starts no validation.
   */
  defers(invocation: Invocation, again: () => void): boolean {
    const state = this.#of(invocation);
    if (state === undefined || state.status === 'unasked') return false;
    state.held.push(again);
    return true;
  }

  /**
   * Whether the session's commit validates every early value. If so, the commit need not wait: storage either
   * saves it with or after those values, or refuses it.
   */
  areValidatedBy(invocation: Invocation, session: Session): boolean {
    const state = this.#of(invocation);
    if (state === undefined) return true;
    const seen = versionsToValidate(session);
    const isValidated = state.versions?.entries().every(([key, version]) => {
      const read = seen?.get(key);
      return read !== undefined && clocksEqual(read, version);
    });
    return isValidated === true;
  }

  #of({ id }: Invocation): Unconfirmed | undefined {
    return this.#byRun.size === 0 ? undefined : this.#byRun.get(id);
  }

  #validate(invocation: Invocation, state: Unconfirmed): void {
    const { validate, onDurable, onLost } = this.#options;
    const { versions } = state;
    if (versions === undefined) {
      onLost(invocation);
      return;
    }
    state.status = 'validating';
    validate(versions, (failure) => {
      if (this.#of(invocation) !== state) return;
      if (failure !== undefined) {
        onLost(invocation);
        return;
      }
      this.forget(invocation);
      onDurable(invocation, versions);
      release(invocation, state);
    });
  }
}

function release({ attempt }: Invocation, { held }: Unconfirmed): void {
  for (const again of held.splice(0)) if (attempt.state.status !== 'ended') again();
}
