/**
 * Predicts the locks of new runs, for a function or DAG whose runs keep losing on the same keys
 * (docs/internals/commits.md#hot-keys). Such a run queues at once, since its first attempt would lose too.
 * A wrong prediction costs a wait, and never changes an outcome.
 */
import {
  type Dependencies,
  InFlightMap,
  type InvocationId,
  type Key,
  lockOf,
} from '@stormglass/core';
import { LOCK_STALL_MS, PREDICTED_RUNS_MAX, PREDICTION_LOSSES_MIN } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Cancel } from '../../ports/timers.ts';
import type { FunctionQueue } from '../queue/function-queue.ts';
import { isDecided } from '../state/attempt.ts';
import type { LostValidations } from '../state/contention.ts';
import type { Invocation } from '../state/invocation.ts';

/** A prediction ends after so many runs in a row that had no need of it. */
const UNNEEDED_RUNS_MAX = 8;
/** For each function queue, the losses of so many different arguments are counted. */
const ARGUMENT_SETS_MAX = 64;
/** Longer arguments seldom repeat. */
const ARGUMENTS_LENGTH_MAX = 512;

/** The recent losses of a function queue's runs, or of those with the same arguments. */
interface Streak {
  /** The locks that all these runs have needed. */
  lost: LostValidations;
  losses: number;
  /** From so many losses on it predicts. Each wrong prediction doubles that. */
  lossesMin: number;
  unneededRuns: number;
  /** Its predicted runs that have not ended. */
  underWay: number;
}

interface Contended {
  ofAll: Streak | undefined;
  /** The one that has lost longest ago comes first. */
  readonly byArguments: Map<string, Streak>;
  /** When a run of the function queue has last lost, and when one has last got its locks. */
  lostUs: number;
  lockedUs: number;
}

interface Predicted {
  readonly streak: Streak;
  /** No other run of the streak was under way when it came. */
  readonly wasAlone: boolean;
  cancelTimeout: Cancel;
}

interface LockPredictionsOptions {
  readonly ports: Pick<Ports, 'clock' | 'timers'>;
  readonly functionQueueOf: (invocation: Invocation) => FunctionQueue;
  /**
   * Has the run go on without its predicted locks. It may not need them, and then must neither wait for them
   * nor hold them for long.
   */
  readonly drop: (invocation: Invocation) => void;
}

export class LockPredictions {
  readonly #options: LockPredictionsOptions;
  readonly #byFunctionQueue = new WeakMap<FunctionQueue, Contended>();
  readonly #predicted = new InFlightMap<InvocationId, Predicted>();

  constructor(options: LockPredictionsOptions) {
    this.#options = options;
  }

  close(): void {
    for (const { cancelTimeout } of this.#predicted.values()) cancelTimeout();
  }

  /** Whether the run should take locks before its attempt. */
  has(invocation: Invocation): boolean {
    return this.#streakFor(invocation) !== undefined;
  }

  /** Returns the locks that the run takes first, or `undefined` if too many runs wait for them already. */
  enter(invocation: Invocation): LostValidations | undefined {
    const streak = this.#streakFor(invocation);
    if (streak === undefined || streak.underWay >= PREDICTED_RUNS_MAX) return undefined;
    const cancelTimeout = this.#startStallTimeout(invocation);
    this.#predicted.set(invocation.id, { streak, wasAlone: streak.underWay === 0, cancelTimeout });
    streak.underWay += 1;
    return { ...streak.lost, count: 0, isPredicted: true };
  }

  /** Call when the run has ended. */
  leave({ id }: Invocation): void {
    const predicted = this.#predicted.size === 0 ? undefined : this.#predicted.get(id);
    if (predicted === undefined) return;
    this.#predicted.delete(id);
    predicted.cancelTimeout();
    predicted.streak.underWay -= 1;
  }

  onLocked(invocation: Invocation): void {
    const predicted = this.#predicted.get(invocation.id);
    predicted?.cancelTimeout();
    if (predicted !== undefined)
      predicted.cancelTimeout = this.#options.ports.timers.after(LOCK_STALL_MS, () =>
        this.giveUp(invocation),
      );
    const contended = this.#byFunctionQueue.get(this.#options.functionQueueOf(invocation));
    if (contended !== undefined) contended.lockedUs = this.#options.ports.clock.nowUs();
  }

  /** Ends the run's prediction as a wrong one, unless the run has come to need its locks. */
  giveUp(invocation: Invocation): void {
    const streak = this.#predicted.get(invocation.id)?.streak;
    if (streak === undefined || invocation.contention.lost?.isPredicted !== true) return;
    if (isDecided(invocation.attempt)) return;
    noteWrong(streak);
    this.#options.drop(invocation);
  }

  onLost(invocation: Invocation, lost: LostValidations): void {
    const { ports, functionQueueOf } = this.#options;
    const nowUs = ports.clock.nowUs();
    const contended = this.#contendedOf(invocation) ?? {
      ofAll: undefined,
      byArguments: new Map<string, Streak>(),
      lostUs: nowUs,
      lockedUs: nowUs,
    };
    this.#byFunctionQueue.set(functionQueueOf(invocation), contended);
    contended.lostUs = nowUs;
    contended.ofAll = withLoss(contended.ofAll, lost);
    const { byArguments } = contended;
    const text = argumentsTextOf(invocation);
    if (text === undefined) return;
    const streak = withLoss(byArguments.get(text), lost);
    byArguments.delete(text);
    byArguments.set(text, streak);
    const [oldest = text] = byArguments.keys();
    if (byArguments.size > ARGUMENT_SETS_MAX) byArguments.delete(oldest);
  }

  /**
   * Checks the predictions against an attempt whose functions have ended.
   * @param validatedOf the versions that it has to validate
   * @param written absent if it has failed
   */
  onResult(
    invocation: Invocation,
    validatedOf: () => Dependencies | undefined,
    written?: ReadonlyMap<Key, unknown>,
  ): void {
    const contended = this.#contendedOf(invocation);
    if (contended === undefined) return;
    const locks = new Set(validatedOf()?.keys().map(lockOf));
    const wasAlone = this.#predicted.get(invocation.id)?.wasAlone === true;
    for (const streak of [contended.ofAll, ofArguments(contended, invocation)]) {
      if (streak === undefined) continue;
      const { keys } = streak.lost;
      if (!keys.isSubsetOf(locks)) noteWrong(streak);
      else if (!wasAlone && keys.values().some((key) => written?.has(key) === true))
        streak.unneededRuns = 0;
      else noteUnneeded(streak);
    }
  }

  /** A function queue is forgotten once its runs have neither lost nor queued for a while. */
  #contendedOf(invocation: Invocation): Contended | undefined {
    const functionQueue = this.#options.functionQueueOf(invocation);
    const contended = this.#byFunctionQueue.get(functionQueue);
    if (contended === undefined) return undefined;
    if (!this.#isLongAgo(Math.max(contended.lostUs, contended.lockedUs))) return contended;
    this.#byFunctionQueue.delete(functionQueue);
    return undefined;
  }

  #isLongAgo(timeUs: number): boolean {
    return this.#options.ports.clock.nowUs() - timeUs >= LOCK_STALL_MS * 1_000;
  }

  #streakFor(invocation: Invocation): Streak | undefined {
    const contended = this.#contendedOf(invocation);
    if (contended === undefined || !mayBePredicted(invocation)) return undefined;
    if (this.#predicted.has(invocation.id)) return undefined;
    return [contended.ofAll, ofArguments(contended, invocation)].find(
      (streak) => streak !== undefined && predicts(streak),
    );
  }

  /** The run waits for as long as other runs of its function get their locks. */
  #startStallTimeout(invocation: Invocation): Cancel {
    return this.#options.ports.timers.after(LOCK_STALL_MS, () => {
      const predicted = this.#predicted.get(invocation.id);
      if (predicted === undefined) return;
      if (this.#isLongAgo(this.#contendedOf(invocation)?.lockedUs ?? -Infinity))
        this.giveUp(invocation);
      else predicted.cancelTimeout = this.#startStallTimeout(invocation);
    });
  }
}

/** A dry run must hold up no other run, and the others wait for their neighbours in another way. */
const mayBePredicted = ({ contention, request, plan }: Invocation): boolean =>
  contention.lost === undefined &&
  request.isDryRun !== true &&
  request.startedWith === undefined &&
  !plan.limits.isSerial;

const predicts = ({ losses, lossesMin }: Streak): boolean => losses >= lossesMin;

function withLoss(before: Streak | undefined, lost: LostValidations): Streak {
  const streak = before ?? {
    lost,
    losses: 0,
    lossesMin: PREDICTION_LOSSES_MIN,
    unneededRuns: 0,
    underWay: 0,
  };
  const keys = streak.lost.keys.intersection(lost.keys);
  const goesOn = streak.losses > 0 && keys.has(lost.key);
  streak.lost = goesOn ? { ...lost, keys } : lost;
  streak.losses = goesOn ? streak.losses + 1 : 1;
  streak.unneededRuns = 0;
  return streak;
}

function noteWrong(streak: Streak): void {
  if (predicts(streak)) streak.lossesMin *= 2;
  streak.losses = 0;
}

function noteUnneeded(streak: Streak): void {
  streak.unneededRuns += 1;
  if (streak.unneededRuns >= UNNEEDED_RUNS_MAX) streak.losses = 0;
}

function ofArguments({ byArguments }: Contended, invocation: Invocation): Streak | undefined {
  const text = byArguments.size === 0 ? undefined : argumentsTextOf(invocation);
  return text === undefined ? undefined : byArguments.get(text);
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
