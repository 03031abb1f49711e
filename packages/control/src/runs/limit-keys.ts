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

/** The names in a step such as `items[0]` or `headers["x-user"]`. */
const namesIn = (step: string): string[] =>
  step.split(/["']?\]\[["']?|\[["']?|["']?\]$/u).filter(Boolean);

function headerOf(headers: unknown, name: string): unknown {
  const names = typeof headers === 'object' && headers !== null ? Object.keys(headers) : [];
  return fieldOf(headers, names.find((one) => one.toLowerCase() === name.toLowerCase()) ?? name);
}

/** A field with exactly the step's name comes first. @param outer the name that has led to the value */
function valueAt(value: unknown, outer: string, [step, ...rest]: readonly string[]): unknown {
  if (step === undefined) return value;
  const field = fieldOf(value, step) ?? (outer === 'headers' ? headerOf(value, step) : undefined);
  if (field !== undefined) return valueAt(field, step, rest);
  const names = namesIn(step);
  return names.length > 1 ? valueAt(value, outer, [...names, ...rest]) : undefined;
}

function keyAt(path: string, kind: DefinitionKind, args: ArgumentMap): LimitKey {
  const steps = path.split('.');
  // A function's one node has the name that the function had when the run was accepted.
  const ports = kind === 'dag' ? args.get(steps.shift() ?? '') : args.values().next().value;
  const [port = '', ...inner] = namesIn(steps.shift() ?? '');
  const argument = ports?.get(port);
  if (argument === undefined) return undefined;
  if ('ref' in argument) return shortened(argument.ref);
  const value = valueAt(JSON.parse(argument.value), port, [...inner, ...steps]);
  if (value === undefined || value === null) return undefined;
  // 7 from a body and "7" from a query are the same customer.
  return shortened(typeof value === 'string' ? value : canonicalJson(value));
}

export const limitKeysOf = (
  limits: readonly RunLimit[],
  kind: DefinitionKind,
  args: ArgumentMap,
): readonly LimitKey[] => limits.map(({ key }) => key && keyAt(key, kind, args));

/** The sentence for the log and the refusal of a run without a value at the `key` of a limit. */
export const missingKeyText = (key: string): string =>
  `The arguments have no value at ${key}, the key of a limit, so this run shares one count with all others that have none.`;
