/**
 * Reads the keys and the secrets that a test gives.
 */
import type { CloudRequest } from '@stormglass/runtime';
import { encode } from '../bridge/encode.ts';
import { operandOf } from '../bridge/operand.ts';
import { parseRequest } from '../calls/cloud-codec.ts';

export type GivenSecrets = Readonly<
  Record<string, string | { readonly value: string; readonly readable?: boolean }>
>;

export interface Secret {
  readonly value: string;
  readonly isReadable: boolean;
}

/** @param isTextReadable whether a secret that is given as a plain text is readable */
export const secretsOf = (
  given: GivenSecrets | undefined,
  isTextReadable: boolean,
): ReadonlyMap<string, Secret> =>
  new Map(
    Object.entries(given ?? {}).map(([name, secret]) => [
      name,
      typeof secret === 'object'
        ? { value: secret.value, isReadable: secret.readable === true }
        : { value: secret, isReadable: isTextReadable },
    ]),
  );

/** A merge for a value of `lattice`, otherwise a put; nothing for `undefined`. */
export function writeOf(
  key: string,
  given: unknown,
): Extract<CloudRequest, { type: 'put' | 'merge' }> | undefined {
  const operand = operandOf(given);
  const merge = operand && parseRequest('merge', [key, operand.kind, ...Array.from(operand.texts)]);
  if (merge?.type === 'merge') return merge;
  const value = encode(`The value of ${key}`, given);
  return value === undefined ? undefined : { type: 'put', key, value };
}
