/**
 * Reads from a run's arguments the value that the `key` of each limit names.
 */
import { canonicalJson, copyOfText, type RunLimit } from '@stormglass/core';
import type { ArgumentMap } from '@stormglass/runtime';
import type { DefinitionKind } from '../protocol/program.ts';
import { base64Of, sha256Of } from '../service/digests.ts';

/** `undefined` for a limit without `key`, and for a run without that value. */
export type LimitKey = string | undefined;

/** A count outlasts its run by up to a day, so it must not keep a large argument. */
const KEY_LENGTH_MAX = 200;

const shortened = (text: string): string =>
  text.length <= KEY_LENGTH_MAX
    ? text
    : copyOfText(`${text.slice(0, KEY_LENGTH_MAX).toWellFormed()}… ${base64Of(sha256Of(text))}`);

const fieldOf = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null && Object.hasOwn(value, name)
    ? Reflect.get(value, name)
    : undefined;

function keyAt(path: string, kind: DefinitionKind, args: ArgumentMap): LimitKey {
  const steps = path.split('.');
  // A function's one node has the name that the function had when the run was accepted.
  const ports = kind === 'dag' ? args.get(steps.shift() ?? '') : args.values().next().value;
  const argument = ports?.get(steps.shift() ?? '');
  if (argument === undefined) return undefined;
  if ('ref' in argument) return shortened(argument.ref);
  const value = steps.reduce<unknown>(fieldOf, JSON.parse(argument.value));
  if (value === undefined || value === null) return undefined;
  // 7 from a body and "7" from a query are the same customer.
  return shortened(typeof value === 'string' ? value : canonicalJson(value));
}

export const limitKeysOf = (
  limits: readonly RunLimit[],
  kind: DefinitionKind,
  args: ArgumentMap,
): readonly LimitKey[] => limits.map(({ key }) => key && keyAt(key, kind, args));
