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

/** The union of one request for each method, from the methods' arguments. */
type RequestsWith<Arguments extends Record<CloudRequestType, unknown>> = {
  [Type in CloudRequestType]: { readonly type: Type } & Arguments[Type];
}[CloudRequestType];

/** A request that user code makes through `cloud` or `fetch`. */
export type CloudRequest =
  | MethodRequest
  /** Gives up the `fetch` with this id, which is then answered as `done`. */
  | { readonly type: 'abort'; readonly id: number }
  /**
   * Reads on in the body of a `fetch` whose outcome `isStreamed`. Answered as `fetched`: with the next part,
   * where the last is empty and not `isStreamed`; or with the whole response, if no part was read.
   */
  | { readonly type: 'read'; readonly id: number; readonly what: 'part' | 'whole' }
  /** Answered as `values` with `true` or `false`. The next chunk waits for the reply. */
  | { readonly type: 'chunk'; readonly chunk: Chunk };

/** A step of a streamed response (docs/guides/streams.md). */
export type Chunk =
  /**
   * Comes first. `response` is `{statusCode, headers}`, and absent for a generator. After `false` the call
   * does not stream: it returns the list of the generator's values, or the whole response. After `null`
   * nobody wants the generator's values, and the call returns without beginning it. `isLazy`: the body of
   * the response is a generator too.
   */
  | { readonly kind: 'open'; readonly response?: EncodedValue | undefined; readonly isLazy?: true }
  /**
   * A generator's value, or a part of a response's body. After `false` the caller has hung up: the call
   * ends the generator or cancels the stream, and returns. Its result does not count once it has streamed.
   */
  | { readonly kind: 'event'; readonly value: EncodedValue }
  | { readonly kind: 'bytes'; readonly base64: string }
  /**
   * Answered with `true` once the caller has hung up, and immediately with `false` if the call cannot stream.
   * A call asks this once, at any time. It may wait beside other chunks.
   */
  | { readonly kind: 'hang-up' }
  /**
   * Commits the writes so far and sends the whole response, while the call continues. `false` if it cannot.
   */
  | { readonly kind: 'response'; readonly response: EncodedValue };

type MethodRequest = RequestsWith<{
  /**
   * `isWithPrevious`: nothing was awaited since the read before, as in `Promise.all`. `isValidated`, here and
   * in a put: the request is a half of `cloud.update` or `cloud.putIfAbsent`.
   */
  get: {
    readonly keys: readonly Key[];
    readonly isWithPrevious?: true;
    readonly isValidated?: true;
    /** It is `cloud.expiresAt`, and is answered with the time in place of the value. */
    readonly isOfExpiry?: true;
  };
  siblings: { readonly key: Key; readonly isWithPrevious?: true };
  /** Answered as `values`: the JSON text of each key. */
  list: {
    readonly prefix: string;
    readonly after?: Key | undefined;
    readonly limit: number;
    /** The function has stated no limit. */
    readonly isDefaultLimit?: true;
  };
  /** These two have the function's options as JSON, unchecked. Answered with one value, or as `misused`. */
  query: { readonly options: EncodedValue };
  count: { readonly options: EncodedValue };
  put: {
    readonly key: Key;
    readonly value: EncodedValue;
    readonly ttlMs?: number;
    /** Only in an update. With `true`, the expiry of the value that it has read goes before `ttlMs`. */
    readonly keepTtl?: boolean;
    readonly isValidated?: true;
  };
  delete: { readonly key: Key };
  merge: { readonly key: Key; readonly operand: MergeOperand };
  flush: unknown;
  commit: unknown;
  /** Answered as `values` with the result, as `threw`, or as `refused` with a failure of the platform. */
  invoke: { readonly name: string; readonly values: ReadonlyMap<string, EncodedValue> };
  /** Answered as `values` with the id of the new run. `at` is not checked yet. */
  start: {
    readonly name: string;
    readonly values: ReadonlyMap<string, EncodedValue>;
    readonly at?: string;
  };
  /** These two are answered as `done`. They take effect after the commit. */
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
  /** No other `fetch` of the call has this `id`. `streams`: the host can `read` a body in parts. */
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
   * The type is `function-failed`, `timeout`, `memory-limit`, `value-too-large`, `syntax-error`, or that of
   * an uncaught refusal. It is `unavailable` if another call broke the shared isolate; this call may then
   * run again. `processPauseUs`: a timeout has come this much too early, because the process was paused while
   * the call computed.
   */
  | { readonly status: 'failed'; readonly failure: Failure; readonly processPauseUs?: number }
  /**
   * The call exceeded its time slice, and may run again without one. `isStarved`: it hardly got the CPU
   * meanwhile, so it may well be short.
   */
  | { readonly status: 'cut-off'; readonly isStarved?: true | undefined };

/** CPU time that several time-sliced calls share. The host subtracts from it. */
export interface CpuBudget {
  leftMs: number;
}

export interface FunctionCall {
  /** The call's address, as `cloud.id` returns it; unique in the host. */
  readonly id: string;
  /** For `cloud.invocation.key`: the first run of the family, if the call's run is a retry. */
  readonly firstRun?: string | undefined;
  /** For `cloud.invocation.startedAt`. Without it, that is the time of the first read. */
  readonly nominalStartMs?: number | undefined;
  /** The path that this key is made from, if it is not the call's own. */
  readonly keyPath?: string | undefined;
  readonly definition: FunctionDefinition;
  /** In the order of `definition.parameters`; `undefined` leaves a default to the function. */
  readonly arguments: readonly (EncodedValue | undefined)[];
  readonly decodedArguments?: DecodedValues | undefined;
  /** An HTTP endpoint has started the run, so a text may stand for a number or a truth value. */
  readonly isOfEndpoint?: boolean | undefined;
  /** The function gets these in place of their placeholders. */
  readonly secrets?: ReadableSecrets | undefined;
  /** Time until the invocation's deadline; caps the function's own timeout. */
  readonly leftMs?: number | undefined;
  /**
   * The calls that wait for this one in `cloud.invoke`. They keep their instances, so it must not wait for
   * those.
   */
  readonly callers?: number | undefined;
  /** Longest uninterrupted computation before the call is cut off. By default only the timeout applies. */
  readonly sliceMs?: number | undefined;
  /** Called if the call waits without a request: in Python's `time.sleep`, or despite a `next`. */
  readonly onWait?: (() => void) | undefined;
  /** Once this is used up, the call is cut off instead of being started or resumed. */
  readonly cpuBudget?: CpuBudget | undefined;
  /**
   * A host that runs real code adds the time for which the call keeps the thread, and says when it has no
   * instance.
   */
  readonly meter?:
    | { computedMs: number; setWaitsForInstance: (waits: boolean) => void }
    | undefined;
  /**
   * Only for a function that `returnsAtOnce`. The host may call it before `finished`, if the call has
   * returned without a request. If it gives a next call, the present one is over, and the next begins in
   * the same entry, with the same listener, meter and time limit. It must not send messages.
   */
  readonly next?: ((value: EncodedValue | undefined) => NextCall | undefined) | undefined;
}

export type NextCall = Pick<FunctionCall, 'id' | 'arguments' | 'leftMs'>;

export interface CallListener {
  /**
   * Handles a `cloud` request. `reply` is called once, synchronously or later, and never after `finished`.
   * `line` is that of the call in the function's source; 0 or absent if it is unknown.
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
  /** So many instances are loaded, and stay while there is memory. By default one is loaded. */
  readonly keeps?: number | undefined;
}

export interface WarmOutcome {
  /** `false` if the function had its instances already. */
  readonly hasLoaded: boolean;
  readonly failure?: Failure | undefined;
}

/** Time limits count running time. */
export interface FunctionHost {
  readonly start: (call: FunctionCall, listener: CallListener) => void;
  /**
   * Ends an unfinished call. Its listener is not called again.
   * @param isCancelled its run was cancelled. The host may then abort its signal, and pass on what that logs
   */
  readonly cancel: (id: string, isCancelled?: boolean) => void;
  /** Whether the function can neither wait nor leave work behind, so that its calls may share an entry. */
  readonly returnsAtOnce?: ((definition: FunctionDefinition) => boolean) | undefined;
  /** Frees the idle instances of a function version, if the host keeps any. */
  readonly evict?: (versionId: string) => void;
  /** Loads a Python function without a call, if the host keeps instances. */
  readonly warm?:
    | ((request: WarmRequest, done: (outcome: WarmOutcome) => void) => void)
    | undefined;
  /** Sets the listener for a Python function that gets its first loaded instance, or loses its last. */
  readonly onWarmth?:
    | ((listener: (versionId: string, isWarm: boolean) => void) => void)
    | undefined;
  /** Names of the functions of `main` that are compiled and warm. */
  readonly pinnedFunctions: () => readonly string[];
  readonly close: () => void;
}
