/**
 * Derives a run's name from its arguments, using the `runName` path of its function or DAG.
 */
import { type InvocationId, RUN_NAME_LENGTH_MAX, runNameOf } from '@stormglass/core';
import type { ArgumentMap, BroughtDefinitions } from '@stormglass/runtime';
import type { Lookup } from '../catalog/invoked-names.ts';
import type { RunMasking } from '../ports/masking.ts';
import type { InvocationTarget } from '../protocol/program.ts';
import { argumentAt } from './argument-path.ts';

interface Catalog {
  readonly lookup: (drafts?: BroughtDefinitions) => Lookup;
}

interface Request {
  readonly target: InvocationTarget;
  readonly definitions?: BroughtDefinitions | undefined;
  readonly arguments: ArgumentMap;
  readonly name?: string | undefined;
  readonly warnings?: readonly string[] | undefined;
}

const namePathOf = (
  catalog: Catalog,
  target: InvocationTarget,
  drafts?: BroughtDefinitions,
): string | undefined =>
  (target.kind === 'dag' ? target.dag : catalog.lookup(drafts).function(target.name))?.runName;

/**
 * Formats a large integer id with the digits that were sent. If it is still a number, it was not rounded: the
 * API refuses a number that would lose digits, and an endpoint passes such a number as a string. So its
 * shortest representation has the original digits.
 */
function digitsAsSent(value: unknown): unknown {
  if (!Number.isInteger(value) || Number.isSafeInteger(value)) return value;
  const [mantissa = '', exponent] = String(value).split('e+');
  if (exponent === undefined) return mantissa;
  const [whole = '', fraction = ''] = mantissa.split('.');
  return whole + fraction.padEnd(Number(exponent), '0');
}

function nameAt(path: string, { kind }: InvocationTarget, args: ArgumentMap): string | undefined {
  const found = argumentAt(path, kind, args);
  if ('value' in found) return runNameOf(digitsAsSent(found.value));
  return found.isInside ? undefined : runNameOf(found.ref);
}

/** Applies `change`, which transforms the JSON text of an argument, to a name. */
export const changeName = (name: string, change: (json: string) => string): string =>
  String(JSON.parse(change(JSON.stringify(name))));

/** Adds the run's name to the request, or a warning that it has none. A retry keeps the name that it has. */
export function withRunName<T extends Request>(catalog: Catalog, request: T): T {
  const { target, definitions, warnings = [] } = request;
  const path = namePathOf(catalog, target, definitions);
  if (path === undefined || request.name !== undefined) return request;
  const name = nameAt(path, target, request.arguments);
  if (name !== undefined) return { ...request, name };
  const warning =
    `This run has no name, because "runName" found no valid name at ${path}. A name is a ` +
    `string of up to ${RUN_NAME_LENGTH_MAX} characters, or a number.`;
  return { ...request, warnings: [...warnings, warning] };
}

/** The name, in stored form, that the newer versions give a run with these sealed arguments. */
export function nameUnder(
  catalog: Catalog,
  target: InvocationTarget,
  sealed: ArgumentMap,
): string | undefined {
  const path = namePathOf(catalog, target);
  return path === undefined ? undefined : nameAt(path, target, sealed);
}

/** The name for display. It comes from an argument, so it is masked like the arguments. */
export const shownName = (
  masking: RunMasking,
  id: InvocationId,
  name: string | undefined,
): string | undefined =>
  name === undefined || masking.dropsBodies(id)
    ? undefined
    : changeName(name, (json) => masking.inJson(id, masking.unseal(json)));
