/**
 * The arguments of a call by parameter name: an upstream result, a literal, or a key that is read
 * first (api.md).
 */
import type { EncodedValue, Failure, Key, NodeId, Parameter } from '@stormglass/core';
import type { Run } from './run.ts';
import type { Trigger } from './trigger-inbox.ts';

export type ArgumentSource =
  | { readonly parameter: string; readonly value: EncodedValue | undefined }
  | { readonly parameter: string; readonly ref: Key };

/** In the order of the parameters. A parameter that nobody bound is left to its default. */
export const argumentSources = (
  run: Run,
  node: NodeId,
  triggers: ReadonlyMap<NodeId, Trigger>,
): readonly ArgumentSource[] => {
  const given = run.start.arguments.get(node);
  return run.definitionOf(node).parameters.map(({ name: parameter }: Parameter) => {
    const upstream = run.upstreamOf(node, parameter);
    if (upstream !== undefined) return { parameter, value: triggers.get(upstream)?.value };
    const argument = given?.get(parameter);
    if (argument === undefined) return { parameter, value: undefined };
    return 'ref' in argument
      ? { parameter, ref: argument.ref }
      : { parameter, value: argument.value };
  });
};

/** A key without a value leaves a parameter to its default, so the parameter needs one. */
export function absentReference(
  run: Run,
  node: NodeId,
  sources: readonly ArgumentSource[],
  values: readonly (EncodedValue | undefined)[],
): Failure | undefined {
  const { parameters } = run.definitionOf(node);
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
