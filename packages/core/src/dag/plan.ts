/**
 * Resolves a DAG against the currently registered functions and sub-DAGs. The server uses the resulting plan
 * to bind arguments, and the scheduler uses it to place nodes.
 */
import { fail, type Failure, type Result, succeed } from '../base/failure.ts';
import type { DagName, FunctionName, NodeId } from '../base/ids.ts';
import {
  calleeOf,
  type Dag,
  type DagNode,
  type FunctionDefinition,
  type Parameter,
} from './dag.ts';
import { FLOW_LIMITS } from './flow-limits.ts';
import { parameterOf } from './parameter-of.ts';
import {
  NO_DAGS,
  type OpenPort,
  openPorts,
  parametersOfPorts,
  portsNamedBy,
  WAIT_SIGNATURE,
} from './signature.ts';

type FindFunction = (name: FunctionName) => FunctionDefinition | undefined;
type FindDag = (name: DagName) => Dag | undefined;

export interface PlannedSubDag {
  readonly dag: Dag;
  readonly plan: DagPlan;
  /** The sub-DAG's open ports. Each argument of the node goes to all ports with the same name. */
  readonly ports: readonly OpenPort[];
}

type Callee = {
  /** The function's parameters, or the sub-DAG's open ports by name. The node's defaults do not count. */
  readonly parameters: readonly Parameter[];
} & (
  | { readonly definition: FunctionDefinition; readonly subDag?: undefined }
  | { readonly subDag: PlannedSubDag; readonly definition?: undefined }
  /** A wait. */
  | { readonly subDag?: undefined; readonly definition?: undefined }
);

export type PlannedNode = Callee & {
  readonly id: NodeId;
  readonly node: DagNode;
  /** The parameters that incoming edges supply. */
  readonly fromEdges: ReadonlySet<string>;
};

/** In the order of the DAG's nodes. */
export type DagPlan = ReadonlyMap<NodeId, PlannedNode>;

/** A function that is invoked alone, as the one node of its DAG. */
export function plannedFunction(definition: FunctionDefinition): PlannedNode {
  const { name: id, parameters } = definition;
  return { id, node: { id, function: id }, definition, parameters, fromEdges: NO_EDGES };
}

const NO_EDGES: ReadonlySet<string> = new Set();

/** Plans one DAG, and each sub-DAG once however many nodes run it. */
class Planner {
  /** Every definition that was looked up, so that we can check later whether the plan is still current. */
  readonly functions = new Map<FunctionName, FunctionDefinition>();
  readonly subDags = new Map<DagName, PlannedSubDag>();
  readonly #depths = new Map<DagPlan, number>();
  readonly #findFunction: FindFunction;
  readonly #findDag: FindDag;

  constructor(findFunction: FindFunction, findDag: FindDag) {
    this.#findFunction = findFunction;
    this.#findDag = findDag;
  }

  /** @param outer the number of DAGs around this one */
  plan(dag: Dag, outer: number): Result<DagPlan> {
    const nodes = new Map<NodeId, PlannedNode>();
    const edgesInto = Map.groupBy(dag.edges, (edge) => edge.to);
    let depth = 0;
    for (const node of dag.nodes) {
      const { id } = node;
      const callee = this.#callee(node, outer);
      if (!callee.ok) return callee;
      const fromEdges = new Set(edgesInto.get(id)?.flatMap((edge) => edge.parameter ?? []));
      const planned = { ...callee.value, id, node, fromEdges };
      const parameterError = parameterErrorOf(planned);
      if (parameterError !== undefined) return fail(parameterError);
      nodes.set(id, planned);
      if (planned.subDag !== undefined) depth = Math.max(depth, 1 + this.#depthOf(planned.subDag));
    }
    this.#depths.set(nodes, depth);
    return succeed(nodes);
  }

  #depthOf(subDag: PlannedSubDag | undefined): number {
    return (subDag && this.#depths.get(subDag.plan)) ?? 0;
  }

  #callee(node: DagNode, outer: number): Result<Callee> {
    if (node.wait !== undefined) return succeed(WAIT_SIGNATURE);
    return node.dag === undefined
      ? this.#function(node.id, node.function)
      : this.#dag(node.id, node.dag, outer);
  }

  #function(id: NodeId, name: FunctionName): Result<Callee> {
    const definition = this.#findFunction(name);
    if (definition === undefined) {
      const detail = `Node ${id} names the function ${name}, which is not registered. Register it.`;
      return fail({ type: 'unknown-function', detail, node: id, function: name });
    }
    this.functions.set(name, definition);
    return succeed({ definition, parameters: definition.parameters });
  }

  #dag(id: NodeId, name: DagName, outer: number): Result<Callee> {
    const dag = this.#findDag(name);
    if (dag === undefined) {
      const detail = `Node ${id} names the DAG ${name}, which is not registered. Register it.`;
      return fail({ type: 'unknown-dag', detail, node: id, dag: name });
    }
    let subDag = this.subDags.get(name);
    if (outer + this.#depthOf(subDag) >= FLOW_LIMITS.nestingMax) {
      const detail = `With ${name}, DAGs are nested more than ${FLOW_LIMITS.nestingMax} levels deep.`;
      return fail({ type: 'invalid-request', detail, node: id, dag: name });
    }
    if (subDag === undefined) {
      const plan = this.plan(dag, outer + 1);
      if (!plan.ok) return fail(inside(id, name, plan.failure));
      subDag = { dag, plan: plan.value, ports: openPorts(dag, (node) => plan.value.get(node.id)) };
      this.subDags.set(name, subDag);
    }
    return succeed({ subDag, parameters: parametersOfPorts(subDag.ports) });
  }
}

/** A sub-DAG's failure, with the path of its node. The innermost DAG is the one to repair. */
const inside = (id: NodeId, dag: DagName, failure: Failure): Failure => ({
  dag,
  ...failure,
  node: `${id}/${failure.node}`,
  detail: failure.dag === undefined ? `In the DAG ${dag}: ${failure.detail}` : failure.detail,
});

function parameterErrorOf(planned: PlannedNode): Failure | undefined {
  const { id, node, fromEdges, definition, subDag } = planned;
  const isLost = (port: string): boolean => parameterOf(planned, port) === undefined;
  const dangling = fromEdges.values().find(isLost);
  const [field, named] = portsNamedBy(node).find(([, port]) => isLost(port)) ?? [];
  const parameter = dangling ?? named;
  if (parameter === undefined) return undefined;
  const lost = `which version ${(definition ?? subDag?.dag)?.version} of ${calleeOf(node)} no longer has`;
  const detail =
    dangling === undefined
      ? `"${field}" of ${id} names the parameter ${parameter}, ${lost}. Save the DAG with ` +
        'another parameter.'
      : `An edge leads into the parameter ${parameter} of ${id}, ${lost}. Save the DAG with another edge.`;
  return { type: 'unknown-parameter', detail, node: id, parameter };
}

type CachedPlan = Pick<Planner, 'functions' | 'subDags'> & { readonly plan: DagPlan };

const plans = new WeakMap<Dag, CachedPlan>();

function isCurrent(known: CachedPlan, findFunction: FindFunction, findDag: FindDag): boolean {
  for (const [name, definition] of known.functions) {
    if (findFunction(name) !== definition) return false;
  }
  for (const [name, { dag }] of known.subDags) if (findDag(name) !== dag) return false;
  return true;
}

/**
 * Fails if a function or sub-DAG has changed since the DAG was validated and no longer fits. The plan is
 * cached until one of them is replaced.
 */
export function planDag(
  dag: Dag,
  findFunction: FindFunction,
  findDag: FindDag = NO_DAGS,
): Result<DagPlan> {
  const known = plans.get(dag);
  if (known !== undefined && isCurrent(known, findFunction, findDag)) return succeed(known.plan);
  const planner = new Planner(findFunction, findDag);
  const plan = planner.plan(dag, 0);
  const { functions, subDags } = planner;
  if (plan.ok) plans.set(dag, { plan: plan.value, functions, subDags });
  return plan;
}
