/**
 * The `FunctionHost` of `testFolder`. It runs functions in the test's own process, so it bounds neither their
 * memory nor code that never awaits.
 */
import { type FunctionDefinition, secretNamedIn } from '@stormglass/core';
import type {
  CallListener,
  CloudReply,
  CloudRequest,
  FunctionCall,
  FunctionHost,
  Outcome,
  Timers,
} from '@stormglass/runtime';
import { deliver, install, start, watchReturn } from '../bridge/entries.ts';
import { type DirectReply, dropTicket, leftWork } from '../bridge/host.ts';
import { announceCall } from '../bridge/module-forms.ts';
import { refusalType } from '../bridge/refusal.ts';
import { thrownText } from '../bridge/thrown.ts';
import { directReply, parseRequest, replyTexts } from '../calls/cloud-codec.ts';
import { runIdOf } from '../calls/form-settings.ts';
import { outcomeAfterWork } from '../calls/left-work.ts';
import { logLine, takesLogLines } from '../calls/log-line.ts';
import { settledOutcome, timeoutFailure, unfinishedFailure } from '../calls/outcomes.ts';
import { parseThrown } from '../calls/thrown-error.ts';
import { withoutSecrets } from '../../pool/readable-secrets.ts';
import type { Entry } from './folder-function.ts';
import { NodeWork } from './node-work.ts';
import { divertGlobals } from './scoped-globals.ts';
import { callScope, closeSlot, newTicket, openSlot } from './slots.ts';
import { readFetchRequest, responseOf, readResult } from './web-messages.ts';
import { Refusals } from '../calls/refusals.ts';
import { callOriginOf } from '../bridge/call-key.ts';

// A test may replace the global ones.
const { setTimeout, clearTimeout, setImmediate } = globalThis;

export interface TestTime extends Pick<Timers, 'after'> {
  readonly nowMs: () => number;
  /** Keeps the clock from moving, until the returned function is called. */
  readonly hold: () => () => void;
}

interface TestHostOptions {
  readonly time: TestTime;
  /** Runs in the scope of the call. */
  readonly entryOf: (definition: FunctionDefinition) => Promise<Entry>;
  /** Hears of each time at which a value is going to expire. */
  readonly onExpiry: (atMs: number) => void;
  readonly onBug: (error: unknown) => void;
}

class TestCall {
  readonly #options: TestHostOptions;
  readonly #call: FunctionCall;
  readonly #listener: CallListener;
  readonly #slot: number;
  /** The unanswered requests. Without one, the call is at work, and holds the clock. */
  readonly #tickets = new Set<number>();
  readonly #stopTimers: () => void;
  readonly #work: NodeWork;
  #release: (() => void) | undefined;
  /** The function's outcome, while the call waits for the rest of its work. */
  #returned: Outcome | undefined;
  #refusals: Refusals | undefined;
  #logLines = 0;
  #isOver = false;

  constructor(options: TestHostOptions, call: FunctionCall, listener: CallListener) {
    this.#options = options;
    this.#call = call;
    this.#listener = listener;
    this.#slot = openSlot({
      request: (operation, values) => this.#request(parseRequest(operation, values)),
      log: this.#log,
      settle: (tag, texts) => this.#settle(tag, texts),
    });
    this.#work = new NodeWork(this.#slot, () => this.#endIfDone());
    const timeOut = (): void => {
      const explain = this.#returned === undefined ? timeoutFailure : unfinishedFailure;
      this.#finish({ status: 'failed', failure: explain(call.definition) });
    };
    const cancel = options.time.after(this.#leftMs, timeOut);
    // A call that hangs holds the test's clock, so its time is measured on the real one too.
    const timer = setTimeout(timeOut, this.#leftMs);
    this.#stopTimers = () => {
      cancel();
      clearTimeout(timer);
    };
    this.#noteWork();
  }

  get #leftMs(): number {
    return Math.min(this.#call.definition.timeoutMs, this.#call.leftMs ?? Infinity);
  }

  begin(): void {
    const { secrets } = this.#call;
    const { nowMs } = this.#options.time;
    const work = this.#work;
    divertGlobals();
    callScope
      .run(
        {
          slot: this.#slot,
          secrets,
          nowMs,
          work,
          fetch: (...input) => work.follow(this.#fetch(...input)),
        },
        () => this.#run(),
      )
      .catch((error: unknown) => this.#settle('threw', [thrownText(error), refusalType(error)]));
  }

  end(): void {
    this.#isOver = true;
    closeSlot(this.#slot);
    for (const ticket of this.#tickets) dropTicket(ticket);
    this.#stopTimers();
    this.#work.dropTimers();
    this.#noteWork();
  }

  readonly #log = (level: string, text: string): boolean => {
    const owner = { call: this.#call, listener: this.#listener };
    this.#logLines = logLine(owner, this.#logLines, level, text);
    return takesLogLines(this.#logLines);
  };

  /** Decides in a task of its own, by which time the call's microtasks have run. */
  #endIfDone(): void {
    const returned = this.#returned;
    if (returned === undefined || this.#isOver) return;
    const release = this.#options.time.hold();
    setImmediate(() => {
      const flags = this.#isOver ? 0 : leftWork(this.#slot, 'late') | this.#work.flags;
      const outcome = outcomeAfterWork(this.#call.definition, returned, flags, this.#log);
      if (outcome !== undefined) this.#finish(outcome);
      release();
    });
  }

  async #run(): Promise<void> {
    const { id, definition, arguments: texts } = this.#call;
    const [own, cloudPosition] = await this.#options.entryOf(definition);
    if (this.#isOver) return;
    install(async (...values) => {
      const result = own(...values);
      if (!definition.isHandler) watchReturn(this.#slot, result);
      return readResult(await result);
    }, cloudPosition);
    announceCall(runIdOf(id), this.#leftMs, this.#options.time.nowMs);
    start(this.#slot, id, callOriginOf(this.#call), ...texts);
  }

  #noteWork(): void {
    if (!this.#isOver && this.#tickets.size === 0) this.#release ??= this.#options.time.hold();
    else {
      this.#release?.();
      this.#release = undefined;
    }
  }

  /** Returns the reply, or the ticket with which `later` gets it. */
  #ask(request: CloudRequest, later: (reply: CloudReply, ticket: number) => void) {
    const ticket = newTicket();
    let answer: CloudReply | undefined;
    const take = (reply: CloudReply): void => {
      if (this.#isOver) return;
      if (reply.status === 'refused') (this.#refusals ??= new Refusals()).add(reply.failure);
      answer = reply;
      if (!this.#tickets.delete(ticket)) return;
      this.#noteWork();
      later(reply, ticket);
      this.#endIfDone();
    };
    if (!this.#isOver) this.#outside(() => this.#listener.request(request, take));
    if (answer !== undefined) return answer;
    this.#tickets.add(ticket);
    this.#noteWork();
    return ticket;
  }

  #request(request: CloudRequest): DirectReply {
    const { time, onExpiry } = this.#options;
    if (request.type === 'put' && request.ttlMs !== undefined)
      onExpiry(time.nowMs() + request.ttlMs);
    const asked = this.#ask(request, (reply, ticket) => deliver(ticket, ...replyTexts(reply)));
    return typeof asked === 'number' ? asked : directReply(asked);
  }

  readonly #fetch: typeof fetch = async (target, init) => {
    // A secret may be the whole URL.
    const isSecret = typeof target === 'string' && !URL.canParse(target) && secretNamedIn(target);
    const sent = new Request(isSecret ? 'http://localhost' : target, init);
    const { signal, method } = sent;
    const request = { ...(await readFetchRequest(sent)), ...(isSecret && { url: target }) };
    signal.throwIfAborted();
    const id = newTicket();
    const abort = (): void => void this.#ask({ type: 'abort', id }, () => undefined);
    signal.addEventListener('abort', abort);
    const reply = await new Promise<CloudReply>((resolve) => {
      const asked = this.#ask({ type: 'fetch', id, request }, resolve);
      if (typeof asked !== 'number') resolve(asked);
    });
    // Reading `sent` here keeps it alive. Its signal follows the function's only that long.
    sent.signal.removeEventListener('abort', abort);
    signal.throwIfAborted();
    return responseOf(method, reply);
  };

  #settle(tag: string, texts: readonly (string | undefined)[]): void {
    const outcome = settledOutcome(this.#call.definition, this.#refusals, tag, texts);
    if (outcome.status === 'returned') {
      this.#returned = outcome;
      this.#endIfDone();
    } else if (outcome.status !== 'failed' || outcome.failure.error === undefined)
      this.#finish(outcome);
    else {
      // The frames have the paths of the real files, which a server's stack does not know.
      const error = { ...outcome.failure.error, stack: parseThrown(texts[0] ?? '').stack };
      this.#finish({ ...outcome, failure: { ...outcome.failure, error } });
    }
  }

  #finish(outcome: Outcome): void {
    if (this.#isOver) return;
    this.end();
    this.#outside(() => this.#listener.finished(withoutSecrets(outcome, this.#call.secrets)));
  }

  /** The roles, and the mocks that they call, are no part of the call. Nor may it catch their bugs. */
  #outside(action: () => void): void {
    try {
      callScope.exit(action);
    } catch (error) {
      this.#options.onBug(error);
    }
  }
}

export function createTestHost(options: TestHostOptions): FunctionHost {
  const calls = new Map<string, TestCall>();
  const cancel = (id: string): void => {
    calls.get(id)?.end();
    calls.delete(id);
  };
  return {
    start: (call, listener) => {
      const active = new TestCall(options, call, {
        request: (request, reply) => listener.request(request, reply),
        log: (level, text) => listener.log(level, text),
        finished: (outcome) => {
          calls.delete(call.id);
          listener.finished(outcome);
        },
      });
      calls.set(call.id, active);
      active.begin();
    },
    cancel,
    pinnedFunctions: () => [],
    close: () => {
      for (const id of calls.keys()) cancel(id);
    },
  };
}
