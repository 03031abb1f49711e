/**
 * Where the arguments of a call come from: a taken edge, else the run's caller, else the node's defaults.
 */
import {
  type DagNode,
  type EncodedValue,
  type Failure,
  type Key,
  type NodeId,
  type Parameter,
  qualify,
  type SpaceId,
} from '@stormglass/core';
import type { Argument } from '../../protocol/to-executor.ts';

export type ArgumentSource =
  | { readonly parameter: string; readonly value: EncodedValue | undefined }
  | { readonly parameter: string; readonly ref: Key; readonly change?: string | undefined };

function argumentOf(value: unknown, space: SpaceId | undefined): Argument {
  const isReference =
    typeof value === 'object' &&
    value !== null &&
    '$ref' in value &&
    Object.keys(value).length === 1;
  return isReference && typeof value.$ref === 'string'
    ? { ref: qualify(space, value.$ref) }
    : { value: JSON.stringify(value) };
}

/** The caller's arguments for a node, and the node's defaults for its other parameters. */
export function withDefaults(
  node: DagNode,
  given: ReadonlyMap<string, Argument> | undefined,
  space: SpaceId | undefined,
): ReadonlyMap<string, Argument> | undefined {
  if (node.arguments === undefined) return given;
  const defaults = Object.entries(node.arguments).map(
    ([parameter, value]) => [parameter, argumentOf(value, space)] as const,
  );
  return new Map([...defaults, ...(given ?? [])]);
}

/**
 * Returns a source for each parameter, in order. An unbound parameter gets `undefined`, so the function's
 * default applies.
 */
export const argumentSources = (
  parameters: readonly Parameter[],
  fromEdges: ReadonlyMap<string, EncodedValue | undefined>,
  given: ReadonlyMap<string, Argument> | undefined,
): readonly ArgumentSource[] =>
  parameters.map(({ name: parameter }) => {
    if (fromEdges.has(parameter)) return { parameter, value: fromEdges.get(parameter) };
    const argument = given?.get(parameter);
    if (argument === undefined) return { parameter, value: undefined };
    return 'ref' in argument ? { parameter, ...argument } : { parameter, value: argument.value };
  });

/** Computes a parameter's value from the value of the key that it refers to. */
export function referredValue(
  { change }: { readonly change?: string | undefined },
  read: EncodedValue | undefined,
): EncodedValue | undefined {
  if (change === undefined) return read;
  return read === undefined ? change : `${change.slice(0, -1)},"value":${read}}`;
}

/** The failure for a required parameter that refers to a key without a value, if there is one. */
export function absentReference(
  node: NodeId,
  parameters: readonly Parameter[],
  sources: readonly ArgumentSource[],
  values: readonly (EncodedValue | undefined)[],
): Failure | undefined {
  for (const [index, source] of sources.entries()) {
    if (!('ref' in source) || values[index] !== undefined || parameters[index]?.required !== true)
      continue;
    const { parameter, ref: key } = source;
    const detail =
      `${parameter} of ${node} refers to the key ${JSON.stringify(key)}, which has no value. ` +
      'Write the key first, or give the parameter a default.';
    return { type: 'missing-argument', detail, node, parameter, key };
  }
  return undefined;
}
