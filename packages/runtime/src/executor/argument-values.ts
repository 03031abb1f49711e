/**
 * The arguments of a call by parameter name: an upstream result, a literal, or a key that is read
 * first (api.md).
 */
import type { EncodedValue, Failure, Key, NodeId, Parameter } from '@stormglass/core';
import type { LocalAttempt } from './local-attempt.ts';
import type { Trigger } from './trigger-inbox.ts';

export type ArgumentSource =
  | { readonly parameter: string; readonly value: EncodedValue | undefined }
  | { readonly parameter: string; readonly ref: Key };

/**
 * Where each argument comes from, in parameter order: an upstream result, a literal, or a key to read
 * first. An unbound parameter gets `undefined`, and so its default.
 */
export const argumentSources = (
  local: LocalAttempt,
  node: NodeId,
  triggers: ReadonlyMap<NodeId, Trigger>,
): readonly ArgumentSource[] => {
  const args = local.start.arguments.get(node);
  return local.definitionOf(node).parameters.map(({ name: parameter }: Parameter) => {
    const upstream = local.upstreamOf(node, parameter);
    if (upstream !== undefined) return { parameter, value: triggers.get(upstream)?.value };
    const argument = args?.get(parameter);
    if (argument === undefined) return { parameter, value: undefined };
    return 'ref' in argument
      ? { parameter, ref: argument.ref }
      : { parameter, value: argument.value };
  });
};

/** The failure for a required parameter that refers to a key without a value, if there is one. */
export function absentReference(
  local: LocalAttempt,
  node: NodeId,
  sources: readonly ArgumentSource[],
  values: readonly (EncodedValue | undefined)[],
): Failure | undefined {
  const { parameters } = local.definitionOf(node);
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
