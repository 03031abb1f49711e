/**
 * A scheduler under load, in simulated time. Workers and storage are models that do one thing at a time, so
 * thousands of calls take a fraction of a second.
 */
import { must, PYTHON_LABEL, startSession } from '@stormglass/core';
import { parseAddress } from '../protocol/address.ts';
import type { MessageOf, RoleMessage } from '../protocol/role-message.ts';
import { lostReason } from '../protocol/values/restart-reason.ts';
import { startScheduler } from './scheduler-stage.ts';

export interface Behaviour {
  readonly computeMs: number;
  /** The function sleeps before it computes. */
  readonly sleepMs?: number;
  /** The time that storage needs for the commit of one call. */
  readonly commitMs?: number;
  /**
   * Makes the function a Python function. All such calls share this many cores, separate from the workers'
   * threads.
   */
  readonly pythonCores?: number;
}

export interface Answer extends MessageOf<'invoked'> {
  readonly name: string;
  readonly sentMs: number;
  readonly tookMs: number;
}

type Start = MessageOf<'executor.start'>;

/** Something that handles one task after the other. A task returns how long it takes. */
interface Thread {
  readonly tasks: (() => number)[];
  freeAtMs: number;
}

/** When a worker's watchdog reports. */
const FIRST_REPORT_MS = 30;
const REPORT_INTERVAL_MS = 250;
const WORKER_START_MS = 50;

export class LoadStage {
  readonly answers: Answer[] = [];
  /** The longest that a commit has waited for storage. */
  storageWaitMs = 0;
  nowMs = 0;
  workers: number;
  readonly scene: ReturnType<typeof startScheduler>;
  readonly #behaviours: ReadonlyMap<string, Behaviour>;
  readonly #threads = new Map<string, Thread>();
  readonly #calls = new Map<string, { readonly name: string; readonly sentMs: number }>();
  readonly #cancelled = new Set<string>();
  /** The work that each computing Python call has left. */
  readonly #pythonLeftMs = new Map<Start, number>();

  constructor(
    functions: Readonly<Record<string, Behaviour>>,
    { workers = 2, workersMax = 3, queueMs = 1_000, cores = 2 } = {},
  ) {
    this.#behaviours = new Map(Object.entries(functions));
    this.workers = workers;
    this.scene = startScheduler(workers, workersMax, { queueMs, cores, labels: [PYTHON_LABEL] });
    for (const name of this.#behaviours.keys()) this.deploy(name);
  }

  deploy(name: string): void {
    const registry = this.scene.scheduler.registryOf('main');
    const language =
      this.#behaviours.get(name)?.pythonCores === undefined ? 'javascript' : 'python';
    const code = { language, source: '', javascript: '' } as const;
    const version = registry.nextFunctionVersion(name);
    registry.putFunction({
      name,
      version,
      parameters: [],
      ...code,
      timeoutMs: 10_000,
      memoryMb: 32,
    });
  }

  /** Returns the invocation's id. */
  call(name: string, more: Partial<MessageOf<'scheduler.invoke'>> = {}): string {
    const invocation = `i${this.#calls.size}`;
    this.#calls.set(invocation, { name, sentMs: this.nowMs });
    const envelope = { type: 'scheduler.invoke', request: 1, from: 'client' } as const;
    const commits = this.#behaviourOf(invocation).commitMs !== undefined;
    this.#tell({
      ...envelope,
      invocation,
      target: { function: name },
      arguments: new Map(),
      identity: commits ? { key: invocation, digests: new Map() } : undefined,
      trace: false,
      ...more,
    });
    return invocation;
  }

  /** Advances time, and calls each function at the given rate per second, regardless of the answers. */
  run(ms: number, perSecond: Readonly<Record<string, number>> = {}): void {
    for (let at = 0; at < ms; at += 1) {
      for (const [name, rate] of Object.entries(perSecond)) {
        const due = Math.ceil(((at + 1) * rate) / 1_000) - Math.ceil((at * rate) / 1_000);
        for (let count = 0; count < due; count += 1) this.call(name);
      }
      this.#tick();
    }
  }

  /** Returns how long it has taken until every call was answered. */
  drain(): number {
    const sinceMs = this.nowMs;
    while (this.answers.length < this.#calls.size) this.#tick();
    return this.nowMs - sinceMs;
  }

  #tick(): void {
    const { stage, added, join } = this.scene;
    for (const { to, message } of stage.sent)
      if (message.type === 'executor.probe') {
        const { invocation, attempt } = message;
        const progress = { executor: parseAddress(to).id, isBusy: true, finished: 0 };
        this.#tell({ type: 'scheduler.progress', invocation, attempt, ...progress });
      }
    for (const { to, message } of stage.sent.splice(0)) this.#deliver(to, message);
    for (const over of added.splice(0)) {
      this.#after(WORKER_START_MS, () => {
        this.workers += 1;
        join(`w${this.workers}`);
        over();
      });
    }
    for (const thread of this.#threads.values()) {
      thread.freeAtMs = Math.max(thread.freeAtMs, this.nowMs);
      while (thread.freeAtMs < this.nowMs + 1 && thread.tasks.length > 0)
        thread.freeAtMs += thread.tasks.shift()?.() ?? 0;
    }
    this.#computePython();
    this.nowMs += 1;
    stage.advance(1);
  }

  #computePython(): void {
    const { size } = this.#pythonLeftMs;
    for (const [start, beforeMs] of this.#pythonLeftMs) {
      const { invocation, attempt } = start.session;
      const { computeMs, sleepMs = 0, pythonCores = 1 } = this.#behaviourOf(invocation);
      const leftMs = beforeMs - Math.min(1, pythonCores / size);
      this.#pythonLeftMs.set(start, leftMs);
      if (leftMs > 0) continue;
      this.#pythonLeftMs.delete(start);
      const { name } = must(this.#calls.get(invocation), 'it was called');
      const us = computeMs * 1_000;
      const session = startSession({ invocation, attempt, level: 'lww' });
      const time = [us, 0, 0, sleepMs * 1_000, us, name, us] as const;
      this.#tell({ type: 'scheduler.sink', invocation, attempt, node: name, session, time });
    }
  }

  #deliver(to: string, message: RoleMessage): void {
    if (message.type === 'invoked') {
      const call = must(this.#calls.get(message.invocation), 'it was called');
      this.answers.push({ ...message, ...call, tookMs: this.nowMs - call.sentMs });
    } else if (message.type === 'executor.start') this.#start(message);
    else if (message.type === 'executor.cancel')
      this.#cancelled.add(`${message.invocation} ${message.attempt}`);
    else if (message.type === 'storage.commit') {
      const { commitMs = 0 } = this.#behaviourOf(message.invocation);
      const sinceMs = this.nowMs;
      this.#queue(to, () => {
        this.storageWaitMs = Math.max(this.storageWaitMs, this.nowMs - sinceMs);
        const { request } = message;
        this.#after(commitMs, () => this.#tell({ type: 'storage.write-result', request }));
        return commitMs;
      });
    }
  }

  #start(start: Start): void {
    const { invocation, attempt } = start.session;
    const { worker, executor } = must([...start.schedule.values()][0], 'a function is one node');
    const { sleepMs, computeMs, pythonCores } = this.#behaviourOf(invocation);
    if (pythonCores !== undefined) {
      const started = { type: 'scheduler.started', invocation, attempt, executor } as const;
      if (start.reportsStart === true) this.#tell(started);
      if (start.reportsWait === true && sleepMs !== undefined)
        this.#tell({ ...started, isWaiting: true });
      this.#after(sleepMs ?? 0, () => this.#pythonLeftMs.set(start, computeMs));
      return;
    }
    const resume = (): number =>
      this.#cancelled.has(`${invocation} ${attempt}`) ? 0 : this.#compute(start, worker);
    this.#queue(worker, () => {
      if (sleepMs !== undefined) this.#after(sleepMs, () => this.#queue(worker, resume));
      // A worker reads a cancellation only after the start, so it computes even for an attempt that has
      // moved.
      const forMs = sleepMs === undefined ? this.#compute(start, worker) : 0;
      if (start.reportsStart === true)
        this.#after(forMs, () =>
          this.#tell({ type: 'scheduler.started', invocation, attempt, executor }),
        );
      return forMs;
    });
  }

  #compute(
    { session: { invocation, attempt }, sliceMs = Infinity }: Start,
    worker: string,
  ): number {
    const { name } = must(this.#calls.get(invocation), 'it was called');
    const { computeMs, sleepMs = 0 } = this.#behaviourOf(invocation);
    const forMs = Math.min(computeMs, sliceMs);
    const call = { invocation, attempt, node: name };
    for (let atMs = FIRST_REPORT_MS; atMs < forMs; atMs += REPORT_INTERVAL_MS) {
      const computing = { ...call, function: name, forMs: atMs };
      this.#after(atMs, () => this.#tell({ type: 'scheduler.busy', worker, computing }));
    }
    this.#after(forMs, () => {
      if (forMs > FIRST_REPORT_MS) this.#tell({ type: 'scheduler.busy', worker });
      const us = computeMs * 1_000;
      const session = startSession({ invocation, attempt, level: 'lww' });
      this.#tell(
        forMs < computeMs
          ? {
              type: 'scheduler.restart',
              ...call,
              reason: lostReason('long'),
              participants: [],
              isCutOff: true,
            }
          : {
              type: 'scheduler.sink',
              ...call,
              session,
              time: [us, 0, 0, sleepMs * 1_000, us, name, us],
            },
      );
    });
    return forMs;
  }

  #queue(name: string, task: () => number): void {
    const thread = this.#threads.get(name) ?? { tasks: [], freeAtMs: 0 };
    this.#threads.set(name, thread);
    thread.tasks.push(task);
  }

  #behaviourOf(invocation: string): Behaviour {
    return must(this.#behaviours.get(this.#calls.get(invocation)?.name ?? ''), 'a known function');
  }

  #after(ms: number, then: () => void): void {
    this.scene.stage.ports.timers.after(ms, then);
  }

  #tell(message: RoleMessage): void {
    this.scene.scheduler.receive(message);
  }
}
