/**
 * The FunctionHost port for scripted functions: fully synchronous, each call with a virtual
 * duration of its own.
 */
import {
  assert,
  type EncodedValue,
  type Failure,
  type FunctionDefinition,
  type FunctionName,
  must,
  parseCallAddress,
  segmentOfId,
} from '@stormglass/core';
import {
  type CallListener,
  type Cancel,
  type FunctionCall,
  type FunctionHost,
  type CloudReply,
  type CloudRequest,
  type Outcome,
  type Random,
  runningTimers,
  type Timers,
} from '@stormglass/runtime';
import { hashOfPlainData } from '../history/plain-data-hash.ts';
import { drawInteger, type Range } from './draws.ts';
import type { EventQueue } from './event-queue.ts';
import { RefusedRequest, type Script, type ScriptRun } from './script.ts';
import { simTimers } from './sim-clock.ts';
import type { SimLifetime } from './sim-lifetime.ts';

/** Observes all arguments and replies that user code receives. */
export interface FunctionObserver {
  readonly called: (call: FunctionCall) => void;
  readonly ended?: ((call: string, outcome: Outcome) => void) | undefined;
  readonly replied: (call: string, request: CloudRequest, reply: CloudReply) => void;
}

export interface SimFunctionHostOptions {
  readonly queue: EventQueue;
  readonly random: Random;
  readonly lifetime: SimLifetime;
  readonly scripts: ReadonlyMap<FunctionName, Script>;
  /** The delay before a call's first step. */
  readonly startUs: Range;
  readonly observe: FunctionObserver | undefined;
}

interface Call {
  readonly id: string;
  readonly firstRun: string | undefined;
  readonly keyPath: string | undefined;
  readonly definition: FunctionDefinition;
  readonly run: ScriptRun;
  readonly listener: CallListener;
  readonly timeoutMs: number;
  cancelTimeout: Cancel;
  /** The readings of an earlier attempt that the call has yet to get. */
  repeatedMs?: number[];
}

/** A generator is resumed with a reply or by throwing into it. */
type Resumption = { readonly reply: CloudReply } | { readonly thrown: unknown };

const KEY_HASH_LENGTH = 24;
const DONE: CloudReply = { status: 'done' };

function keyOf({ id, firstRun, keyPath }: Call): string {
  const { invocation, node } = must(parseCallAddress(id), 'A call has an address');
  // It has the form of a real key, by which the platform finds it in a request.
  const hash = hashOfPlainData(keyPath ?? node).padEnd(KEY_HASH_LENGTH, '0');
  return `${firstRun ?? segmentOfId(invocation).run}-${hash}`;
}

export class SimFunctionHost implements FunctionHost {
  readonly #options: SimFunctionHostOptions;
  readonly #timers: Timers;
  readonly #calls = new Map<string, Call>();
  readonly #pinned = new Set<FunctionName>();

  constructor(options: SimFunctionHostOptions) {
    const { queue, lifetime } = options;
    const clock = { nowUs: () => queue.nowUs };
    const { processPauseUs } = lifetime;
    this.#options = options;
    this.#timers = runningTimers({ clock, timers: simTimers(queue, lifetime), processPauseUs });
  }

  start(call: FunctionCall, listener: CallListener): void {
    const { random, startUs, scripts } = this.#options;
    const { name, timeoutMs } = call.definition;
    const script = must(scripts.get(name), `The scenario has no script for the function ${name}`);
    this.#options.observe?.called(call);
    const run: Call = {
      id: call.id,
      firstRun: call.firstRun,
      keyPath: call.keyPath,
      definition: call.definition,
      run: script(...call.arguments.map(decodeArgument)),
      listener,
      timeoutMs,
      cancelTimeout: () => undefined,
    };
    this.#calls.set(call.id, run);
    this.#pinned.add(name);
    run.cancelTimeout = this.#later(timeoutMs * 1000, run, () =>
      this.#fail(run, 'timeout', `The function ${name} ran longer than ${timeoutMs} ms.`),
    );
    const delayUs = drawInteger(random, startUs);
    if (delayUs === 0) this.#advance(run, { reply: DONE });
    else this.#later(delayUs, run, () => this.#advance(run, { reply: DONE }));
  }

  cancel(id: string): void {
    const call = this.#calls.get(id);
    if (call !== undefined) this.#end(call);
  }

  pinnedFunctions(): readonly string[] {
    return [...this.#pinned];
  }

  close(): void {
    for (const call of this.#calls.values()) this.#end(call);
  }

  /**
   * Runs a call until it waits or ends. A loop: replies that come synchronously do not deepen the stack.
   */
  #advance(call: Call, first: Resumption): void {
    let resumption: Resumption | undefined = first;
    while (resumption !== undefined && this.#isRunning(call)) {
      const step = this.#resume(call, resumption);
      if (step === undefined) return;
      if (step.done === true) {
        this.#return(call, step.value);
        return;
      }
      if (step.value.type === 'work') {
        this.#later(step.value.durationMs * 1000, call, () => this.#advance(call, { reply: DONE }));
        return;
      }
      if (step.value.type === 'pause') {
        step.value.until(() => this.#later(0, call, () => this.#advance(call, { reply: DONE })));
        return;
      }
      if (step.value.type === 'world') {
        step.value.act(this.#options.queue);
        resumption = { reply: DONE };
      } else if (step.value.type === 'all') resumption = this.#request(call, step.value.requests);
      else if (step.value.type === 'id') resumption = replyWith(call.id);
      else if (step.value.type === 'key') resumption = replyWith(keyOf(call));
      else if (step.value.type === 'now') resumption = replyWith(this.#options.queue.nowUs);
      else if (step.value.type === 'date') resumption = replyWith(this.#dateMs(call));
      else resumption = this.#request(call, [step.value]);
    }
  }

  #dateMs(call: Call): number {
    const { repeatable } = call.listener;
    call.repeatedMs ??= (repeatable?.earlierClock()?.readings ?? []).flatMap(([ms, count]) =>
      Array.from({ length: count }, () => ms),
    );
    const ms = call.repeatedMs.shift() ?? Math.floor(this.#options.queue.nowUs / 1_000);
    repeatable?.noteClock([[ms, 1]]);
    return ms;
  }

  /** Returns a synchronous reply. A later reply resumes the call by itself. */
  #request(call: Call, requests: readonly CloudRequest[]): Resumption | undefined {
    const { name, cloudPosition } = call.definition;
    let atOnce: Resumption | undefined;
    let isInside = true;
    let open = requests.length;
    for (const request of requests) {
      // `fetch` is a global.
      assert(
        cloudPosition !== undefined || request.type === 'fetch',
        `The function ${name} was declared without cloud`,
      );
      call.listener.request(request, (reply) => {
        this.#options.observe?.replied(call.id, request, reply);
        if (open === 0) return;
        open = reply.status === 'threw' || reply.status === 'refused' ? 0 : open - 1;
        if (open > 0) return;
        const resumption = resumptionOf(reply);
        if (isInside) atOnce = resumption;
        else if (this.#options.lifetime.isAlive) this.#advance(call, resumption);
      });
    }
    isInside = false;
    return atOnce;
  }

  #resume(call: Call, resumption: Resumption): ReturnType<ScriptRun['next']> | undefined {
    try {
      return 'reply' in resumption
        ? call.run.next(resumption.reply)
        : call.run.throw(resumption.thrown);
    } catch (thrown) {
      if (thrown instanceof RefusedRequest) {
        const { type, detail } = thrown.failure;
        this.#fail(call, type, detail);
        return undefined;
      }
      const error = thrown instanceof Error ? thrown : new Error(String(thrown));
      this.#fail(
        call,
        'function-failed',
        `The function ${call.definition.name} threw: ${error.message}`,
        {
          name: error.name,
          message: error.message,
          stack: `${error.name}: ${error.message}`,
        },
      );
      return undefined;
    }
  }

  #return(call: Call, value: unknown): void {
    const encoded: EncodedValue | undefined =
      value === undefined ? undefined : JSON.stringify(value);
    this.#finish(call, { status: 'returned', value: encoded });
  }

  #fail(call: Call, type: Failure['type'], detail: string, error?: Failure['error']): void {
    const failure: Failure = { type, detail, function: call.definition.name, error };
    this.#finish(call, { status: 'failed', failure });
  }

  #finish(call: Call, outcome: Outcome): void {
    this.#end(call);
    this.#options.observe?.ended?.(call.id, outcome);
    call.listener.finished(outcome);
  }

  #end(call: Call): void {
    this.#calls.delete(call.id);
    call.cancelTimeout();
  }

  #isRunning(call: Call): boolean {
    return this.#calls.get(call.id) === call;
  }

  #later(delayUs: number, call: Call, then: () => void): Cancel {
    return this.#timers.after(delayUs / 1000, () => {
      if (this.#isRunning(call)) then();
    });
  }
}

const replyWith = (value: unknown): Resumption => ({
  reply: { status: 'values', values: [JSON.stringify(value)] },
});

const decodeArgument = (value: EncodedValue | undefined): unknown =>
  value === undefined ? undefined : JSON.parse(value);

const resumptionOf = (reply: CloudReply): Resumption =>
  reply.status === 'refused' ? { thrown: new RefusedRequest(reply.failure) } : { reply };
