/**
 * The level of a new run of a function or a DAG.
 */
import {
  type ConsistencyLevel,
  type DagPlan,
  type Failure,
  levelOfDagRun,
  levelOfFunctionRun,
  planDag,
  type Result,
  succeed,
} from '@stormglass/core';
import type { InvocationTarget } from '../protocol/program.ts';
import type { Lookup } from './invoked-names.ts';

/** By the requested and the default level. A plan is replaced when any of its definitions is. */
const known = new WeakMap<DagPlan, Map<string, Result<ConsistencyLevel>>>();

/** Fails if the level is unclear, or below the level that a callee states. */
export function levelOfRun(
  find: Lookup,
  target: InvocationTarget,
  requested: ConsistencyLevel | undefined,
): Result<ConsistencyLevel> {
  if (target.kind === 'function')
    return succeed(levelOfFunctionRun(requested, find.function(target.name), find.defaultLevel));
  const plan = planDag(target.dag, find.function, find.dag);
  if (!plan.ok) return levelOfDagRun(requested, target.dag, find);
  const levels = known.get(plan.value) ?? new Map<string, Result<ConsistencyLevel>>();
  const key = requested ?? ` ${find.defaultLevel}`;
  const level = levels.get(key) ?? levelOfDagRun(requested, target.dag, find);
  known.set(plan.value, levels.set(key, level));
  return level;
}

/** The reason why no run of the trigger could start at the level that the trigger states. */
export function checkTriggerLevel(
  trigger: {
    readonly dag?: string | undefined;
    readonly consistency?: ConsistencyLevel | undefined;
  },
  find: Parameters<typeof levelOfDagRun>[2],
): Failure | undefined {
  const dag = trigger.dag === undefined ? undefined : find.dag(trigger.dag);
  if (dag === undefined || trigger.consistency === undefined) return undefined;
  const level = levelOfDagRun(trigger.consistency, dag, find);
  return level.ok ? undefined : level.failure;
}
