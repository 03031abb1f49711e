/**
 * Resolves a DAG against the functions that are registered now. The server binds arguments by the plan, and
 * the scheduler places nodes by it.
 */
import type { ConsistencyLevel } from '../base/consistency-level.ts';
import { fail, type Result, succeed } from '../base/failure.ts';
import type { FunctionName, NodeId } from '../base/ids.ts';
import type { Dag, FunctionDefinition } from './dag.ts';
import { parameterOf } from './parameter-of.ts';

type FindFunction = (name: FunctionName) => FunctionDefinition | undefined;

export interface PlannedNode {
  readonly id: NodeId;
  readonly definition: FunctionDefinition;
  /** The parameters that incoming edges supply. */
  readonly fromEdges: ReadonlySet<string>;
}

/** In the order of the DAG's nodes. */
export type DagPlan = ReadonlyMap<NodeId, PlannedNode>;

const plans = new WeakMap<Dag, DagPlan>();

function isCurrent(plan: DagPlan, findFunction: FindFunction): boolean {
  for (const { definition } of plan.values()) {
    if (findFunction(definition.name) !== definition) return false;
  }
  return true;
}

function makePlan(dag: Dag, findFunction: FindFunction): Result<DagPlan> {
  const nodes = new Map<NodeId, PlannedNode>();
  const edgesInto = Map.groupBy(dag.edges, (edge) => edge.to);
  for (const { id, function: name } of dag.nodes) {
    const definition = findFunction(name);
    if (definition === undefined) {
      const detail = `Node ${id} names the function ${name}, which is not registered. Register it.`;
      return fail({ type: 'unknown-function', detail, node: id, function: name });
    }
    const edges = edgesInto.get(id) ?? [];
    const dangling = edges.find(
      ({ parameter }) => parameterOf(definition, parameter) === undefined,
    );
    if (dangling !== undefined) {
      const detail =
        `An edge leads into the parameter ${dangling.parameter} of ${id}, which version ` +
        `${definition.version} of ${name} no longer has. Save the DAG with another edge.`;
      return fail({ type: 'unknown-parameter', detail, node: id, parameter: dangling.parameter });
    }
    nodes.set(id, { id, definition, fromEdges: new Set(edges.map((edge) => edge.parameter)) });
  }
  return succeed(nodes);
}

/**
 * Fails if a function has changed since the DAG was validated and no longer fits. The plan is cached until
 * one of its functions is replaced.
 */
export function planDag(dag: Dag, findFunction: FindFunction): Result<DagPlan> {
  const known = plans.get(dag);
  if (known !== undefined && isCurrent(known, findFunction)) return succeed(known);
  const plan = makePlan(dag, findFunction);
  if (plan.ok) plans.set(dag, plan.value);
  return plan;
}

/** The level of an invocation: the request's, else the DAG's, else `lww`, which is Anna's default. */
export const invocationLevel = (
  requested: ConsistencyLevel | undefined,
  dag: Dag | undefined,
): ConsistencyLevel => requested ?? dag?.consistency ?? 'lww';
