/**
 * Everything the scheduler derives from a DAG and its functions, computed once per registry revision.
 */
import {
  artifactBytesOf,
  type Dag,
  fail,
  type Failure,
  type FunctionDefinition,
  type FunctionName,
  functionVersionId,
  type Labels,
  longestWithRetriesMs,
  type NodeId,
  planDag,
  type Result,
  sinksOf,
  type SpaceId,
  succeed,
  topologicalOrder,
} from '@stormglass/core';
import {
  INVOCATION_TIMEOUT_MS_DEFAULT,
  INVOCATION_TIMEOUT_MS_MAX,
  type RunLimits,
  runLimitsOf,
} from '../../limits.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { Registries, Registry } from './registry.ts';

export interface Plan {
  /** `undefined` for `main`. */
  readonly space: SpaceId | undefined;
  readonly limits: RunLimits;
  readonly dag: Dag;
  /** The target's name in events: the DAG's name, or `function:<name>`. */
  readonly label: string;
  readonly definitions: ReadonlyMap<FunctionName, FunctionDefinition>;
  /** The definitions' ids, which are unique over all spaces. */
  readonly versionIds: readonly string[];
  /** The artifacts of all functions of a limited space, which leave less room for its keys. */
  readonly artifactBytes: number;
  /** The nodes whose functions need labels, in topological order. Absent if there are none. */
  readonly needs: ReadonlyMap<NodeId, Labels> | undefined;
  /** It is a DAG of `main`, and one of its functions has an objective. */
  readonly hasTimedNodes: boolean;
  /** The time-out of an invocation that sets none. */
  readonly timeoutMs: number;
  readonly sinks: readonly NodeId[];
  /** The nodes in topological order. */
  readonly order: readonly NodeId[];
  /** The fields of `executor.start` that all invocations share. */
  readonly start: Pick<
    MessageOf<'executor.start'>,
    'dag' | 'nodes' | 'edges' | 'withoutCloud' | 'versions'
  >;
}

export type Target = { readonly dag: string } | { readonly function: string };

const labelOf = (target: Target): string =>
  'dag' in target ? target.dag : `function:${target.function}`;

/** The plans of one registry, valid at its `revision`. */
interface CachedPlans {
  readonly revision: number;
  readonly byLabel: Map<string, Result<Plan>>;
}

export class Plans {
  readonly #registries: Registries;
  readonly #plans = new WeakMap<Registry, CachedPlans>();

  constructor(registries: Registries) {
    this.#registries = registries;
  }

  of({ space, target }: MessageOf<'scheduler.invoke'>): Result<Plan> {
    const registry = this.#registries.of(space);
    let plans = this.#plans.get(registry);
    if (plans?.revision !== registry.revision) {
      plans = { revision: registry.revision, byLabel: new Map() };
      this.#plans.set(registry, plans);
    }
    const label = labelOf(target);
    const cached = plans.byLabel.get(label);
    if (cached !== undefined) return cached;
    const plan = makePlan(target, registry, space);
    if (plan.ok) plans.byLabel.set(label, plan);
    return plan;
  }
}

/** Fails if the target is not registered, or if its DAG no longer fits its functions. */
export function makePlan(target: Target, registry: Registry, space?: SpaceId): Result<Plan> {
  const label = labelOf(target);
  const dag = 'dag' in target ? registry.dag(target.dag) : dagOfFunction(target.function, registry);
  if (dag === undefined) return fail(notFound(target));
  // A function may have been replaced since the DAG was registered.
  const planned = planDag(
    dag,
    (name) => registry.function(name),
    (name) => registry.dag(name),
  );
  if (!planned.ok) return planned;
  const definitions = new Map(
    planned.value
      .values()
      .flatMap(({ definition }) =>
        definition === undefined ? [] : [[definition.name, { ...definition, space }] as const],
      ),
  );
  const versions = new Map([...definitions].map(([name, { version }]) => [name, version]));
  const order = topologicalOrder(dag);
  const withoutCloud = dag.nodes.flatMap(({ id, function: name }) =>
    name !== undefined && definitions.get(name)?.cloudPosition === undefined ? [id] : [],
  );
  const sinks = sinksOf(dag);
  const { nodes, edges } = dag;
  const start = { dag: label, nodes: [...nodes], edges: [...edges], withoutCloud, versions };
  const versionIds = Array.from(definitions.values(), (one) => functionVersionId(one));
  const limits = runLimitsOf(space);
  const artifactBytes = limits.isLimited ? artifactBytesOf(registry.functions()) : 0;
  return succeed({
    space,
    limits,
    dag,
    label,
    definitions,
    versionIds,
    artifactBytes,
    needs: needsOf(order, (node) => planned.value.get(node)?.definition),
    hasTimedNodes:
      'dag' in target &&
      space === undefined &&
      definitions.values().some(({ objective }) => objective !== undefined),
    timeoutMs:
      dag.timeoutMs ?? timeNeeded(dag, order, (node) => planned.value.get(node)?.definition),
    sinks,
    order,
    start,
  });
}

/** The time that a run gets beside that of its functions, so that a function's own time-out comes first. */
const TIMEOUT_MARGIN_MS = 5_000;

/** The time in which every function on the longest path can use all of its `timeoutMs` and retries. */
function timeNeeded(
  { nodes, edges }: Dag,
  order: readonly NodeId[],
  definitionOf: (node: NodeId) => FunctionDefinition | undefined,
): number {
  const edgesInto = Map.groupBy(edges, ({ to }) => to);
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const endsMs = new Map<NodeId, number>();
  for (const node of order) {
    const before = (edgesInto.get(node) ?? []).map(({ from }) => endsMs.get(from) ?? 0);
    const { retry, timeoutMs = definitionOf(node)?.timeoutMs ?? 0 } = byId.get(node) ?? {};
    endsMs.set(node, Math.max(0, ...before) + longestWithRetriesMs(retry, timeoutMs));
  }
  const neededMs = Math.max(0, ...endsMs.values()) + TIMEOUT_MARGIN_MS;
  return Math.min(Math.max(INVOCATION_TIMEOUT_MS_DEFAULT, neededMs), INVOCATION_TIMEOUT_MS_MAX);
}

function needsOf(
  order: readonly NodeId[],
  definitionOf: (node: NodeId) => FunctionDefinition | undefined,
): Plan['needs'] {
  const needs = new Map<NodeId, Labels>();
  for (const node of order) {
    const labels = definitionOf(node)?.needs;
    if (labels !== undefined) needs.set(node, labels);
  }
  return needs.size === 0 ? undefined : needs;
}

/** The function that a node calls; `undefined` if the plan has no such node. */
export function definitionAt(
  { dag, definitions }: Plan,
  node: NodeId,
): FunctionDefinition | undefined {
  const name = dag.nodes.find(({ id }) => id === node)?.function;
  return name === undefined ? undefined : definitions.get(name);
}

function dagOfFunction(name: FunctionName, registry: Registry): Dag | undefined {
  const definition = registry.function(name);
  if (definition === undefined) return undefined;
  const nodes = [{ id: name, function: name }];
  return { name: `function:${name}`, version: definition.version, nodes, edges: [] };
}

const notFound = (target: Target): Failure =>
  'dag' in target
    ? { type: 'dag-not-found', detail: `There is no DAG ${target.dag}. Register it first.` }
    : {
        type: 'function-not-found',
        function: target.function,
        detail: `There is no function ${target.function}. Register it first.`,
      };
