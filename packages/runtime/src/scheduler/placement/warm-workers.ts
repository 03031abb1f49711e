/**
 * Tracks the workers on which each version of a Python function is warm. A cold start can take seconds, and a
 * warm worker can run any number of the function's calls concurrently. So a call is redirected to a warm
 * worker, while the cold worker that the policy chose loads the function
 * (docs/internals/scheduling.md#scheduling).
 */
import {
  type DagNode,
  type FunctionDefinition,
  functionVersionId,
  must,
  type Schedule,
  type WorkerId,
} from '@stormglass/core';
import { WARM_TIMEOUT_MS } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import { executorAddress } from '../../protocol/address.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { definitionsIn, type Plan } from '../registry/plan.ts';
import { type Fleet, hasRoom, type WorkerState } from '../workers/fleet.ts';

/** A worker that has not become warm within this time is asked again. */
const ASK_AGAIN_US = 30_000_000;

type Secrets = MessageOf<'executor.warm'>['secrets'];
type Requester = NonNullable<MessageOf<'executor.warm'>['asker']>;

interface Warmth {
  /** Version ids. */
  readonly warm: Set<string>;
  /** By version id, when the worker was asked to load it. */
  readonly askedUs: Map<string, number>;
  /**
   * The warm-up requests that the gateway may still be waiting for, with their arrival times. The worker
   * replies to the gateway directly.
   */
  readonly requesters: Map<Requester, number>;
}

const pythonOf = (plan: Plan, node: DagNode): readonly FunctionDefinition[] =>
  definitionsIn(plan, node).filter(({ language }) => language === 'python');

export class WarmWorkers {
  readonly #ports: Ports;
  readonly #fleet: Fleet;
  /** Keyed by object, so a worker that rejoins starts out cold. */
  readonly #warmth = new WeakMap<WorkerState, Warmth>();

  constructor(ports: Ports, fleet: Fleet) {
    this.#ports = ports;
    this.#fleet = fleet;
  }

  onWarmth({ worker, versionId, isWarm }: MessageOf<'scheduler.warmth'>): void {
    const state = this.#fleet.worker(worker);
    if (state === undefined) return;
    const { warm } = this.#warmthOf(state);
    if (isWarm) warm.add(versionId);
    else warm.delete(versionId);
  }

  /**
   * Passes the gateway's request to the worker that the function's next call would go to.
   * @param definition `undefined` if this machine cannot run a function of that name
   */
  onWarm(
    { request, from, keeps, secrets }: MessageOf<'scheduler.warm'>,
    definition: FunctionDefinition | undefined,
  ): void {
    const own = this.#fleet
      .workers()
      .filter(({ lender, isDraining }) => lender === undefined && !isDraining);
    const lasting = own.toSorted((a, b) => Number(a.isExtra) - Number(b.isExtra));
    const worker =
      definition &&
      (lasting.find((one) => this.#isWarm(one, [definition])) ??
        lasting.find(
          ({ executors, isExtra }) => !isExtra && executors[0]?.warm.has(definition.name),
        ) ??
        lasting[0]);
    const executor = worker?.executors[0];
    if (definition === undefined || worker === undefined || executor === undefined) {
      this.#ports.transport.send(from, { type: 'warmed', request, hasLoaded: false });
      return;
    }
    this.#fleet.warm(executor, definition.name);
    const [requester, nowUs] = [{ request, from }, this.#ports.clock.nowUs()];
    const { requesters } = this.#warmthOf(worker);
    for (const [earlier, atUs] of requesters) {
      if (nowUs - atUs < WARM_TIMEOUT_MS * 1_000) break;
      requesters.delete(earlier);
    }
    requesters.set(requester, nowUs);
    const message = {
      type: 'executor.warm',
      definition,
      secrets,
      keeps,
      asker: requester,
    } as const;
    this.#ports.transport.send(executorAddress(executor.id), message);
  }

  /**
   * Replies to pending warm-up requests on behalf of a lost worker. Call before the worker leaves the fleet.
   * The loads are reported as done, so that a function that crashes workers while loading is tried less and
   * less often.
   */
  onLost(worker: WorkerId): void {
    const state = this.#fleet.worker(worker);
    if (state === undefined) return;
    for (const { request, from } of this.#warmthOf(state).requesters.keys())
      this.#ports.transport.send(from, { type: 'warmed', request, hasLoaded: true });
  }

  /**
   * The schedule with each Python node on a warm worker, if there is one.
   * @param workersFor the workers that may run a node
   */
  redirect(
    schedule: Schedule,
    plan: Plan,
    secrets: Secrets,
    workersFor: (node: DagNode) => readonly WorkerState[],
  ): Schedule {
    let places = schedule;
    for (const node of plan.dag.nodes) {
      const needed = pythonOf(plan, node);
      const chosen = this.#fleet.worker(schedule.get(node.id)?.worker ?? '');
      if (chosen === undefined || this.#isWarm(chosen, needed)) continue;
      const [executor] = workersFor(node)
        .filter((worker) => hasRoom(worker) && this.#isWarm(worker, needed))
        .flatMap(({ executors }) => executors)
        .toSorted((a, b) => a.load - b.load);
      if (executor === undefined) continue;
      this.#ask(chosen, needed, secrets);
      places = new Map(places).set(node.id, { worker: executor.worker, executor: executor.id });
    }
    return places;
  }

  /**
   * Filters `workers` to those that may share a list with the node's home worker. Cold workers are asked to
   * load the function instead.
   */
  sharersOf(
    workers: readonly WorkerState[],
    { plan, node, home }: { readonly plan: Plan; readonly node: DagNode; readonly home: WorkerId },
    secrets: Secrets,
  ): readonly WorkerState[] {
    const [needed, own] = [pythonOf(plan, node), this.#fleet.worker(home)];
    if (own === undefined || !this.#isWarm(own, needed)) return workers;
    const { warm = [], cold = [] } = Object.groupBy(workers, (worker) =>
      this.#isWarm(worker, needed) ? 'warm' : 'cold',
    );
    for (const worker of cold) this.#ask(worker, needed, secrets);
    return warm;
  }

  #ask(worker: WorkerState, needed: readonly FunctionDefinition[], secrets: Secrets): void {
    const { clock, transport } = this.#ports;
    const { askedUs } = this.#warmthOf(worker);
    for (const [id, atUs] of askedUs) if (clock.nowUs() - atUs >= ASK_AGAIN_US) askedUs.delete(id);
    for (const definition of needed) {
      const id = functionVersionId(definition);
      if (askedUs.has(id) || this.#isWarm(worker, [definition])) continue;
      askedUs.set(id, clock.nowUs());
      const executor = must(worker.executors[0], 'a worker has an executor');
      transport.send(executorAddress(executor.id), { type: 'executor.warm', definition, secrets });
    }
  }

  #isWarm(worker: WorkerState, needed: readonly FunctionDefinition[]): boolean {
    const warm = this.#warmth.get(worker)?.warm;
    return needed.every((one) => warm?.has(functionVersionId(one)) === true);
  }

  #warmthOf(worker: WorkerState): Warmth {
    const warmth = this.#warmth.get(worker) ?? {
      warm: new Set(),
      askedUs: new Map(),
      requesters: new Map(),
    };
    this.#warmth.set(worker, warmth);
    return warmth;
  }
}
