/**
 * One call in the page, and the bridge's connection to it. All calls of the thread share one bridge.
 */
import { NAME_PATTERN, unsignedPlaceholderOf } from '@stormglass/core';
import type { CallListener, CloudReply, FunctionCall, Outcome } from '@stormglass/runtime';
import { type ConsoleState, newConsoleState, resumeConsole } from '../bridge/console.ts';
import { deliver, install, start } from '../bridge/entries.ts';
import {
  connectHost,
  type DirectReply,
  dropTicket,
  enterSlot,
  type HostCalls,
  leftWork,
  type Operation,
  startTime,
} from '../bridge/host.ts';
import { forgetCall } from '../bridge/left-work.ts';
import { noteCloud, notedCloud } from '../bridge/lines.ts';
import { announceCall } from '../bridge/module-forms.ts';
import { refusalType } from '../bridge/refusal.ts';
import { thrownText } from '../bridge/thrown.ts';
import { newTimersState, resumeTimers, type TimersState } from '../bridge/timers.ts';
import { directReply, parseRequest, replyTexts } from '../calls/cloud-codec.ts';
import { runIdOf } from '../calls/form-settings.ts';
import { outcomeAfterWork } from '../calls/left-work.ts';
import { logLine, takesLogLines } from '../calls/log-line.ts';
import { settledOutcome } from '../calls/outcomes.ts';
import type { LoadedFunction } from './compile-module.ts';
import { announce } from './watch-user-code.ts';
import { CALL_HAS_ENDED, Refusals } from '../calls/refusals.ts';
import { callOriginOf } from '../bridge/call-key.ts';

const bySlot = new Map<number, PageCall>();
let lastSlot = 0;
let lastTicket = 0;

const hostCalls: HostCalls = {
  request: (slot, operation, line, ...values) =>
    bySlot.has(slot)
      ? bySlot.get(slot)?.request(operation, values, line)
      : ['refused', 'cancelled', CALL_HAS_ENDED],
  log: (slot, level, text) => bySlot.get(slot)?.log(level, text) ?? false,
  placeholder: (name) =>
    NAME_PATTERN.test(name) ? unsignedPlaceholderOf(undefined, name) : undefined,
  settle: (slot, tag, ...texts) => bySlot.get(slot)?.settle(tag, texts),
};

/** Queues an entry into the call's code. */
export type Enqueue = (active: PageCall, action: () => void) => void;

export class PageCall {
  readonly call: FunctionCall;
  /** Set as soon as user code settles, and reported once the call has no work left. */
  outcome: Outcome | undefined;
  /** The call failed before its function had ended, so its `finally` blocks have not run. */
  isInterrupted = false;
  readonly #listener: CallListener;
  readonly #enqueue: Enqueue;
  readonly #onDateRead: (() => void) | undefined;
  readonly #slot: number;
  readonly #console: ConsoleState;
  readonly #timers: TimersState;
  /** The tickets of unanswered requests. */
  readonly #tickets = new Set<number>();
  #refusals: Refusals | undefined;
  #logLines = 0;
  #cloud: ReturnType<typeof notedCloud>;
  /** An exception that a role threw while handling a request. User code must not catch it. */
  #bug: { readonly error: unknown } | undefined;

  constructor(
    call: FunctionCall,
    listener: CallListener,
    nowMs: () => number,
    enqueue: Enqueue,
    onDateRead?: () => void,
  ) {
    this.#onDateRead = onDateRead;
    this.call = call;
    this.#listener = listener;
    this.#enqueue = enqueue;
    lastSlot += 1;
    this.#slot = lastSlot;
    this.#console = newConsoleState(lastSlot, nowMs);
    this.#timers = newTimersState(lastSlot, nowMs);
    bySlot.set(lastSlot, this);
    connectHost(hostCalls);
  }

  get isOver(): boolean {
    return !bySlot.has(this.#slot);
  }

  /** Loads the function and calls it. As in an isolate, a module's top level belongs to its first call. */
  begin(load: () => LoadedFunction): void {
    const { id, definition, arguments: texts } = this.call;
    enterSlot(this.#slot);
    install(...load());
    announceCall(runIdOf(id), definition.timeoutMs, this.#timers.nowMs);
    const result = start(this.#slot, id, callOriginOf(this.call), ...texts);
    this.#cloud = notedCloud();
    if (result !== undefined) this.settle('returned', result === true ? [] : [result]);
  }

  enter(action: () => void): void {
    announce({ kind: 'function', name: this.call.definition.name });
    this.#resume();
    try {
      action();
    } catch (error) {
      this.fail(error);
    }
  }

  /** Ends an entry whose microtasks have all run. */
  leave(): void {
    if (this.#bug !== undefined) throw this.#bug.error;
    if (startTime.wasRead) this.#onDateRead?.();
    startTime.wasRead = false;
    if (this.outcome === undefined || this.isOver) return;
    const flags = this.outcome.status === 'returned' ? leftWork(this.#slot, 'late') : 0;
    const outcome = outcomeAfterWork(this.call.definition, this.outcome, flags, (level, text) =>
      this.log(level, text),
    );
    if (outcome === undefined) return;
    this.end();
    this.#listener.finished(outcome);
  }

  request(operation: Operation, values: readonly unknown[], line: number): DirectReply {
    lastTicket += 1;
    const ticket = lastTicket;
    let answer: CloudReply | undefined;
    try {
      this.#listener.request(
        parseRequest(operation, values),
        (reply) => {
          if (this.isOver) return;
          if (reply.status === 'refused') (this.#refusals ??= new Refusals()).add(reply.failure);
          if (this.#tickets.has(ticket)) this.#enqueue(this, () => this.#deliver(ticket, reply));
          else answer = reply;
        },
        line === 0 ? undefined : line,
      );
    } catch (error) {
      this.#bug ??= { error };
      return ['refused', 'internal', 'Stormglass failed.'];
    }
    if (answer !== undefined) return directReply(answer);
    this.#tickets.add(ticket);
    return ticket;
  }

  log(level: string, text: string): boolean {
    this.#logLines = logLine(
      { call: this.call, listener: this.#listener },
      this.#logLines,
      level,
      text,
    );
    return takesLogLines(this.#logLines);
  }

  settle(tag: string, texts: readonly (string | undefined)[]): void {
    this.outcome = settledOutcome(this.call.definition, this.#refusals, tag, texts);
  }

  fail(thrown: unknown): void {
    if (this.outcome === undefined) this.isInterrupted = true;
    this.settle('threw', [thrownText(thrown), refusalType(thrown)]);
  }

  end(): void {
    bySlot.delete(this.#slot);
    forgetCall(this.#slot);
    for (const ticket of this.#tickets) dropTicket(ticket);
  }

  #deliver(ticket: number, reply: CloudReply): void {
    this.#tickets.delete(ticket);
    deliver(ticket, ...replyTexts(reply));
  }

  #resume(): void {
    resumeConsole(this.#console);
    resumeTimers(this.#timers);
    if (this.#cloud !== undefined) noteCloud(this.#cloud);
  }
}
