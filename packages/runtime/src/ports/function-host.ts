/**
 * Runs user code. An instance of a function serves one call at a time and has no ambient authority; only
 * encoded values cross the boundary.
 */
import type {
  CloudRequestType,
  EncodedValue,
  Failure,
  FunctionDefinition,
  Key,
  MergeOperand,
  ThrownError,
  RunAddress,
} from '@stormglass/core';
import type {
  FetchOutcome,
  FetchRequest,
  HmacOutcome,
  HmacRequest,
  ReadableSecrets,
} from '../protocol/values/outbound.ts';
import type { DecodedValues } from './value-decoder.ts';
import type { ClockReadings } from '../protocol/values/clock-readings.ts';

/** Builds a union with one request type per method from the methods' argument types. */
type RequestsWith<Arguments extends Record<CloudRequestType, unknown>> = {
  [Type in CloudRequestType]: { readonly type: Type } & Arguments[Type];
}[CloudRequestType];

/** A request that user code makes through `cloud` or `fetch`. */
export type CloudRequest =
  | MethodRequest
  /** Aborts the `fetch` with this id, which is then answered as `done`. */
  | { readonly type: 'abort'; readonly id: number }
  /**
   * Continues reading the body of a `fetch` whose outcome `isStreamed`. Answered as `fetched`, with either
   * the next part or, if no part has been read, the whole response. The last part is empty and not
   * `isStreamed`.
   */
  | { readonly type: 'read'; readonly id: number; readonly what: 'part' | 'whole' }
  /** Answered as `values` with `true` or `false`. A host may be 64 KB ahead of the replies. */
  | { readonly type: 'chunk'; readonly chunk: Chunk };

/** A step of a streamed response (docs/guides/streams.md). */
export type Chunk =
  /**
   * The first chunk. `response` is `{statusCode, headers}`, and is absent for a generator. If the reply is
   * `false`, the call does not stream: it returns the list of the generator's values, or the whole response.
   * If the reply is `null`, nothing will consume the generator's values, and the call returns without
   * starting the generator. `isLazy` means that the body of the response is also a generator.
   */
  | { readonly kind: 'open'; readonly response?: EncodedValue | undefined; readonly isLazy?: true }
  /**
   * A generator's value, or a part of a response's body. A reply of `false` means that the caller has hung
   * up: the call then ends the generator or cancels the stream, and returns. Once a call has streamed, its
   * result is ignored. A second value `ahead` in the reply means that the part is still under way, so that
   * the host may collect the next ones, and pass them as `more`.
   */
  | {
      readonly kind: 'event';
      /** One line of JSON for each value. */
      readonly value: EncodedValue;
      readonly more?: readonly EncodedValue[];
    }
  | { readonly kind: 'bytes'; readonly base64: string; readonly more?: readonly string[] }
  /**
   * Answered like those two, once all of them have been sent. Their own replies may come before that, so a
   * call sends this before it ends.
   */
  | { readonly kind: 'drain' }
  /**
   * Answered with `true` once the caller has hung up, or immediately with `false` if the call cannot stream.
   * A call sends this once, at any time, and it may be pending alongside other chunks.
   */
  | { readonly kind: 'hang-up' }
  /**
   * Commits the writes so far and sends the whole response while the call continues. Answered with `false` if
   * that is not possible.
   */
  | { readonly kind: 'response'; readonly response: EncodedValue };

type MethodRequest = RequestsWith<{
  /**
   * `isWithPrevious` means that nothing was awaited since the previous read, as in `Promise.all`.
   * `isValidated`, here and in a put, means that the request is the read or the write of `cloud.update` or
   * `cloud.putIfAbsent`.
   */
  get: {
    readonly keys: readonly Key[];
    readonly isWithPrevious?: true;
    readonly isValidated?: true;
    /** The function promises not to write the keys, so their locks can be shared. */
    readonly isShared?: true;
    /** Set for `cloud.expiresAt`, which is answered with the expiry time instead of the value. */
    readonly isOfExpiry?: true;
  };
  siblings: { readonly key: Key; readonly isWithPrevious?: true };
  /** Answered as `values`: the JSON text of each key. */
  list: {
    readonly prefix: string;
    readonly after?: Key | undefined;
    readonly limit: number;
  };
  /**
   * `query` and `count` carry the function's options as unchecked JSON. They are answered with one value, or
   * as `misused`.
   */
  query: { readonly options: EncodedValue };
  count: { readonly options: EncodedValue };
  put: {
    readonly key: Key;
    readonly value: EncodedValue;
    readonly ttlMs?: number;
    /**
     * Only in an update. If `true`, the expiry of the value that the update read takes precedence over
     * `ttlMs`.
     */
    readonly keepTtl?: boolean;
    readonly isValidated?: true;
  };
  delete: { readonly key: Key };
  merge: { readonly key: Key; readonly operand: MergeOperand };
  flush: unknown;
  /** `isForResponse` marks the commit that the platform makes before an early response. */
  commit: { readonly isForResponse?: true };
  /** Answered as `values` with the result, as `threw`, or as `refused` with a failure of the platform. */
  invoke: { readonly name: string; readonly values: ReadonlyMap<string, EncodedValue> };
  /** Answered as `values` with the id of the new run. `at` has not been validated yet. */
  start: {
    readonly name: string;
    readonly values: ReadonlyMap<string, EncodedValue>;
    readonly at?: string;
  };
  /** `resume` and `cancel` are answered as `done`. They take effect after the commit. */
  resume: {
    readonly run: string | RunAddress;
    readonly node: string;
    readonly value: EncodedValue;
  };
  cancel: { readonly run: string | RunAddress; readonly takesFailed?: true };
  /** Answered as `done`. */
  watch: { readonly keys: readonly Key[] };
  /** Answered as `done` after this time, never immediately. */
  sleep: { readonly delayMs: number };
  send: { readonly to: string; readonly message: EncodedValue };
  hmac: HmacRequest;
  /** Answered with one value, the link. */
  resumeUrl: { readonly node: string };
  /** `id` is unique among the call's fetches. `streams` means that the host can `read` a body in parts. */
  fetch: {
    readonly id: number;
    readonly request: FetchRequest;
    /** The call has read `cloud.invocation.key`. */
    readonly hasReadKey?: boolean | undefined;
    readonly streams?: true;
  };
  recv: { readonly timeoutMs: number | undefined };
}>;

export type CloudReply =
  /** For `get`, one value per key, `undefined` if absent. For `siblings`, every concurrent value. */
  | {
      readonly status: 'values';
      readonly values: readonly (EncodedValue | undefined)[];
      readonly decoded?: DecodedValues | undefined;
    }
  | { readonly status: 'done' }
  | { readonly status: 'message'; readonly from: string; readonly message: EncodedValue }
  | { readonly status: 'signed'; readonly outcome: HmacOutcome }
  | { readonly status: 'fetched'; readonly outcome: FetchOutcome }
  /** The error that an invoked function has thrown. */
  | { readonly status: 'threw'; readonly error: ThrownError }
  /** The arguments are wrong. Thrown inside the function as a `TypeError`. */
  | { readonly status: 'misused'; readonly detail: string }
  /** `recv` timed out. */
  | { readonly status: 'none' }
  /** Thrown inside the function as an error whose `code` is the failure's type. */
  | { readonly status: 'refused'; readonly failure: Failure };

export type Outcome =
  /** `value` is absent when the function returned nothing. */
  | { readonly status: 'returned'; readonly value: EncodedValue | undefined }
  /**
   * The failure's type is `function-failed`, `timeout`, `memory-limit`, `value-too-large`, `syntax-error`, or
   * the type of an uncaught refusal. It is `unavailable` if another call broke the shared isolate, in which
   * case this call may run again. `processPauseUs` is how much too early a timeout fired because the process
   * was paused while the call was computing.
   */
  | { readonly status: 'failed'; readonly failure: Failure; readonly processPauseUs?: number }
  /**
   * The call exceeded its time slice, and may run again without one. `isStarved` means that it got hardly any
   * CPU time during the slice, so it may actually be a short call.
   */
  | { readonly status: 'cut-off'; readonly isStarved?: true | undefined };

/** CPU time that several time-sliced calls share. The host subtracts from it. */
export interface CpuBudget {
  leftMs: number;
}

export interface FunctionCall {
  /** The call's address, as `cloud.id` returns it; unique in the host. */
  readonly id: string;
  /** In a replay: the address of the recorded call, which the function sees in place of `id`. */
  readonly shownId?: string | undefined;
  /** For `cloud.invocation.key`: the first run of the family, if the call's run is a retry. */
  readonly firstRun?: string | undefined;
  /**
   * The value of `cloud.invocation.startedAt`. If absent, the time at which the function first reads that
   * property is used.
   */
  readonly nominalStartMs?: number | undefined;
  /** The path from which `cloud.invocation.key` is derived, if it is not the call's own path. */
  readonly keyPath?: string | undefined;
  readonly definition: FunctionDefinition;
  /** In the order of `definition.parameters`; `undefined` leaves a default to the function. */
  readonly arguments: readonly (EncodedValue | undefined)[];
  readonly decodedArguments?: DecodedValues | undefined;
  /** True if an HTTP endpoint started the run, so a string argument may represent a number or a boolean. */
  readonly isOfEndpoint?: boolean | undefined;
  /** The id of the call's run, if that is a dry run. It shares no instance with any other run. */
  readonly dryRun?: string | undefined;
  /** The secret values that the function receives instead of their placeholders. */
  readonly secrets?: ReadableSecrets | undefined;
  /** Time until the invocation's deadline; caps the function's own timeout. */
  readonly leftMs?: number | undefined;
  /**
   * The number of calls that are waiting for this call in `cloud.invoke`. They keep their instances
   * meanwhile, so this call must not wait for those instances.
   */
  readonly callers?: number | undefined;
  /** Longest uninterrupted computation before the call is cut off. By default only the timeout applies. */
  readonly sliceMs?: number | undefined;
  /**
   * Called if the call waits without making a request: in Python's `time.sleep`, or even though it was given
   * a `next`.
   */
  readonly onWait?: (() => void) | undefined;
  /** Once this is used up, the call is cut off instead of being started or resumed. */
  readonly cpuBudget?: CpuBudget | undefined;
  /**
   * A host that runs real code adds the time for which the call occupies the thread to `computedMs`, and
   * reports when the call is waiting for an instance.
   */
  readonly meter?:
    | { computedMs: number; setWaitsForInstance: (waits: boolean) => void }
    | undefined;
  /**
   * Only for a function that `returnsAtOnce`. If the call returned without making a request, the host may
   * call this before `finished`. If it returns a next call, the current call is over, and the next call
   * begins in the same entry into the isolate, with the same listener, meter and time limit. This callback
   * must not send messages.
   */
  readonly next?: ((value: EncodedValue | undefined) => NextCall | undefined) | undefined;
}

export type NextCall = Pick<FunctionCall, 'id' | 'arguments' | 'leftMs'>;

/**
 * Lets a restart give a call the same times and random numbers (docs/internals/runs.md#time-and-randomness).
 */
export interface Repeatable {
  /** The secret from which the call's UUIDs and random numbers are derived. `undefined` without a seed. */
  readonly randomKey: () => string | undefined;
  /** The tag that the run's UUIDs have in common (protocol/values/drawn-uuids.ts). */
  readonly uuidTag: () => string;
  /** Reports that the function may have drawn such a value. */
  readonly noteDrawn: () => void;
  /** The readings that the call gets first. After them the clock is the real one, unless `staysBehind`. */
  readonly earlierClock: () => EarlierClock | undefined;
  /** Reports further readings. The host does that before each request of the call, and before its end. */
  readonly noteClock: (readings: ClockReadings) => void;
}

export interface EarlierClock {
  readonly readings: ClockReadings;
  /** Further readings repeat the last one. It advances after every 1,000, so that loops end. */
  readonly staysBehind?: true | undefined;
}

export interface CallListener {
  readonly repeatable?: Repeatable | undefined;
  /**
   * Handles a `cloud` request. `reply` is called once, synchronously or later, and never after `finished`.
   * `line` is the request's line in the function's source, and is 0 or absent if unknown.
   */
  readonly request: (
    request: CloudRequest,
    reply: (reply: CloudReply) => void,
    line?: number,
  ) => void;
  readonly log: (level: 'debug' | 'info' | 'warn' | 'error', text: string) => void;
  /** Called exactly once, possibly before `start` returns. No code of the call runs afterwards. */
  readonly finished: (outcome: Outcome) => void;
}

export interface WarmRequest extends Pick<FunctionCall, 'definition' | 'secrets'> {
  /**
   * How many instances to load. They stay loaded while there is enough memory. By default, one instance is
   * loaded.
   */
  readonly keeps?: number | undefined;
}

export interface WarmOutcome {
  /** `false` if the function had its instances already. */
  readonly hasLoaded: boolean;
  readonly failure?: Failure | undefined;
}

/** The port that runs functions. Its time limits count running time, which excludes process pauses. */
export interface FunctionHost {
  readonly start: (call: FunctionCall, listener: CallListener) => void;
  /**
   * Ends an unfinished call. Its listener is not called again.
   * @param isCancelled the call's run was cancelled. The host may then abort the call's signal, and forward
   * whatever that logs.
   */
  readonly cancel: (id: string, isCancelled?: boolean) => void;
  /**
   * Whether the function can neither wait nor leave pending work behind, so that several of its calls may
   * share one entry into the isolate.
   */
  readonly returnsAtOnce?: ((definition: FunctionDefinition) => boolean) | undefined;
  /** Frees the idle instances of a function version, if the host keeps any. */
  readonly evict?: (versionId: string) => void;
  /** Loads a Python function without a call, if the host keeps instances. */
  readonly warm?:
    | ((request: WarmRequest, done: (outcome: WarmOutcome) => void) => void)
    | undefined;
  /**
   * Sets the listener that is called when a Python function gets its first loaded instance or loses its last.
   */
  readonly onWarmth?:
    | ((listener: (versionId: string, isWarm: boolean) => void) => void)
    | undefined;
  /** Names of the functions of `main` that are compiled and warm. */
  readonly pinnedFunctions: () => readonly string[];
  readonly close: () => void;
}
