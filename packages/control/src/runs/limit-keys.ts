/**
 * Reads from a run's arguments the value that the `key` of each limit names.
 */
import { canonicalJson, copyOfText, type RunLimit } from '@stormglass/core';
import type { ArgumentMap } from '@stormglass/runtime';
import type { DefinitionKind } from '../protocol/program.ts';
import { base64Of, sha256Of } from '../service/digests.ts';
import { argumentAt } from './argument-path.ts';

/** `undefined` for a limit without `key`, and for a run without that value. */
export type LimitKey = string | undefined;

/**
 * Keys are shortened, because a count outlasts its run by up to a day and must not retain a large argument.
 */
const KEY_LENGTH_MAX = 200;

const shortened = (text: string): string =>
  text.length <= KEY_LENGTH_MAX
    ? text
    : copyOfText(`${text.slice(0, KEY_LENGTH_MAX).toWellFormed()}… ${base64Of(sha256Of(text))}`);

function keyAt(path: string, kind: DefinitionKind, args: ArgumentMap): LimitKey {
  const found = argumentAt(path, kind, args);
  if ('ref' in found) return shortened(found.ref);
  const { value } = found;
  if (value === undefined || value === null) return undefined;
  // Compare as strings, because 7 from a body and "7" from a query are the same customer.
  return shortened(typeof value === 'string' ? value : canonicalJson(value));
}

export const limitKeysOf = (
  limits: readonly RunLimit[],
  kind: DefinitionKind,
  args: ArgumentMap,
): readonly LimitKey[] => limits.map(({ key }) => key && keyAt(key, kind, args));

/** The message for a run without a value at a limit's `key`, used in its log and in refusals. */
export const missingKeyText = (key: string): string =>
  `The arguments have no value at ${key}, which is the key of a limit, so this run is ` +
  'counted together with all other runs that lack that value.';
