/**
 * The hang-up of a stream's caller and the cancellation of a run, as one call hears of them: `cloud.signal`,
 * and the abort that it causes.
 */
import { enterSlot, type Read, sendRequest, writeLine } from './host.ts';
import { privateTable, subscribe } from './primordials.ts';
import { refusal } from './refusal.ts';

const HUNG_UP = 'The caller has hung up.';
const TAKEN_FOR_ABORT =
  'A request was aborted because the caller hung up, so this error counts as that abort:';
/** Causes may form a cycle. */
const CAUSES_MAX = 8;

interface Caller {
  readonly slot: number;
  isAsked: boolean;
  hasHungUp: boolean;
  hasGotChunk: boolean;
  /** The abort of its signal has ended a request of the call. */
  hasCutRequest: boolean;
  controller: AbortController | undefined;
  cancelStream: (() => unknown) | undefined;
}

/** The caller of the latest call. Only a realm that serves one call at a time has callers who hang up. */
let latest: Caller | undefined;

/** The caller whose signal calls its listeners now. */
let aborting: Caller | undefined;

/** By the reason of an abort, whose hang-up has caused it. */
const callersOfReasons = privateTable<Caller>();

function callerOf(slot: number): Caller {
  if (latest?.slot === slot) return latest;
  const caller = {
    slot,
    isAsked: false,
    hasHungUp: false,
    hasGotChunk: false,
    hasCutRequest: false,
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
  aborting = caller;
  caller.controller.abort(reason);
  aborting = undefined;
}

/** Call when a signal has aborted a request. */
export function noteAbortedRequest(): void {
  if (aborting !== undefined) aborting.hasCutRequest = true;
}

/** The call has ended with its cancelled run. Its listeners can only log. */
export function abortCancelled(slot: number): void {
  if (latest?.slot !== slot) return;
  enterSlot(slot);
  latest.controller?.abort(new DOMException('The run was cancelled.', 'AbortError'));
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
      const { name, cause } = (error ?? {}) as { name?: unknown; cause?: unknown };
      // The web's name for the abort of any signal, such as one that a package has tied to this.
      const isOfOther = name === 'AbortError' && caller.controller !== undefined;
      if (isOfOther || callersOfReasons.get(error) === caller) return true;
      error = cause;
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
  if (latest?.slot !== slot || !latest.hasHungUp) return undefined;
  if (!isAbort(latest, thrown)) {
    // A package throws an error of its own for a request that the signal has ended.
    if (!latest.hasCutRequest) return undefined;
    writeLine(slot, 'warn', [TAKEN_FOR_ABORT, thrown]);
  }
  return latest.hasGotChunk ? 'commits' : refusal('cancelled', HUNG_UP);
}
