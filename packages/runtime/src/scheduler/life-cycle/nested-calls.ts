/**
 * Handles the scheduler's side of nested calls. It resolves the callees of `cloud.invoke` and the targets of
 * `cloud.start`, and counts both in spaces that have limits. Neither kind of request waits in the run queue.
 */
import {
  checkCalleeLevel,
  type ConsistencyLevel,
  type Failure,
  spaceFull,
  succeed,
} from '@stormglass/core';
import type { Ports } from '../../ports/ports.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { RemoteNodes } from '../placement/remote-nodes.ts';
import { type Plan, type Plans, subDagsOfInvoked, withInvoked } from '../registry/plan.ts';
import type { Attempt } from '../state/attempt.ts';
import type { Fleet } from '../workers/fleet.ts';
import type { Invocations } from './invocations.ts';
import type { Moves } from './moves.ts';

export interface NestedCallsOptions {
  readonly ports: Ports;
  readonly fleet: Fleet;
  readonly plans: Plans;
  readonly remote: RemoteNodes;
  readonly invocations: Invocations;
  readonly moves: Moves;
}

const nestedWait = (dag: string): Failure => ({
  type: 'nested-wait',
  detail: `The DAG ${dag} has a wait, and a function cannot be suspended. Make it a node of the calling DAG.`,
  dag,
});

/** The reason why a run at this level may not invoke the callee. */
function checkLevels(level: ConsistencyLevel, callee: Plan): Failure | undefined {
  const dags = [...(subDagsOfInvoked(callee) ?? [])];
  return [
    ...dags.map(([name, { consistency }]) => checkCalleeLevel(level, 'dag', { name, consistency })),
    ...callee.definitions.values().map((one) => checkCalleeLevel(level, 'function', one)),
  ].find((failure) => failure !== undefined);
}

export class NestedCalls {
  readonly #options: NestedCallsOptions;
  /** The requests that each attempt has made, so that a repeated one counts once. */
  readonly #counted = new WeakMap<Attempt, Set<string>>();

  constructor(options: NestedCallsOptions) {
    this.#options = options;
  }

  onCount(message: MessageOf<'scheduler.count-call'>): void {
    const { ports, invocations } = this.#options;
    const invocation = invocations.current(message);
    if (invocation === undefined) return;
    const { request, from, attempt, node } = message;
    const counted = this.#counted.get(invocation.attempt) ?? new Set();
    this.#counted.set(invocation.attempt, counted.add(`${from} ${request}`));
    if (counted.size <= invocation.plan.limits.nestedCalls) {
      ports.transport.send(from, { type: 'executor.call-counted', request });
      return;
    }
    const failure = { ...spaceFull('calls'), node };
    const failed = { invocation: invocation.id, attempt, node, failure, participants: [] };
    invocations.onFailed({ type: 'scheduler.failed', ...failed });
  }

  onCheckStart(message: MessageOf<'scheduler.check-start'>): void {
    const { ports, plans, invocations } = this.#options;
    const { request, from, name } = message;
    const invocation = invocations.current(message);
    if (invocation === undefined) return;
    // The new run does not inherit the definition versions that this run is pinned to.
    const { space, definitions } = invocation.request;
    const found = plans.ofCallee({ space, definitions }, name);
    const parameters = found.ok
      ? (found.value.parameters ?? found.value.definitions.get(name)?.parameters)
      : undefined;
    const outcome = found.ok ? { parameters: [...(parameters ?? [])] } : { failure: found.failure };
    ports.transport.send(from, { type: 'executor.start-checked', request, outcome });
  }

  onResolve(message: MessageOf<'scheduler.resolve'>): void {
    const { ports, fleet, plans, remote, invocations, moves } = this.#options;
    const { request, from, name } = message;
    const invocation = invocations.current(message);
    const executor = fleet.executor(message.executor);
    const worker = executor && fleet.worker(executor.worker);
    if (invocation === undefined || executor === undefined || worker === undefined) return;
    const refuse = (failure: Failure): void =>
      ports.transport.send(from, { type: 'executor.resolved', request, outcome: { failure } });
    // Reuse the version that was resolved first. Its calls may still be in progress, and the plan must keep
    // their nodes.
    const pinned = invocation.plan.invoked?.get(name);
    const found = pinned === undefined ? plans.ofCallee(invocation.request, name) : succeed(pinned);
    if (!found.ok) {
      refuse(found.failure);
      return;
    }
    const callee = found.value;
    const refusal = callee.hasWaits
      ? nestedWait(name)
      : (checkLevels(invocation.level, callee) ?? remote.refusalOn(worker, callee));
    if (refusal !== undefined) {
      refuse(refusal);
      return;
    }
    invocations.replacePlan(invocation, withInvoked(invocation.plan, name, callee));
    // A cut-off in the callee's isolate would repeat the effects that the attempt has had.
    if (invocation.attempt.hasEffects && !moves.allowEffect(message)) return;
    if (message.hasLostDefinitions === true) fleet.forgetDefinitions(executor.id);
    const definitions = fleet.takeUnsent(executor, callee.definitions.values());
    const outcome = {
      subDags: subDagsOfInvoked(callee),
      versions: callee.start.versions,
      definitions,
    };
    ports.transport.send(from, { type: 'executor.resolved', request, outcome });
  }
}
