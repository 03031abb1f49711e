/**
 * Remembers how the calls of each function version behaved, to predict what the next call needs. A wrong
 * prediction costs a move but never affects a result.
 *
 * After one long call, all calls of that function are expected to be long, until a quick call clears the
 * prediction. While long calls are still running, a quick call clears it only for calls with other arguments.
 */
import { LONG_CALL_MS, LONG_FUNCTION_BELIEVED_MS } from '../../limits.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Plan } from '../registry/plan.ts';
import type { Invocation } from '../state/invocation.ts';

/** How long a prediction lasts if the call had computed for less than `LONG_CALL_MS`. */
const TENTATIVE_MS = 1_000;
/** A long call that is still running is reported several times within this interval. */
const RUNNING_MS = 1_000;
/** A trial may block the last free worker for a time slice, so a function gets one only this often. */
const TRIAL_INTERVAL_MS = 1_000;
/** How many argument sets are remembered per function, and how many characters of each argument. */
const SIGNATURES_MAX = 64;
const ARGUMENT_LENGTH_MAX = 64;

interface Call {
  readonly plan: Plan;
  readonly request: Pick<Invocation['request'], 'arguments'>;
}

interface Prediction {
  untilUs: number;
  lastLongUs: number;
  /** For each argument signature, whether the last call with it was long. Oldest first. */
  readonly wasLong: Map<string, boolean>;
  /** Whether a call has been quick since the last time a new signature turned out to be long. */
  dependsOnArguments: boolean;
  /** The latest trial, unless it has succeeded. */
  trial: { readonly signature: string; readonly atUs: number } | undefined;
}

/** Memoized, because every waiting invocation is examined whenever another invocation ends. */
const signatures = new WeakMap<Call['request'], string>();

/**
 * Returns a string that distinguishes invocations by their arguments. Long values are compared only by length
 * and prefix.
 */
function signatureOf({ request }: Call): string {
  const known = signatures.get(request);
  if (known !== undefined) return known;
  const parts: string[] = [];
  for (const [node, byParameter] of request.arguments) {
    for (const [parameter, argument] of byParameter) {
      const text = 'ref' in argument ? argument.ref : (argument.value ?? '');
      parts.push(`${node} ${parameter} ${text.length} ${text.slice(0, ARGUMENT_LENGTH_MAX)}`);
    }
  }
  const signature = parts.join();
  signatures.set(request, signature);
  return signature;
}

function remember({ wasLong }: Prediction, signature: string, isLong: boolean): void {
  wasLong.delete(signature);
  wasLong.set(signature, isLong);
  const [oldest = ''] = wasLong.keys();
  if (wasLong.size > SIGNATURES_MAX) wasLong.delete(oldest);
}

export class FunctionHistory {
  readonly #clock: Clock;
  // This set and the maps below are keyed by version id.
  readonly #succeeded = new Set<string>();
  /** Until when a cut-off could repeat an effect, in microseconds since the cluster started. */
  readonly #unslicedUntilUs = new Map<string, number>();
  readonly #predictions = new Map<string, Prediction>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Records that the function has blocked its thread for `forMs` in this call. */
  noteLong(call: Call, versionId: string, forMs: number): void {
    const prediction = this.#predictionOf(versionId) ?? {
      untilUs: 0,
      lastLongUs: 0,
      wasLong: new Map(),
      dependsOnArguments: false,
      trial: undefined,
    };
    this.#predictions.set(versionId, prediction);
    const believedMs = forMs >= LONG_CALL_MS ? LONG_FUNCTION_BELIEVED_MS : TENTATIVE_MS;
    prediction.lastLongUs = this.#clock.nowUs();
    prediction.untilUs = Math.max(prediction.untilUs, prediction.lastLongUs + believedMs * 1_000);
    const signature = signatureOf(call);
    if (prediction.wasLong.get(signature) !== true) prediction.dependsOnArguments = false;
    remember(prediction, signature, true);
  }

  /**
   * Records that the version takes part in an attempt with effects, and must not be time-sliced until
   * `untilUs`.
   * @returns whether it could be time-sliced before this call
   */
  withholdSlice(versionId: string, untilUs: number): boolean {
    const beforeUs = this.#unslicedUntilUs.get(versionId) ?? -Infinity;
    this.#unslicedUntilUs.set(versionId, Math.max(beforeUs, untilUs));
    return beforeUs <= this.#clock.nowUs();
  }

  /**
   * Records a successful call. If the call hardly computed, it clears the predictions that it contradicts.
   * @param computedUs an upper bound on how long the call blocked a thread; waiting does not count
   */
  noteDone(call: Call, computedUs: number): void {
    const { versionIds } = call.plan;
    for (const id of versionIds) this.#succeeded.add(id);
    if (this.#predictions.size === 0 || computedUs > (LONG_CALL_MS * 1_000) / 2) return;
    for (const id of versionIds) {
      const prediction = this.#predictionOf(id);
      if (prediction === undefined) continue;
      const signature = signatureOf(call);
      remember(prediction, signature, false);
      prediction.dependsOnArguments = true;
      if (prediction.trial?.signature === signature) prediction.trial = undefined;
      const isRunning = this.#clock.nowUs() - prediction.lastLongUs < RUNNING_MS * 1_000;
      if (!isRunning || !prediction.wasLong.values().some(Boolean)) this.#predictions.delete(id);
    }
  }

  forget(versionId: string): void {
    this.#succeeded.delete(versionId);
    this.#unslicedUntilUs.delete(versionId);
    this.#predictions.delete(versionId);
  }

  /** Whether one of the plan's functions has not succeeded since the scheduler started. */
  isUntried({ versionIds }: Plan): boolean {
    return versionIds.some((id) => !this.#succeeded.has(id));
  }

  /** Whether one of the plan's functions flushes or sends, or may now run in an attempt that has done so. */
  hasEffects({ versionIds }: Plan): boolean {
    if (this.#unslicedUntilUs.size === 0) return false;
    const nowUs = this.#clock.nowUs();
    return versionIds.some((id) => (this.#unslicedUntilUs.get(id) ?? -Infinity) > nowUs);
  }

  /**
   * Whether the call is expected to be long.
   * @param isCautious expect unseen arguments to be long even if other arguments have been quick
   */
  isLong(call: Call, isCautious = false): boolean {
    if (this.#predictions.size === 0) return false;
    return this.#predictionsOf(call.plan).some(
      ({ dependsOnArguments, wasLong }) =>
        wasLong.get(signatureOf(call)) ?? (isCautious || !dependsOnArguments),
    );
  }

  /** Whether the last call with the same arguments was long. */
  wasLong(call: Call): boolean {
    if (this.#predictions.size === 0) return false;
    return this.#predictionsOf(call.plan).some(
      (prediction) => prediction.wasLong.get(signatureOf(call)) === true,
    );
  }

  /**
   * Grants a trial if one is available. In a trial, a call that is expected to be long is placed like a short
   * call, because its arguments are new.
   */
  takeTrial(call: Call): boolean {
    const atUs = this.#clock.nowUs();
    const signature = signatureOf(call);
    const predictions = this.#predictionsOf(call.plan);
    const isRefused = ({ trial, wasLong }: Prediction): boolean =>
      atUs - (trial?.atUs ?? -Infinity) < TRIAL_INTERVAL_MS * 1_000 ||
      wasLong.get(signature) === true;
    if (predictions.some(isRefused)) return false;
    for (const prediction of predictions) prediction.trial = { signature, atUs };
    return true;
  }

  #predictionsOf({ versionIds }: Plan): readonly Prediction[] {
    return versionIds.flatMap((id) => this.#predictionOf(id) ?? []);
  }

  #predictionOf(versionId: string): Prediction | undefined {
    const prediction = this.#predictions.get(versionId);
    if (prediction === undefined || prediction.untilUs > this.#clock.nowUs()) return prediction;
    this.#predictions.delete(versionId);
    return undefined;
  }
}
