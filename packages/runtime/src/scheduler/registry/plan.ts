/**
 * Everything the scheduler derives from a DAG and its functions, computed once per registry revision.
 */
import {
  artifactBytesOf,
  type Dag,
  type DagName,
  type DagNode,
  type DagPlan,
  fail,
  type Failure,
  type FunctionDefinition,
  type FunctionName,
  functionVersionId,
  hasWaits,
  type Labels,
  type MismatchRule,
  neededLabels,
  must,
  type NodeId,
  openPorts,
  type Parameter,
  parametersOfPorts,
  planDag,
  type Result,
  DEFAULT_SETTINGS,
  sinksOf,
  type SpaceId,
  succeed,
  topologicalOrder,
} from '@stormglass/core';
import { type RunLimits, runLimitsOf } from '../../limits.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { BroughtDefinitions } from '../../protocol/values/dag.ts';
import { functionsIn, type SubDag } from '../../protocol/values/sub-dag.ts';
import type { InvokedVersion } from '../../schemas/invoked-versions.ts';
import { type Registries, type RegistryLookup, withBrought } from './registry.ts';
import { timeNeeded } from './time-needed.ts';

export interface Plan {
  /** `undefined` for `main`. */
  readonly space: SpaceId | undefined;
  readonly limits: RunLimits;
  readonly dag: Dag;
  /** The target's name in events: the DAG's name, or `function:<name>`. */
  readonly label: string;
  readonly definitions: ReadonlyMap<FunctionName, FunctionDefinition>;
  /** The versions of the target and of everything that its nodes call. */
  readonly contents: readonly InvokedVersion[];
  /** The definitions' ids, which are unique over all spaces. */
  readonly versionIds: readonly string[];
  /** The total artifact size of a limited space's functions, which reduces the room for its keys. */
  readonly artifactBytes: number;
  /** The nodes whose functions need labels, in topological order. Absent if there are none. */
  readonly needs: ReadonlyMap<NodeId, Labels> | undefined;
  /** How many of its functions are Python, whose calls never hold a worker's thread. */
  readonly python: 'none' | 'some' | 'all';
  /** Whether a run can be suspended. */
  readonly hasWaits: boolean;
  /** The `each` nodes whose items run in parallel and contain no wait. */
  readonly lists: readonly DagNode[];
  /** The open ports of a DAG; `undefined` for a function. */
  readonly parameters: readonly Parameter[] | undefined;
  /** The plans of the run's `cloud.invoke` callees, by name. `versionIds` includes their versions. */
  readonly invoked?: ReadonlyMap<string, Plan>;
  /** The plan that the run began with. Set only together with `invoked`. */
  readonly registered?: Plan;
  /** Whether the target is a DAG in `main` and one of its functions has an objective. */
  readonly hasTimedNodes: boolean;
  /** The target's `onMismatch` setting. */
  readonly onMismatch: MismatchRule;
  /** The timeout of an invocation that sets none. */
  readonly timeoutMs: number;
  readonly sinks: readonly NodeId[];
  /** The DAG's `respondWith`, without sub-DAGs whose own result may be plain data instead of a response. */
  readonly responders: readonly NodeId[] | undefined;
  /** The nodes in topological order. */
  readonly order: readonly NodeId[];
  /** The fields of `executor.start` that all invocations share. */
  readonly start: Pick<
    MessageOf<'executor.start'>,
    'dag' | 'nodes' | 'edges' | 'subDags' | 'withoutCloud' | 'versions'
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

type Source = Pick<MessageOf<'scheduler.invoke'>, 'space' | 'definitions' | 'program'>;

export class Plans {
  readonly #registries: Registries;
  readonly #plans = new WeakMap<RegistryLookup, CachedPlans>();
  readonly #lookups = new WeakMap<BroughtDefinitions, RegistryLookup>();

  constructor(registries: Registries) {
    this.#registries = registries;
  }

  /** Returns the plan for a `cloud.invoke`. A function with this name takes precedence over a DAG. */
  ofCallee({ space, definitions, program: brought }: Source, name: string): Result<Plan> {
    const program = brought?.isOnlyForNodes === true ? undefined : brought;
    const registry = this.#lookupOf({ space, definitions });
    const isNamed = (one: { readonly name: string }): boolean => one.name === name;
    if (program?.functions.some(isNamed) === true)
      return this.of({ space, program, target: { function: name } });
    if (registry.function(name) !== undefined)
      return this.of({ space, definitions, target: { function: name } });
    if (program?.dags.some(isNamed) === true)
      return this.of({ space, program, target: { dag: name } });
    // If the run did not keep a version of this DAG, the current DAG and its current functions are used.
    if (registry.dag(name) !== undefined)
      return this.of({ space, definitions, target: { dag: name } });
    const detail = `There is no function or DAG ${name}. Register it first.`;
    return fail({ type: 'function-not-found', detail, function: name });
  }

  #lookupOf({ space, program, definitions: drafts }: Source): RegistryLookup {
    const definitions = program ?? drafts;
    const registry = this.#registries.of(space);
    if (definitions === undefined) return registry;
    const lookup = this.#lookups.get(definitions) ?? withBrought(registry, definitions);
    this.#lookups.set(definitions, lookup);
    return lookup;
  }

  of(request: Source & { readonly target: Target }): Result<Plan> {
    const { space, target } = request;
    const registry = this.#lookupOf(request);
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
export function makePlan(target: Target, registry: RegistryLookup, space?: SpaceId): Result<Plan> {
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
  const { definitions, subDags, dags } = contentsOf(planned.value, space);
  const versions = new Map([...definitions].map(([name, { version }]) => [name, version]));
  const order = topologicalOrder(dag);
  const withoutCloud = dag.nodes.flatMap(({ id, function: name }) =>
    name !== undefined && definitions.get(name)?.cloudPosition === undefined ? [id] : [],
  );
  const sinks = sinksOf(dag);
  const { nodes, edges } = dag;
  const start = {
    dag: label,
    nodes: [...nodes],
    edges: [...edges],
    subDags,
    withoutCloud,
    versions,
  };
  const versionIds = Array.from(definitions.values(), (one) => functionVersionId(one));
  const waitsIn = (some: readonly DagNode[]): boolean =>
    hasWaits({ nodes: some }, (name) => subDags?.get(name));
  const limits = runLimitsOf(space);
  const artifactBytes = limits.isLimited ? artifactBytesOf(registry.functions()) : 0;
  return succeed({
    space,
    limits,
    dag,
    label,
    definitions,
    contents: [
      ...('dag' in target ? [dag, ...dags] : []).map((one) => referenceTo('dag', one)),
      ...Array.from(definitions.values(), (one) => referenceTo('function', one)),
    ],
    versionIds,
    artifactBytes,
    needs: needsOf(order, { definitions, start }),
    hasWaits: waitsIn(nodes),
    python: pythonIn([...definitions.values()]),
    lists: nodes.filter(
      (node) => node.each !== undefined && node.concurrency !== 1 && !waitsIn([node]),
    ),
    parameters:
      'dag' in target
        ? parametersOfPorts(openPorts(dag, ({ id }) => planned.value.get(id)))
        : undefined,
    hasTimedNodes:
      'dag' in target &&
      space === undefined &&
      definitions.values().some(({ objective }) => objective !== undefined),
    onMismatch:
      ('dag' in target ? dag : definitions.get(target.function))?.onMismatch ??
      DEFAULT_SETTINGS.onMismatch,
    timeoutMs: dag.timeoutMs ?? timeNeeded(dag, planned.value),
    sinks,
    responders: respondersOf(dag, registry),
    order,
    start,
  });
}

function respondersOf(dag: Dag, registry: RegistryLookup): readonly NodeId[] | undefined {
  if (dag.respondWith === undefined) return undefined;
  const subDags = new Map(dag.nodes.map((node) => [node.id, node.dag]));
  return dag.respondWith.filter((node) => {
    const inner = registry.dag(subDags.get(node) ?? '');
    const own = inner && respondersOf(inner, registry);
    return inner === undefined || own === undefined || own.length === sinksOf(inner).length;
  });
}

function pythonIn(definitions: readonly FunctionDefinition[]): Plan['python'] {
  const { length } = definitions.filter(({ language }) => language === 'python');
  if (length === 0) return 'none';
  return length === definitions.length ? 'all' : 'some';
}

/** The functions and sub-DAGs of a plan, at any depth. */
function contentsOf(plan: DagPlan, space: SpaceId | undefined) {
  const definitions = new Map<FunctionName, FunctionDefinition>();
  const subDags = new Map<DagName, SubDag>();
  const dags = new Set<Dag>();
  const plans = new Set([plan]);
  for (const inner of plans) {
    for (const { definition, subDag, parameters } of inner.values()) {
      if (definition !== undefined) definitions.set(definition.name, { ...definition, space });
      else if (subDag !== undefined) {
        const { name, nodes, edges, consistency } = subDag.dag;
        subDags.set(name, { nodes, edges, parameters, consistency });
        dags.add(subDag.dag);
        plans.add(subDag.plan);
      }
    }
  }
  return { definitions, dags, subDags: subDags.size === 0 ? undefined : subDags };
}

const referenceTo = (
  kind: InvokedVersion['kind'],
  {
    id,
    name,
    version,
    savedVersion = version,
  }: Pick<FunctionDefinition, 'id' | 'name' | 'version' | 'savedVersion'>,
): InvokedVersion => ({ kind, id: id ?? name, name, version: Math.max(0, savedVersion) });

/** Everything that the run has called through `cloud.invoke`. A name may come twice. */
export const invokedVersionsOf = ({ invoked }: Plan): readonly InvokedVersion[] | undefined =>
  invoked && [...invoked.values()].flatMap(({ contents }) => contents);

/** The definitions of the functions that a node may call. */
export const definitionsIn = (
  { definitions, start }: Pick<Plan, 'definitions' | 'start'>,
  node: DagNode,
): readonly FunctionDefinition[] =>
  functionsIn(node, start.subDags).map((name) =>
    must(definitions.get(name), `${name} is part of the plan`),
  );

function needsOf(
  order: readonly NodeId[],
  plan: Pick<Plan, 'definitions' | 'start'>,
): Plan['needs'] {
  if (plan.definitions.values().every((definition) => neededLabels(definition).length === 0))
    return undefined;
  const nodes = new Map(plan.start.nodes.map((node) => [node.id, node]));
  const needs = new Map<NodeId, Labels>();
  for (const id of order) {
    const inside = definitionsIn(plan, must(nodes.get(id), `${id} is a node`));
    const labels = new Set(inside.flatMap(neededLabels));
    if (labels.size > 0) needs.set(id, [...labels]);
  }
  return needs;
}

/** Extends a run's plan with a function or DAG that the run calls through `cloud.invoke`. */
export function withInvoked(plan: Plan, name: string, callee: Plan): Plan {
  if (plan.invoked?.get(name) === callee) return plan;
  return {
    ...plan,
    registered: plan.registered ?? plan,
    invoked: new Map(plan.invoked).set(name, callee),
    versionIds: [...new Set([...plan.versionIds, ...callee.versionIds])],
  };
}

/** The function that the call at `path` runs, or `undefined` if the plan has no function there. */
export function definitionAt(plan: Plan, path: string): FunctionDefinition | undefined {
  let owner: Plan | undefined = plan;
  /** The nodes in which to look up the next part of the path. `undefined` after a function. */
  let nodes: readonly DagNode[] | undefined = plan.dag.nodes;
  let name: FunctionName | undefined;
  for (const part of path.replaceAll(/\[\d+\]/gu, '').split('/')) {
    if (nodes === undefined) {
      owner = plan.invoked?.get(part);
      name = owner?.parameters === undefined ? part : undefined;
      nodes = name === undefined ? owner?.dag.nodes : undefined;
      continue;
    }
    const node: DagNode | undefined = nodes.find(({ id }) => id === part);
    name = node?.function;
    nodes = node?.dag === undefined ? undefined : owner?.start.subDags?.get(node.dag)?.nodes;
  }
  return name === undefined ? undefined : owner?.definitions.get(name);
}

/** An invoked DAG with the DAGs inside it; `undefined` for a function. */
export function subDagsOfInvoked({ dag, parameters, start }: Plan): Plan['start']['subDags'] {
  if (parameters === undefined) return undefined;
  const { name, nodes, edges, consistency } = dag;
  return new Map(start.subDags).set(name, { nodes, edges, parameters, consistency });
}

function dagOfFunction(name: FunctionName, registry: RegistryLookup): Dag | undefined {
  const definition = registry.function(name);
  if (definition === undefined) return undefined;
  const nodes = [{ id: name, function: name }];
  const { consistency } = definition;
  // A function that was supplied with the request has only an internal version number, which is shown as 0.
  const version = Math.max(0, definition.version);
  return { name: `function:${name}`, version, nodes, edges: [], consistency };
}

const notFound = (target: Target): Failure =>
  'dag' in target
    ? { type: 'dag-not-found', detail: `There is no DAG ${target.dag}. Register it first.` }
    : {
        type: 'function-not-found',
        function: target.function,
        detail: `There is no function ${target.function}. Register it first.`,
      };
