/**
 * Where user code runs: one call at a time in an instance of a function, no ambient authority, bytes
 * only across the border.
 */
import type {
  EncodedValue,
  Failure,
  FunctionDefinition,
  Key,
  MergeOperand,
} from '@stormglass/core';

/** What user code asks of its surroundings through `cloud`. */
export type CloudRequest =
  /** `isWithPrevious`: nothing was awaited since the read before, as in `Promise.all`. */
  | { readonly type: 'get'; readonly keys: readonly Key[]; readonly isWithPrevious?: true }
  | { readonly type: 'siblings'; readonly key: Key; readonly isWithPrevious?: true }
  | { readonly type: 'put'; readonly key: Key; readonly value: EncodedValue }
  | { readonly type: 'delete'; readonly key: Key }
  | { readonly type: 'merge'; readonly key: Key; readonly operand: MergeOperand }
  | { readonly type: 'flush' }
  /** Answered as `done` after this time, never at once. */
  | { readonly type: 'sleep'; readonly delayMs: number }
  | { readonly type: 'send'; readonly to: string; readonly message: EncodedValue }
  | { readonly type: 'receive'; readonly timeoutMs: number | undefined };

export type CloudReply =
  /** get: one a key, `undefined` when absent; siblings: every value. */
  | { readonly status: 'values'; readonly values: readonly (EncodedValue | undefined)[] }
  | { readonly status: 'done' }
  | { readonly status: 'message'; readonly from: string; readonly message: EncodedValue }
  /** `receive` timed out. */
  | { readonly status: 'none' }
  /** Thrown inside the function as an error whose `code` is the failure's type. */
  | { readonly status: 'refused'; readonly failure: Failure };

export type Outcome =
  /** `value` is absent when the function returned nothing. */
  | { readonly status: 'returned'; readonly value: EncodedValue | undefined }
  /**
   * function-failed, timeout, memory-limit, value-too-large or syntax-error; the type of a refusal
   * that the function did not catch; `unavailable` when another call broke the isolate that this
   * one was running in: nothing is wrong with it, and it may run again.
   */
  | { readonly status: 'failed'; readonly failure: Failure }
  /** It computed for longer than its time slice at a time, and may run again without one. */
  | { readonly status: 'cut-off' };

export interface FunctionCall {
  /** Unique in the host: the invocation's address, what `cloud.id` gives. */
  readonly id: string;
  readonly definition: FunctionDefinition;
  /** In the order of `definition.parameters`; `undefined` leaves a default to the function. */
  readonly arguments: readonly (EncodedValue | undefined)[];
  /** Nobody waits for the result any longer than this, whatever the function itself may take. */
  readonly leftMs?: number | undefined;
  /** It may compute for so long at a time; default as long as its own time-out lets it. */
  readonly sliceMs?: number | undefined;
}

export interface CallListener {
  /**
   * User code asks; `reply` may be called before this returns (then nothing is awaited) or later,
   * exactly once, and not after `finished`.
   */
  readonly request: (request: CloudRequest, reply: (reply: CloudReply) => void) => void;
  readonly log: (level: 'debug' | 'info' | 'warn' | 'error', text: string) => void;
  /** Exactly once, possibly before `start` returns. Nothing of the call runs afterwards. */
  readonly finished: (outcome: Outcome) => void;
}

export interface FunctionHost {
  readonly start: (call: FunctionCall, listener: CallListener) => void;
  /** Ends a call that has not finished; its listener hears nothing more. */
  readonly cancel: (id: string) => void;
  /** Names of the functions that are compiled and warm. */
  readonly pinnedFunctions: () => readonly string[];
  readonly close: () => void;
}
