/** Recognises what the history puts in the place of secrets, credentials and bodies that it must not keep. */
import type { InvocationStatus } from '@stormglass/contract';
import { hasMask } from '@stormglass/core';
import { isRecord } from '../../document/stored-document.ts';

/** The JSON text of an argument of an endpoint with `keepBodies: false`. It is never sent as an input. */
const NOT_KEPT = '"[not kept]"';

/** A stored run may have only the text. */
export const lacksArguments = (run: Pick<InvocationStatus, 'arguments' | 'lacksArguments'>) =>
  run.lacksArguments ?? JSON.stringify(run.arguments ?? {}).includes(NOT_KEPT);

/**
 * A recorded value without its masked parts, since a run would get the mask in their place. `undefined` if
 * nothing is left.
 */
export function withoutMasks(value: unknown): unknown {
  if (!isRecord(value)) return hasMask(JSON.stringify(value ?? null)) ? undefined : value;
  const members = Object.entries(value).map(([name, one]) => [name, withoutMasks(one)] as const);
  return Object.fromEntries(members.filter(([name, one]) => one !== undefined && !hasMask(name)));
}

/**
 * Like {@link withoutMasks}, for what a function has got. Sent as `{"$ref": …}`, it would read a key.
 */
export const reusableData = (value: unknown): unknown =>
  isRecord(value) && Object.keys(value).join() === '$ref' ? undefined : withoutMasks(value);
