/**
 * The hang-up of a stream's caller, as one call hears of it: `cloud.signal`, and the abort that it causes.
 */
import { type Read, sendRequest } from './host.ts';
import { privateTable, subscribe } from './primordials.ts';
import { refusal } from './refusal.ts';

const HUNG_UP = 'The caller has hung up.';
/** Causes may form a cycle. */
const CAUSES_MAX = 8;

interface Caller {
  readonly slot: number;
  isAsked: boolean;
  hasHungUp: boolean;
  hasGotChunk: boolean;
  controller: AbortController | undefined;
  cancelStream: (() => unknown) | undefined;
}

/** The caller of the latest call. Only a realm that serves one call at a time has callers who hang up. */
let latest: Caller | undefined;

/** By the reason of an abort, whose hang-up has caused it. */
const callersOfReasons = privateTable<Caller>();

function callerOf(slot: number): Caller {
  if (latest?.slot === slot) return latest;
  const caller = {
    slot,
    isAsked: false,
    hasHungUp: false,
    hasGotChunk: false,
    controller: undefined,
    cancelStream: undefined,
  };
  // A `cloud` may outlive its call, in a module variable.
  if (latest === undefined || slot > latest.slot) latest = caller;
  return caller;
}

function tell(caller: Caller): void {
  // The stream comes first, or the abort of its source would break it.
  caller.cancelStream?.();
  if (caller.controller === undefined || caller.controller.signal.aborted) return;
  const reason = new DOMException(HUNG_UP, 'AbortError');
  callersOfReasons.set(reason, caller);
  caller.controller.abort(reason);
}

function listen(caller: Caller): void {
  if (caller.hasHungUp) tell(caller);
  if (caller.isAsked) return;
  caller.isAsked = true;
  const onReply: Read<void> = (_tag, texts) => {
    caller.hasHungUp = texts[0] === 'true';
    if (caller.hasHungUp) tell(caller);
  };
  const asked = sendRequest(caller.slot, 'chunk', ['hang-up'], onReply, 0, false);
  void subscribe(
    asked,
    () => undefined,
    () => undefined,
  );
}

/** `undefined` in a function that does not name it, and only copies all members of `cloud`. */
export function signalOfCall(slot: number): AbortSignal | undefined {
  if (typeof AbortController !== 'function') return undefined;
  const caller = callerOf(slot);
  caller.controller ??= new AbortController();
  listen(caller);
  return caller.controller.signal;
}

export function cancelAtHangUp(slot: number, cancelStream: () => unknown): void {
  const caller = callerOf(slot);
  caller.cancelStream = cancelStream;
  listen(caller);
}

export function noteChunk(slot: number): void {
  callerOf(slot).hasGotChunk = true;
}

function isAbort(caller: Caller, thrown: unknown): boolean {
  let error = thrown;
  try {
    for (let depth = 0; depth < CAUSES_MAX; depth += 1) {
      if (callersOfReasons.get(error) === caller) return true;
      error = (error as { cause?: unknown } | null | undefined)?.cause;
    }
  } catch {
    // A getter of the function's has thrown.
  }
  return false;
}

/**
 * How a call ends that has thrown this: `commits` for an abort after the first chunk, the error that
 * cancels its run for an abort before, and `undefined` for anything else.
 */
export function endOfAbort(slot: number, thrown: unknown): 'commits' | Error | undefined {
  if (latest?.slot !== slot || !latest.hasHungUp || !isAbort(latest, thrown)) return undefined;
  return latest.hasGotChunk ? 'commits' : refusal('cancelled', HUNG_UP);
}
