/**
 * One node of one attempt, between its function and its executor. The function's requests and its end
 * queue up here until a step lets them through.
 */
import type { NodeMove } from '@stormglass/contract/lab';
import {
  cloudRequests,
  type InvocationId,
  type Key,
  type NodeId,
  traitsOfRequest,
  type WorkerId,
} from '@stormglass/core';
import type {
  CallListener,
  CloudReply,
  CloudRequest,
  FunctionCall,
  FunctionHost,
  Outcome,
  Timers,
} from '@stormglass/runtime';
import type { LabTime } from './lab-time.ts';
import type { Run } from './run.ts';

type Operation = NodeMove['operation'];

export const isRead = (operation: Operation): boolean =>
  operation === 'get' || operation === 'all' || operation === 'argument';
/** Whether the step reads a range of keys, which any commit may change. */
export const isScan = (operation: Operation): boolean =>
  operation === 'list' || operation === 'query' || operation === 'count';
export const isMail = (operation: Operation): boolean =>
  cloudRequests.some((request) => request.isMail && request.step === operation);
export const isEnd = (operation: Operation): boolean =>
  operation === 'return' || operation === 'fail';

interface Pending {
  readonly operation: Operation;
  readonly keys: Key[];
  readonly actions: (() => void)[];
  /** When a sleep ends; 0 for anything else. */
  readonly dueUs: number;
  /** The line of its request in the function's source. */
  sourceLine?: number | undefined;
}

/** Sees each reply of the executor before the function does. */
type OnReply = (call: GatedCall, request: CloudRequest, reply: CloudReply) => void;

const ACCESS_US = 50;

export class GatedCall {
  readonly run: Run;
  /** The id of its segment. */
  readonly invocation: InvocationId;
  readonly attempt: number;
  readonly node: NodeId;
  readonly worker: WorkerId;
  /** The requests that were let through and have no reply yet. */
  readonly unanswered = new Set<CloudRequest>();
  /** The operation of the read that was last let through. */
  reading: 'get' | 'all' | 'argument' = 'argument';
  /** Undefined while the arguments are read. */
  started: FunctionCall | undefined;
  sleeps = 0;
  isOver = false;
  readonly #time: LabTime;
  readonly #onReply: OnReply;
  #pending: Pending[] = [];
  readonly #fetches = new Map<number, Pending>();
  #listener: CallListener | undefined;
  #sleptMs = 0;
  #timeoutMs = Infinity;
  #stopCode: () => void = () => undefined;

  constructor(run: Run, node: NodeId, worker: WorkerId, time: LabTime, onReply: OnReply) {
    this.run = run;
    this.invocation = run.segments.id;
    this.attempt = run.attempt;
    this.node = node;
    this.worker = worker;
    this.#time = time;
    this.#onReply = onReply;
  }

  /** The oldest request, or else the sleep that ends first. */
  get next(): Pending | undefined {
    return this.#pending[0];
  }

  /** The move that lets `next` through. */
  get move(): NodeMove | undefined {
    const { run, node, worker, next } = this;
    return (
      next && {
        kind: 'node',
        run: run.name,
        node,
        worker,
        operation: next.operation,
        keys: [...new Set(next.keys)],
      }
    );
  }

  /** Between steps: the function's name, if it waits for something other than `cloud`. */
  get stuckFunction(): string | undefined {
    return this.next === undefined && this.unanswered.size === 0
      ? this.started?.definition.name
      : undefined;
  }

  /** Lets a stuck function return the value that the experiment supplies for it. */
  answerIfStuck(answers: ReadonlyMap<string, unknown>): void {
    const name = this.stuckFunction;
    if (name === undefined || this.#listener === undefined || !answers.has(name)) return;
    this.#onFinished(
      { status: 'returned', value: JSON.stringify(answers.get(name)) },
      this.#listener,
    );
  }

  holdArguments(keys: readonly Key[], read: () => void): void {
    this.#add('argument', keys, read);
  }

  start(call: FunctionCall, listener: CallListener, host: FunctionHost, timers: Timers): void {
    this.started = call;
    this.#listener = listener;
    this.#timeoutMs = call.definition.timeoutMs;
    const cancelTimeout = timers.after(this.#timeoutMs, () => {
      if (this.next === undefined) this.#timeOut(call, listener);
    });
    this.#stopCode = () => {
      cancelTimeout();
      host.cancel(call.id);
    };
    this.#time.noteCode();
    host.start(call, {
      log: listener.log,
      finished: (outcome) => this.#onFinished(outcome, listener),
      request: (request, reply, line) => {
        const answer = (answered: CloudReply): void => {
          this.unanswered.delete(request);
          if (this.isOver) return;
          this.#onReply(this, request, answered);
          this.#time.noteCode();
          reply(answered);
        };
        if (request.type === 'sleep')
          this.#onSleep(request.delayMs, answer, () => this.#timeOut(call, listener));
        else this.#onRequest(request, line, () => listener.request(request, answer, line));
      },
    });
  }

  /** Lets `next` through, and waits until the cluster is at rest. */
  async advance(): Promise<void> {
    const next = this.#pending.shift();
    if (next === undefined) return;
    await this.#time.run(Math.max(ACCESS_US, next.dueUs - this.#time.clock.nowUs()), () => {
      for (const action of next.actions) if (!this.isOver) action();
    });
  }

  end(): void {
    this.isOver = true;
    this.#pending = [];
    this.unanswered.clear();
    this.#stopCode();
  }

  #onRequest(request: CloudRequest, line: number | undefined, send: () => void): void {
    // Nothing streams in the Lab.
    if (request.type === 'chunk' || request.type === 'read') {
      send();
      return;
    }
    if (request.type === 'abort') {
      this.#onAbort(request.id, send);
      return;
    }
    const operation = traitsOfRequest(request.type).step;
    const keys = 'keys' in request ? request.keys : 'key' in request ? [request.key] : [];
    const action = (): void => {
      if (operation === 'get' || operation === 'all') this.reading = operation;
      else if (isScan(operation)) this.reading = 'get';
      this.unanswered.add(request);
      send();
    };
    const last = this.#pending.findLast(({ dueUs }) => dueUs === 0);
    if (isRead(operation) && last !== undefined && isRead(last.operation)) {
      for (const key of keys) last.keys.push(key);
      last.actions.push(action);
    } else if (isRead(operation) && keys.length === 0) action();
    else {
      const pending = this.#add(operation, keys, action);
      pending.sourceLine = line;
      if (request.type === 'fetch') this.#fetches.set(request.id, pending);
    }
  }

  /** An abort is not a step of its own. If its request still waits here, it follows that through. */
  #onAbort(id: number, send: () => void): void {
    const fetch = this.#fetches.get(id);
    if (fetch !== undefined && this.#pending.includes(fetch)) fetch.actions.push(send);
    else send();
  }

  /** Only the call's own sleeps count against its timeout, not the steps of others. */
  #onSleep(delayMs: number, answer: (reply: CloudReply) => void, timeOut: () => void): void {
    const untilMs = this.#sleptMs + delayMs;
    const wake = (): void => {
      this.sleeps += 1;
      this.#sleptMs = Math.max(this.#sleptMs, untilMs);
      if (untilMs >= this.#timeoutMs) timeOut();
      else answer({ status: 'done' });
    };
    this.#add(
      'sleep',
      [],
      wake,
      this.#time.clock.nowUs() + Math.min(delayMs, this.#timeoutMs) * 1_000,
    );
  }

  #timeOut({ definition: { name, timeoutMs } }: FunctionCall, listener: CallListener): void {
    const detail = `The function ${name} ran longer than ${timeoutMs} ms.`;
    this.end();
    listener.finished({ status: 'failed', failure: { type: 'timeout', detail, function: name } });
  }

  #onFinished(outcome: Outcome, listener: CallListener): void {
    this.#add(outcome.status === 'returned' ? 'return' : 'fail', [], () => {
      this.end();
      if (outcome.status === 'returned') this.run.noteResult(this.node, outcome.value);
      listener.finished(outcome);
    });
  }

  #add(operation: Operation, keys: readonly Key[], action: () => void, dueUs = 0): Pending {
    const at = this.#pending.findLastIndex((pending) => pending.dueUs <= dueUs) + 1;
    const added = { operation, keys: [...keys], actions: [action], dueUs };
    this.#pending.splice(at, 0, added);
    return added;
  }
}
