/**
 * Fits the arguments of an accepted run to a newer version of its target. They were bound to an earlier
 * version, so a function would otherwise get `undefined` for arguments that no longer fit.
 */
import {
  fail,
  type Failure,
  hasDefault,
  type NodeId,
  planDag,
  plannedFunction,
  type PlannedNode,
  type Result,
  succeed,
} from '@stormglass/core';
import type { Lookup } from '../catalog/invoked-names.ts';
import type { Definition } from '../protocol/program.ts';

/** By node, the values by parameter. */
type Values<Value> = ReadonlyMap<NodeId, ReadonlyMap<string, Value>>;

interface Fitting {
  /** The values are those of a `cloud.start`: each fills all open ports of its name. */
  readonly isByPort: boolean;
  /** The nodes whose outcomes are given, which are not called. */
  readonly given?: Pick<ReadonlySet<NodeId>, 'has'> | undefined;
}

const argumentFailure = (
  type: Failure['type'],
  what: string,
  node: NodeId,
  parameter: string,
): Failure => ({
  type,
  node,
  parameter,
  detail:
    `${what}. It has changed since the run was accepted, and the earlier version is no ` +
    'longer stored.',
});

function nodesOf(definition: Definition, find: Lookup): Result<readonly PlannedNode[]> {
  if (!('nodes' in definition)) return succeed([plannedFunction(definition)]);
  const plan = planDag(definition, find.function, find.dag);
  return plan.ok ? succeed([...plan.value.values()]) : plan;
}

/**
 * Maps the values to the definition's ports. Fails if a value has no port, or a required port has no value.
 */
export function refit<Value>(
  values: Values<Value>,
  definition: Definition,
  find: Lookup,
  { isByPort, given }: Fitting,
): Result<Map<NodeId, Map<string, Value>>> {
  const nodes = nodesOf(definition, find);
  if (!nodes.ok) return nodes;
  // A function's one node has the function's name, which may have changed.
  const isByName = isByPort || !('nodes' in definition);
  const keyOf = (node: NodeId, name: string): string => (isByName ? name : `${node} ${name}`);
  const offered = new Map(
    [...values].flatMap(([node, own]) =>
      Array.from(own, ([name, value]) => [keyOf(node, name), { node, name, value }] as const),
    ),
  );
  const unused = new Map(offered.entries().filter(([, { node }]) => given?.has(node) !== true));
  const fitted = new Map<NodeId, Map<string, Value>>();
  for (const { id, node, parameters, fromEdges } of nodes.value) {
    const own = new Map<string, Value>();
    for (const { name, required } of parameters.filter(
      (parameter) => !fromEdges.has(parameter.name),
    )) {
      const found = offered.get(keyOf(id, name));
      unused.delete(keyOf(id, name));
      if (found !== undefined) own.set(name, found.value);
      else if (required && !hasDefault(node, name) && given?.has(id) !== true)
        return fail(
          argumentFailure('missing-argument', `${id} needs a value for ${name}`, id, name),
        );
    }
    if (own.size > 0 || !('nodes' in definition)) fitted.set(id, own);
  }
  const [left] = unused.values();
  if (left === undefined) return succeed(fitted);
  const { node, name } = left;
  return fail(
    argumentFailure('unknown-parameter', `${node} takes no value for ${name}`, node, name),
  );
}
