/**
 * Keeps track of the values of readable secrets, once user code has them.
 */
import { markOfSecret, Mask, maskFailure, tracesOf } from '@stormglass/core';
import type { Outcome, ReadableSecrets } from '@stormglass/runtime';
import type { Sandbox } from './sandbox.ts';

/** User code can ask for any number of names, which must not fill the worker's memory. */
const NOTED_MAX = 1_000;

/** Records what the sandbox's code has received for a secret, so that no call after a rotation runs there. */
export function noteSecret(sandbox: Sandbox, name: string, value: string | undefined): void {
  const { secrets } = sandbox;
  // A call from before the rotation and one from after it may share the sandbox.
  if (secrets.has(name)) sandbox.isRetired ||= secrets.get(name) !== value;
  else if (secrets.size < NOTED_MAX) secrets.set(name, value);
  else sandbox.isRetired = true;
}

/** An error goes to other nodes, to the caller and into records, so it is masked at its source. */
export function withoutSecrets(outcome: Outcome, secrets: ReadableSecrets | undefined): Outcome {
  if (outcome.status !== 'failed' || secrets === undefined) return outcome;
  const mask = new Mask(
    [...secrets].flatMap(([name, value]) => tracesOf(value, markOfSecret(name))),
  );
  return { ...outcome, failure: maskFailure(outcome.failure, (text) => mask.inText(text, true)) };
}
