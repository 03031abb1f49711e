/**
 * Predicts from earlier calls which invocations block a thread for long. A wrong prediction costs a move,
 * never a result.
 *
 * One long call makes all calls of its function suspect. Once a call with other arguments has been quick,
 * only the arguments of the long ones are.
 */
import { type FunctionDefinition, functionVersionId } from '@stormglass/core';
import { LONG_CALL_MS, LONG_FUNCTION_BELIEVED_MS } from '../limits.ts';
import type { Clock } from '../ports/clock.ts';
import type { Invocation } from './invocation.ts';
import type { Plan } from './plan.ts';

/** How long a prediction lasts if the call had computed for less than `LONG_CALL_MS`. */
const TENTATIVE_MS = 1_000;
/** A trial may block the last free worker for a time slice, so a function gets one only this often. */
const TRIAL_INTERVAL_MS = 1_000;
/** Sets of arguments that are remembered for one function, and characters of each argument. */
const SIGNATURES_MAX = 32;
const ARGUMENT_LENGTH_MAX = 64;

interface Call {
  readonly plan: Plan;
  readonly request: Pick<Invocation['request'], 'arguments'>;
}

interface Prediction {
  untilUs: number;
  /** The signatures of the calls that were long, oldest first. */
  readonly signatures: Set<string>;
  /** A call with another signature has been quick since the last new long one. */
  dependsOnArguments: boolean;
  nextTrialUs: number;
}

/** Tells the arguments of two invocations apart, unless they differ only late in a long value. */
function signatureOf({ request }: Call): string {
  const parts: string[] = [];
  for (const [node, byParameter] of request.arguments) {
    for (const [parameter, argument] of byParameter) {
      const text = 'ref' in argument ? argument.ref : (argument.value ?? '');
      parts.push(`${node} ${parameter} ${text.length} ${text.slice(0, ARGUMENT_LENGTH_MAX)}`);
    }
  }
  return parts.join();
}

export class ComputeHistory {
  readonly #clock: Clock;
  /** By `name@version`. */
  readonly #predictions = new Map<string, Prediction>();
  /** Functions that have succeeded at least once. */
  readonly #tried = new WeakSet<FunctionDefinition>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Records that the function has blocked its thread for `forMs` in this call. */
  noteLong(call: Call, definition: FunctionDefinition, forMs: number): void {
    const prediction = this.#predictionOf(definition) ?? {
      untilUs: 0,
      signatures: new Set(),
      dependsOnArguments: false,
      nextTrialUs: 0,
    };
    this.#predictions.set(functionVersionId(definition), prediction);
    const believedMs = forMs >= LONG_CALL_MS ? LONG_FUNCTION_BELIEVED_MS : TENTATIVE_MS;
    prediction.untilUs = Math.max(prediction.untilUs, this.#clock.nowUs() + believedMs * 1_000);
    const { signatures } = prediction;
    const signature = signatureOf(call);
    if (signatures.has(signature)) return;
    prediction.dependsOnArguments = false;
    signatures.add(signature);
    const [oldest = ''] = signatures;
    if (signatures.size > SIGNATURES_MAX) signatures.delete(oldest);
  }

  /**
   * Records a success. One that has hardly computed ends the predictions that it contradicts.
   * @param computedUs the longest that it may have blocked a thread; waiting does not count
   */
  noteDone(call: Call, computedUs: number): void {
    const { definitions } = call.plan;
    for (const definition of definitions.values()) this.#tried.add(definition);
    if (this.#predictions.size === 0 || computedUs > (LONG_CALL_MS * 1_000) / 2) return;
    for (const definition of definitions.values()) {
      const prediction = this.#predictionOf(definition);
      if (prediction === undefined) continue;
      prediction.signatures.delete(signatureOf(call));
      prediction.dependsOnArguments = true;
      prediction.nextTrialUs = 0;
      if (prediction.signatures.size === 0) this.forget(functionVersionId(definition));
    }
  }

  forget(versionId: string): void {
    this.#predictions.delete(versionId);
  }

  /** Whether one of the plan's functions has not succeeded since the scheduler started. */
  isUntried({ definitions }: Plan): boolean {
    for (const definition of definitions.values()) {
      if (!this.#tried.has(definition)) return true;
    }
    return false;
  }

  isLong(call: Call): boolean {
    if (this.#predictions.size === 0) return false;
    return this.#predictionsOf(call.plan).some(
      ({ dependsOnArguments, signatures }) =>
        !dependsOnArguments || signatures.has(signatureOf(call)),
    );
  }

  /** Whether a call that is expected to be long may run as a short one, because its arguments are new. */
  takeTrial(call: Call): boolean {
    const nowUs = this.#clock.nowUs();
    const signature = signatureOf(call);
    const predictions = this.#predictionsOf(call.plan);
    const isRefused = ({ nextTrialUs, signatures }: Prediction): boolean =>
      nowUs < nextTrialUs || signatures.has(signature);
    if (predictions.some(isRefused)) return false;
    for (const prediction of predictions)
      prediction.nextTrialUs = nowUs + TRIAL_INTERVAL_MS * 1_000;
    return true;
  }

  #predictionsOf({ definitions }: Plan): readonly Prediction[] {
    return [...definitions.values()].flatMap((definition) => this.#predictionOf(definition) ?? []);
  }

  #predictionOf(definition: FunctionDefinition): Prediction | undefined {
    const versionId = functionVersionId(definition);
    const prediction = this.#predictions.get(versionId);
    if (prediction === undefined || prediction.untilUs > this.#clock.nowUs()) return prediction;
    this.forget(versionId);
    return undefined;
  }
}
