/**
 * Predicts which locks a new run will need, for a function or DAG whose runs keep losing validations on the
 * same keys (docs/internals/commits.md#predicted-locks). Such a run queues for the locks immediately, since
 * an optimistic first attempt would lose too. A wrong prediction costs a wait but never changes an outcome.
 *
 * `LossStreak` predicts the keys. This class decides whether those keys are busy enough to queue for, and
 * limits how long a run may wait for or hold locks that it might not need.
 */
import {
  type Dependencies,
  InFlightMap,
  type InvocationId,
  type Key,
  lockOf,
} from '@stormglass/core';
import { LOCK_STALL_MS, PREDICTED_HOLD_MS_MIN, PREDICTED_RUNS_MAX } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Cancel } from '../../ports/timers.ts';
import type { FunctionQueue } from '../queue/function-queue.ts';
import { isDecided } from '../state/attempt.ts';
import type { LostValidations } from '../state/contention.ts';
import type { Invocation } from '../state/invocation.ts';
import { type ArgumentWords, argumentWordsOf } from './key-patterns.ts';
import { LossStreak, type PredictedLocks } from './loss-streak.ts';

/**
 * How long a function's lost validations are remembered. Bursts have pauses, such as between the questions of
 * a quiz.
 */
const CONTENTION_TTL_MS = 60_000;
/** A key stays hot until this many consecutive runs have found no other run at it. */
const LONE_RUNS_MAX = 8;
/** For each function queue, this many hot keys are remembered. */
const HOT_KEYS_MAX = 1_024;
/** For each function queue, losses are counted separately for up to this many argument sets. */
const ARGUMENT_SETS_MAX = 64;
/** Longer arguments are not tracked, because they seldom repeat. */
const ARGUMENTS_LENGTH_MAX = 512;
/** A predicted run may hold its locks this many times as long as recent runs that needed them. */
const HOLD_FACTOR = 4;
/** The longest recent lock hold time is multiplied by this factor with each run. */
const HOLD_DECAY = 0.99;

/** The recent conflicts of one function queue. */
interface Contended {
  readonly ofAll: LossStreak;
  /** One streak per argument set, ordered by last loss, oldest first. */
  readonly byArguments: Map<string, LossStreak>;
  /** For each hot key, how many more uncontended runs it takes for the key to become cold. Oldest first. */
  readonly hotKeys: Map<Key, number>;
  /** For each key, the runs in progress that are predicted to need it. */
  readonly queues: Map<Key, KeyQueue>;
  /** When each run has received its locks. */
  readonly lockedUs: WeakMap<Invocation, number>;
  /** The longest recent time from receiving locks to a result that needed them. */
  holdMs: number | undefined;
  /** When a run last lost a validation or received locks. */
  activeUs: number;
}

interface KeyQueue {
  readonly runs: Set<Expected>;
  /** When a run of the function last received this lock. */
  movedUs: number;
}

/**
 * A run that is predicted to need a key. It takes the predicted locks unless the key is cold and no other run
 * is expected there.
 */
interface Expected {
  readonly invocation: Invocation;
  readonly contended: Contended;
  readonly streak: LossStreak;
  readonly locks: PredictedLocks;
  readonly queue: KeyQueue;
  cancelTimeout: Cancel | undefined;
}

interface LockPredictionsOptions {
  readonly ports: Pick<Ports, 'clock' | 'timers'>;
  readonly functionQueueOf: (invocation: Invocation) => FunctionQueue;
  /** Makes the run continue without its predicted locks. */
  readonly drop: (invocation: Invocation) => void;
}

export class LockPredictions {
  readonly #options: LockPredictionsOptions;
  readonly #byFunctionQueue = new WeakMap<FunctionQueue, Contended>();
  readonly #expected = new InFlightMap<InvocationId, Expected>();

  constructor(options: LockPredictionsOptions) {
    this.#options = options;
  }

  close(): void {
    for (const { cancelTimeout } of this.#expected.values()) cancelTimeout?.();
  }

  /** Whether the run has to wait because too many runs already queue for its predicted locks. */
  isQueueFull(invocation: Invocation): boolean {
    const prediction = this.#predict(invocation);
    const queue = prediction?.contended.queues.get(prediction.locks.mainKey);
    return queue !== undefined && queue.runs.size >= PREDICTED_RUNS_MAX;
  }

  /**
   * Returns the locks that the run should take before its attempt. `undefined` if none are predicted or their
   * queue is full.
   */
  enter(invocation: Invocation): LostValidations | undefined {
    const prediction = this.#predict(invocation);
    if (prediction === undefined) return undefined;
    const { queues, hotKeys } = prediction.contended;
    const { mainKey, keys } = prediction.locks;
    const queue = queues.get(mainKey) ?? { runs: new Set(), movedUs: this.#nowUs() };
    if (queue.runs.size >= PREDICTED_RUNS_MAX) return undefined;
    const loneRunsLeft = queue.runs.size > 0 ? LONE_RUNS_MAX : (hotKeys.get(mainKey) ?? 0) - 1;
    const expected: Expected = { ...prediction, invocation, queue, cancelTimeout: undefined };
    queues.set(mainKey, queue);
    queue.runs.add(expected);
    this.#expected.set(invocation.id, expected);
    if (loneRunsLeft < 0) {
      hotKeys.delete(mainKey);
      return undefined;
    }
    setNewest(hotKeys, mainKey, loneRunsLeft, HOT_KEYS_MAX);
    this.#watchWait(expected);
    return { count: 0, hasHeldRequest: false, key: mainKey, keys, isPredicted: true };
  }

  /** Call when the run has ended. */
  leave(invocation: Invocation): void {
    const expected = this.#expectedOf(invocation);
    if (expected === undefined) return;
    this.#expected.delete(invocation.id);
    expected.cancelTimeout?.();
    const { contended, queue, locks } = expected;
    queue.runs.delete(expected);
    if (queue.runs.size === 0) contended.queues.delete(locks.mainKey);
  }

  onLocked(invocation: Invocation, keys: ReadonlySet<Key>): void {
    const expected = this.#expectedOf(invocation);
    const contended = expected?.contended ?? this.#contendedOf(invocation);
    if (contended === undefined) return;
    const nowUs = this.#nowUs();
    contended.activeUs = nowUs;
    contended.lockedUs.set(invocation, nowUs);
    for (const key of keys) {
      const queue = contended.queues.get(key);
      if (queue !== undefined) queue.movedUs = nowUs;
    }
    if (expected !== undefined && hasPredictedLocks(invocation))
      this.#after(expected, holdLimitMsOf(contended), () => this.giveUp(invocation));
  }

  /** Abandons the run's prediction as wrong, unless the run has turned out to need its locks. */
  giveUp(invocation: Invocation): void {
    const expected = this.#expectedOf(invocation);
    if (expected === undefined || !hasPredictedLocks(invocation)) return;
    expected.streak.endAsWrong();
    this.#releaseQueue(expected);
    this.#options.drop(invocation);
  }

  onLost(invocation: Invocation, lost: LostValidations): void {
    const contended = this.#contendedOf(invocation) ?? newContended();
    this.#byFunctionQueue.set(this.#options.functionQueueOf(invocation), contended);
    contended.activeUs = this.#nowUs();
    setNewest(contended.hotKeys, lost.key, LONE_RUNS_MAX, HOT_KEYS_MAX);
    const words = argumentWordsOf(invocation);
    contended.ofAll.onLost(lost, words);
    const text = argumentsTextOf(invocation);
    if (text === undefined) return;
    const streak = contended.byArguments.get(text) ?? new LossStreak();
    streak.onLost(lost, words);
    setNewest(contended.byArguments, text, streak, ARGUMENT_SETS_MAX);
  }

  /**
   * Checks the predictions against an attempt whose functions have ended. If the attempt did not need its
   * predicted locks, it releases them here, so that no other run waits for its commit.
   * @param validatedOf returns the versions that the attempt has to validate
   * @param written absent if the attempt failed
   */
  onResult(
    invocation: Invocation,
    validatedOf: () => Dependencies | undefined,
    written?: ReadonlyMap<Key, unknown>,
  ): void {
    const expected = this.#expectedOf(invocation);
    const contended = expected?.contended ?? this.#contendedOf(invocation);
    if (contended === undefined) return;
    const needed = new Set(validatedOf()?.keys().map(lockOf));
    const words = argumentWordsOf(invocation);
    const wasPredicting = expected?.streak.predicts === true;
    for (const streak of streaksOf(contended, invocation)) streak.onResult(needed, words);
    const locks = invocation.contention.lost?.keys;
    if (locks === undefined) return;
    const hasNeededLocks = !locks.isDisjointFrom(needed);
    if (hasNeededLocks) this.#recordHold(contended, invocation);
    if (expected === undefined || !hasPredictedLocks(invocation)) return;
    if (hasNeededLocks) {
      expected.streak.onHit(locks.values().some((key) => written?.has(key) === true));
      return;
    }
    if (wasPredicting && !expected.streak.predicts) this.#releaseQueue(expected);
    this.#options.drop(invocation);
  }

  #predict(invocation: Invocation): Pick<Expected, 'contended' | 'streak' | 'locks'> | undefined {
    const contended = this.#contendedOf(invocation);
    if (contended === undefined || !mayBePredicted(invocation)) return undefined;
    if (this.#expected.has(invocation.id)) return undefined;
    let words: ArgumentWords | undefined;
    for (const streak of streaksOf(contended, invocation)) {
      if (!streak.predicts) continue;
      const locks = streak.locksFor((words ??= argumentWordsOf(invocation)));
      if (locks !== undefined) return { contended, streak, locks };
    }
    return undefined;
  }

  /**
   * Lets the runs queued behind a wrong prediction continue without locks, since they may not need them
   * either.
   */
  #releaseQueue({ queue, invocation: first }: Expected): void {
    for (const expected of queue.runs) {
      const { invocation } = expected;
      if (invocation === first || !hasPredictedLocks(invocation)) continue;
      // Deferred to a timer, because dropping a run's locks dispatches other runs while the caller is still
      // handling this run.
      this.#after(expected, 0, () => {
        if (hasPredictedLocks(invocation)) this.#options.drop(invocation);
      });
    }
  }

  /** Keeps the run waiting as long as its key's queue makes progress, and gives up if the queue stalls. */
  #watchWait(expected: Expected): void {
    this.#after(expected, LOCK_STALL_MS, () => {
      const stillMs = (this.#nowUs() - expected.queue.movedUs) / 1_000;
      if (stillMs >= LOCK_STALL_MS) this.giveUp(expected.invocation);
      else this.#watchWait(expected);
    });
  }

  #recordHold(contended: Contended, invocation: Invocation): void {
    const lockedUs = contended.lockedUs.get(invocation);
    if (lockedUs === undefined) return;
    const heldMs = (this.#nowUs() - lockedUs) / 1_000;
    contended.holdMs = Math.max(heldMs, (contended.holdMs ?? 0) * HOLD_DECAY);
  }

  #after(expected: Expected, delayMs: number, then: () => void): void {
    expected.cancelTimeout?.();
    expected.cancelTimeout = this.#options.ports.timers.after(delayMs, then);
  }

  #expectedOf({ id }: Invocation): Expected | undefined {
    return this.#expected.size === 0 ? undefined : this.#expected.get(id);
  }

  /**
   * Returns the recent conflicts of the run's function queue. They expire once no run has lost a validation
   * or received locks for a while.
   */
  #contendedOf(invocation: Invocation): Contended | undefined {
    const functionQueue = this.#options.functionQueueOf(invocation);
    const contended = this.#byFunctionQueue.get(functionQueue);
    if (contended === undefined) return undefined;
    if (this.#nowUs() - contended.activeUs < CONTENTION_TTL_MS * 1_000) return contended;
    this.#byFunctionQueue.delete(functionQueue);
    return undefined;
  }

  #nowUs(): number {
    return this.#options.ports.clock.nowUs();
  }
}

const newContended = (): Contended => ({
  ofAll: new LossStreak(),
  byArguments: new Map(),
  hotKeys: new Map(),
  queues: new Map(),
  lockedUs: new WeakMap(),
  holdMs: undefined,
  activeUs: 0,
});

/**
 * A dry run must not delay other runs. Runs that were started together, and runs in a space that runs one
 * invocation at a time, already wait for each other in another way.
 */
const mayBePredicted = ({ contention, request, plan }: Invocation): boolean =>
  contention.lost === undefined &&
  request.isDryRun !== true &&
  request.startedWith === undefined &&
  !plan.limits.isSerial;

/** Whether the run holds or waits for locks only because of a prediction. */
const hasPredictedLocks = ({ contention, attempt }: Invocation): boolean =>
  contention.lost?.isPredicted === true && !isDecided(attempt);

const holdLimitMsOf = ({ holdMs = Infinity }: Contended): number =>
  Math.min(LOCK_STALL_MS, Math.max(PREDICTED_HOLD_MS_MIN, HOLD_FACTOR * holdMs));

/** Sets an entry as the newest of the map, and evicts the oldest if the map has grown too large. */
function setNewest<Value>(map: Map<string, Value>, key: string, value: Value, sizeMax: number) {
  map.delete(key);
  map.set(key, value);
  const [oldest = key] = map.keys();
  if (map.size > sizeMax) map.delete(oldest);
}

function streaksOf({ ofAll, byArguments }: Contended, invocation: Invocation): LossStreak[] {
  const text = byArguments.size === 0 ? undefined : argumentsTextOf(invocation);
  const ofArguments = text === undefined ? undefined : byArguments.get(text);
  return ofArguments === undefined ? [ofAll] : [ofAll, ofArguments];
}

function argumentsTextOf({ request }: Invocation): string | undefined {
  let text = '';
  for (const [node, parameters] of request.arguments) {
    for (const [name, argument] of parameters) {
      text += `${node}\n${name}\n${'ref' in argument ? argument.ref : argument.value}\n`;
      if (text.length > ARGUMENTS_LENGTH_MAX) return undefined;
    }
  }
  return text;
}
