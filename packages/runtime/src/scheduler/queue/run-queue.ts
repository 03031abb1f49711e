/**
 * The only place where invocations wait for a worker (docs/internals/adr/0030-one-run-queue.md). Each
 * function or DAG has one function queue for its direct calls and another for its accepted invocations. The
 * queues are served by start-time fair queueing: the queue that has been given the least work goes first. All
 * limited spaces together count as a single share.
 */
import { SLICE_MS } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Cancel } from '../../ports/timers.ts';
import type { Plan } from '../registry/plan.ts';
import type { Invocation } from '../state/invocation.ts';
import { Backlog } from './backlog.ts';
import { FunctionQueue, type Share } from './function-queue.ts';

/**
 * How many calls of a function queue are searched for a short call that could overtake the long calls ahead
 * of it.
 */
const LOOKAHEAD_MAX = 64;
/**
 * Losing a worker is not an overload, so more calls may wait for as long as a replacement may take to start.
 */
const REPLACING_MS = 4_000;
const WAITING_WHILE_REPLACING = 64;

export interface RunQueueOptions {
  readonly ports: Pick<Ports, 'clock' | 'timers'>;
  /** How long a call may expect to wait while an overload lasts. */
  readonly queueMs: number;
  /** Whether any worker could be sent an attempt. */
  readonly hasRoom: () => boolean;
  /** Orders the function queues of one share. The lower rank goes first. */
  readonly rankOf: (invocation: Invocation) => number;
  /** Whether an invocation might find a worker although the first call in its queue did not. */
  readonly mayOvertake: (invocation: Invocation, first: Invocation) => boolean;
  /** Tries to begin a waiting invocation. On success, the invocation is no longer in the queue. */
  readonly begin: (invocation: Invocation) => void;
}

/** A function queue in which calls wait. */
export interface WaitingQueue {
  readonly functionQueue: FunctionQueue;
  readonly backlog: Backlog;
  readonly first: Invocation;
}

export const callsIn = (waitingQueues: readonly WaitingQueue[]): number =>
  waitingQueues.reduce((sum, { backlog }) => sum + backlog.size, 0);

interface Turn {
  readonly functionQueue: FunctionQueue;
  readonly rank: number;
}

const byTurn = (a: Turn, b: Turn): number =>
  a.functionQueue.share.usedMs - b.functionQueue.share.usedMs || a.rank - b.rank;

export class RunQueue {
  readonly #options: RunQueueOptions;
  readonly #ofCalls = new WeakMap<Plan, FunctionQueue>();
  readonly #ofAccepted = new WeakMap<Plan, FunctionQueue>();
  /** The function queues in which calls wait. */
  readonly #waitingQueues = new Set<FunctionQueue>();
  readonly #spaces: Share = { usedMs: 0 };
  /**
   * The virtual time of fair queueing: the work that the most recently served share had been given before it
   * was served.
   */
  #virtualMs = 0;
  #size = 0;
  #workerLostMs = Number.NEGATIVE_INFINITY;
  /** Beginning an attempt can end another attempt, which requests another pass while a pass is running. */
  #isPassDue = false;
  #isInPass = false;
  #wake: { readonly atMs: number; readonly cancel: Cancel } | undefined;

  constructor(options: RunQueueOptions) {
    this.#options = options;
  }

  get size(): number {
    return this.#size;
  }

  get #nowMs(): number {
    return this.#options.ports.clock.nowUs() / 1_000;
  }

  close(): void {
    this.#wake?.cancel();
  }

  functionQueueOf({ plan: used, request }: Pick<Invocation, 'plan' | 'request'>): FunctionQueue {
    const plan = used.registered ?? used;
    const isAccepted = request.isAccepted === true;
    const byPlan = isAccepted ? this.#ofAccepted : this.#ofCalls;
    const known = byPlan.get(plan);
    if (known !== undefined) return known;
    // A draft gets its own queue, so that its costs are not attributed to the published code.
    const label = request.definitions === undefined ? plan.label : `draft:${plan.label}`;
    const functionQueue = this.#open(label === plan.label ? plan : { ...plan, label }, isAccepted);
    byPlan.set(plan, functionQueue);
    return functionQueue;
  }

  /**
   * Reuses a waiting queue for the same target. Every deployment replaces all plans, and that must not reset
   * the overload protection.
   */
  #open(plan: Plan, isAccepted: boolean): FunctionQueue {
    const isSame = (queue: FunctionQueue): boolean =>
      queue.isAccepted === isAccepted &&
      queue.plan.space === plan.space &&
      queue.plan.label === plan.label;
    const share = plan.limits.isLimited ? this.#spaces : { usedMs: 0 };
    return this.#waitingQueues.values().find(isSame) ?? new FunctionQueue(plan, isAccepted, share);
  }

  waitingQueues(): WaitingQueue[] {
    return [...this.#waitingQueues].flatMap((functionQueue) => {
      const { backlog } = functionQueue;
      const first = backlog?.calls().next().value;
      return backlog === undefined || first === undefined ? [] : { functionQueue, backlog, first };
    });
  }

  calls(): readonly Invocation[] {
    return this.waitingQueues().flatMap(({ backlog }) => [...backlog.calls()]);
  }

  has(invocation: Invocation): boolean {
    return this.#size > 0 && this.functionQueueOf(invocation).backlog?.has(invocation) === true;
  }

  /**
   * Runs an overdue wake-up. Call before placing a new call, which could otherwise jump the queue while the
   * timer is late.
   */
  catchUp(): void {
    if (this.#wake !== undefined && this.#wake.atMs <= this.#nowMs) this.#onWake();
  }

  noteWorkerLost(): void {
    this.#workerLostMs = this.#nowMs;
  }

  /** Counts a new call of the function queue. Returns whether it may wait. */
  offer(functionQueue: FunctionQueue, workers: number): boolean {
    const nowMs = this.#nowMs;
    if (functionQueue.offer(nowMs, workers)) return true;
    const isReplacing = nowMs - this.#workerLostMs < REPLACING_MS;
    return isReplacing && (functionQueue.backlog?.size ?? 0) < WAITING_WHILE_REPLACING;
  }

  add(invocation: Invocation): void {
    const functionQueue = this.functionQueueOf(invocation);
    if (functionQueue.backlog === undefined) {
      functionQueue.backlog = new Backlog(this.#options.queueMs, this.#nowMs);
      this.#waitingQueues.add(functionQueue);
      // A share earns no credit while it is idle, and keeps at most one time slice of old debt.
      const { share } = functionQueue;
      share.usedMs = Math.min(Math.max(share.usedMs, this.#virtualMs), this.#virtualMs + SLICE_MS);
    }
    functionQueue.backlog.add(invocation);
    this.#size += 1;
    this.#wakeFor(functionQueue, invocation.time.waitingSinceUs / 1_000);
  }

  delete(invocation: Invocation): void {
    if (this.#size === 0) return;
    const functionQueue = this.functionQueueOf(invocation);
    if (functionQueue.backlog?.delete(invocation) !== true) return;
    this.#size -= 1;
    if (functionQueue.backlog.size > 0) return;
    functionQueue.backlog = undefined;
    this.#waitingQueues.delete(functionQueue);
  }

  /** Begins waiting invocations until the workers are full. Call whenever one of them may have become due. */
  dispatch(): void {
    if (this.#size === 0) return;
    this.#isPassDue = true;
    if (this.#isInPass) return;
    this.#isInPass = true;
    try {
      while (this.#isPassDue) this.#makePass();
    } finally {
      this.#isInPass = false;
    }
  }

  #makePass(): void {
    const { hasRoom, rankOf } = this.#options;
    this.#isPassDue = false;
    if (!hasRoom()) return;
    const ranked = this.waitingQueues().map(({ functionQueue, first }) => ({
      functionQueue,
      rank: rankOf(first),
    }));
    let turns = ranked.toSorted(byTurn);
    for (let [turn] = turns; turn !== undefined && hasRoom(); [turn] = turns) {
      const { functionQueue } = turn;
      if (this.#beginOneOf(functionQueue)) {
        this.#virtualMs = Math.max(this.#virtualMs, functionQueue.share.usedMs);
        functionQueue.share.usedMs = this.#virtualMs + functionQueue.workMs;
        turns = turns.toSorted(byTurn);
      } else turns.shift();
    }
  }

  #beginOneOf(functionQueue: FunctionQueue): boolean {
    const { begin, mayOvertake } = this.#options;
    const triedMs = this.#nowMs;
    let first: Invocation | undefined;
    for (const invocation of functionQueue.backlog?.calls().take(LOOKAHEAD_MAX) ?? []) {
      if (first !== undefined && !mayOvertake(invocation, first)) continue;
      first ??= invocation;
      begin(invocation);
      if (!this.has(invocation)) return true;
    }
    this.#wakeFor(functionQueue, triedMs);
    return false;
  }

  /**
   * Schedules a pass for when the function queue's pacing next allows a worker to take a call.
   * @param triedMs a time before the placement failed, since a worker may have become due in the meantime
   */
  #wakeFor(functionQueue: FunctionQueue, triedMs: number): void {
    const atMs = Math.min(...functionQueue.paced(triedMs).values());
    if (atMs >= (this.#wake?.atMs ?? Infinity)) return;
    this.#wake?.cancel();
    const delayMs = Math.max(0, Math.ceil(atMs - this.#nowMs));
    this.#wake = { atMs, cancel: this.#options.ports.timers.after(delayMs, () => this.#onWake()) };
  }

  #onWake(): void {
    this.#wake?.cancel();
    this.#wake = undefined;
    this.dispatch();
  }
}
