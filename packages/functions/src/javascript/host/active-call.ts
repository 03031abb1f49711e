/**
 * One call between `start` and `finished`.
 */
import type { Failure } from '@stormglass/core';
import type { CallListener, FunctionCall, CloudReply, Outcome } from '@stormglass/runtime';
import type { DirectReply } from './bridge/host.ts';
import { directReply, parseRequest } from './library-exchange.ts';
import type { FunctionInstances } from './function-instances.ts';
import type { Instance } from './instance.ts';

/** Log lines per call. Further lines are dropped after one warning. */
const LOG_LINES_MAX = 1_000;
/**
 * A function whose requests are all answered synchronously never leaves its isolate. Once an entry has
 * passed both of these limits, replies are deferred to the next turn so that other work can run.
 */
const ENTRY_MS_MAX = 10;
const ENTRY_REQUESTS_MIN = 100;

const levels = ['debug', 'info', 'warn', 'error'] as const;

export class ActiveCall {
  readonly slot: number;
  readonly call: FunctionCall;
  readonly listener: CallListener;
  /** The tickets of unanswered requests. */
  readonly tickets = new Set<number>();
  /** The instances of the call's function. */
  readonly instances: FunctionInstances;
  /** `undefined` while the call waits for an instance. */
  instance: Instance | undefined;
  deadlineMs = Number.POSITIVE_INFINITY;
  /** Set as soon as user code settles, and reported to the listener after the entry. */
  outcome: Outcome | undefined;
  /** The call timed out while it was suspended. */
  isInterrupted = false;
  /** The listener must not be called any more. */
  isOver = false;
  lastRefusal: Failure | undefined;
  #timer: NodeJS.Timeout | undefined;
  #logLines = 0;
  /** Start of the call's current entry, and the number of requests made since. */
  #enteredMs = 0;
  #requests = 0;

  constructor(
    slot: number,
    { call, listener, instances }: Pick<ActiveCall, 'call' | 'listener' | 'instances'>,
  ) {
    this.slot = slot;
    this.call = call;
    this.listener = listener;
    this.instances = instances;
  }

  /**
   * Passes a request to the listener. Returns the reply, or `ticket` if the reply is deferred. A
   * deferred reply goes to `later` unless the call has ended.
   */
  request(
    operation: unknown,
    values: readonly unknown[],
    ticket: number,
    later: (reply: CloudReply) => void,
  ): DirectReply {
    this.#requests += 1;
    let answer: CloudReply | undefined;
    let isWaiting = false;
    this.listener.request(parseRequest(operation, values), (reply) => {
      if (this.isOver) return;
      if (reply.status === 'refused') this.lastRefusal = reply.failure;
      if (isWaiting) later(reply);
      else answer = reply;
    });
    const known = answer;
    if (known !== undefined && !this.#isLong()) return directReply(known);
    isWaiting = true;
    this.tickets.add(ticket);
    if (known !== undefined) {
      setImmediate(() => {
        if (!this.isOver) later(known);
      });
    }
    return ticket;
  }

  noteEntered(nowMs: number): void {
    this.#enteredMs = nowMs;
    this.#requests = 0;
  }

  log(level: unknown, text: unknown): void {
    const known = levels.find((candidate) => candidate === level);
    if (this.isOver || known === undefined || typeof text !== 'string') return;
    this.#logLines += 1;
    if (this.#logLines <= LOG_LINES_MAX) this.listener.log(known, text);
    else if (this.#logLines === LOG_LINES_MAX + 1) {
      this.listener.log('warn', `Only the first ${LOG_LINES_MAX} log lines of a call are kept.`);
    }
  }

  /** Sets the time-out of a waiting call, replacing any earlier one. */
  wakeAfter(delayMs: number, expire: () => void): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(expire, delayMs);
  }

  #isLong(): boolean {
    return (
      this.#requests >= ENTRY_REQUESTS_MIN && performance.now() - this.#enteredMs > ENTRY_MS_MAX
    );
  }

  end(): void {
    this.isOver = true;
    clearTimeout(this.#timer);
  }
}
