/**
 * Holds back all that leaves an attempt until its early values are known to be durable
 * (docs/internals/commits.md#hot-keys). Only storage's validation proves that: a later version may cover the
 * clock of a write that was lost.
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
  /** Answers without a failure once storage has exactly these versions, and they are durable. */
  readonly validate: (versions: Dependencies, then: (failure: Failure | undefined) => void) => void;
  readonly onDurable: (invocation: Invocation, versions: Dependencies) => void;
  /** Must end the attempt. */
  readonly onLost: (invocation: Invocation) => void;
}

/** The state of an attempt whose early values may still be lost. */
interface Unconfirmed {
  /** Those that came with its locks. In a convoy it gets them from its predecessor instead. */
  readonly values: EarlyValues | undefined;
  /** In a convoy, absent until its executor has reported them. */
  versions: Dependencies | undefined;
  /** `ahead`: it has begun in a convoy, and still waits for its locks. `validating`: storage is asked. */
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
  // Only the cache's causal cut would meet the value's dependencies, and the value is in none.
  if (ordersAcrossKeys && !bindsLaterReads) return false;
  // Pins are taken from the cache, and a request or a chunk would wait for the save anyway.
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
  /** For each run's current attempt. */
  readonly #byRun = new InFlightMap<InvocationId, Unconfirmed>();

  constructor(options: EarlyReadsOptions) {
    this.#options = options;
  }

  /** Whether the attempt may have read a value that is not known to be durable. */
  has(invocation: Invocation): boolean {
    return this.#of(invocation) !== undefined;
  }

  /** Whether the attempt has begun ahead of its locks, and still waits for them. */
  isAhead(invocation: Invocation): boolean {
    return this.#of(invocation)?.status === 'ahead';
  }

  valuesOf(invocation: Invocation): EarlyValues | undefined {
    return this.#of(invocation)?.values;
  }

  /** The attempt will begin with the values that have come with its locks. */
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

  /** The attempt has got these versions from its predecessor in a convoy. */
  onReported(invocation: Invocation, versions: Dependencies): void {
    const state = this.#of(invocation);
    if (state !== undefined) state.versions ??= versions;
  }

  /** The attempt that has begun ahead of its locks has got them, or has given them up. */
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
   * Returns whether the attempt has early values that may be lost. If so, `again` runs when more is known,
   * unless the attempt ends first, and has to ask again.
   */
  holds(invocation: Invocation, again: () => void): boolean {
    const state = this.#of(invocation);
    if (state === undefined) return false;
    state.held.push(again);
    if (state.status === 'unasked') this.#validate(invocation, state);
    return true;
  }

  /** Like {@link holds} for a result, which only has to stay behind the locks and behind what is held. */
  defers(invocation: Invocation, again: () => void): boolean {
    const state = this.#of(invocation);
    if (state === undefined || state.status === 'unasked') return false;
    state.held.push(again);
    return true;
  }

  /**
   * Whether the session's commit validates every early value. Storage then saves it with them or after them,
   * or refuses it, so it need not wait.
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
