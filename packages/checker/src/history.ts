/**
 * A recorded history: the requests of clients and functions, their results, and the state at rest. This
 * is all that a checker knows. docs/internals/checkers.md describes the JSON form.
 */

export const levels = [
  'lww',
  'repeatable-read',
  'single-key-causal',
  'multi-key-causal',
  'causal',
  'causal-cut',
  'serializable',
] as const;

export type Level = (typeof levels)[number];

/** Writer → how many of its writes; absent is 0. */
export type Version = ReadonlyMap<string, number>;

/** `unknown`: it may or may not have happened (a timeout, a crash). */
export type Status = 'ok' | 'failed' | 'unknown';

export interface Dot {
  readonly writer: string;
  readonly count: number;
}

/** The order of an LWW store: by time, then by writer. */
export interface Stamp {
  readonly time: number;
  readonly writer: string;
}

/** The effect of a write on its key. Only `put` and `delete` replace earlier writes. */
export type Effect =
  | { readonly kind: 'put' }
  | { readonly kind: 'delete' }
  | { readonly kind: 'counter'; readonly add: number }
  | { readonly kind: 'set'; readonly add: readonly string[]; readonly remove: readonly string[] }
  | { readonly kind: 'map'; readonly fields?: ReadonlyMap<string, string> | undefined }
  | { readonly kind: 'max'; readonly value: number };

interface OfOperation {
  readonly key: string;
  /**
   * A write defaults to `ok` for a client and to the attempt's outcome for a function. An explicit `ok`
   * in an abandoned attempt marks a flushed write.
   */
  readonly status?: Status | undefined;
  /** Any clock of the recorder; never used to order operations, only shown. */
  readonly atUs?: number | undefined;
  /** Whether the commit validates it at any level, as for `cloud.update` and `cloud.putIfAbsent`. */
  readonly isValidated?: boolean | undefined;
}

export interface ReadOperation extends OfOperation {
  readonly kind: 'read';
  /**
   * The values of the writes that were returned: none when the key was absent, several when there
   * were siblings. Left out when only `state` is known.
   */
  readonly values?: readonly string[] | undefined;
  /** Whether only one sibling was returned, so that others may exist. */
  readonly isPick: boolean;
  /** Whether it was batched with the previous read, so that neither precedes the other. */
  readonly isTogether?: boolean | undefined;
  /** The number that a counter or a maximum showed. */
  readonly state?: number | undefined;
  /**
   * The JSON text returned to user code: null for no value, a list for a get of siblings. Omitted if it
   * equals `values`.
   */
  readonly given?: string | null | readonly string[] | undefined;
  /**
   * White box: whether the session's own delete hides the values. Needed where `values` cannot show it:
   * a later delete absorbed that delete, or the session has merged into the key since.
   */
  readonly isBesideOwnDelete?: boolean | undefined;
  /** White box: the version that was returned. */
  readonly version?: Version | undefined;
  /** White box: where it was served from. */
  readonly source?: string | undefined;
  /** White box: the rule that decided. */
  readonly rule?: string | undefined;
}

export interface WriteOperation extends OfOperation {
  readonly kind: 'write';
  /** Names the write: no other write of the history has it, whatever the key. */
  readonly value: string;
  readonly effect: Effect;
  /** The JSON text that was put, if `value` is only a name. */
  readonly text?: string | undefined;
  /** White box: a plain get returns the sibling with the largest rank. */
  readonly rank?: Stamp | undefined;
  /** White box: which event of its writer this is. */
  readonly dot?: Dot | undefined;
  /** White box: the version of its own key that the write replaces. */
  readonly context?: Version | undefined;
  /** White box: key → the version that a reader of this write must also see. */
  readonly dependencies?: ReadonlyMap<string, Version> | undefined;
  readonly stamp?: Stamp | undefined;
}

export type Operation = ReadOperation | WriteOperation;

/** One function execution of one attempt of an invocation. */
export interface FunctionSession {
  readonly kind: 'function';
  readonly id: string;
  readonly invocation: string;
  readonly attempt: number;
  readonly node: string;
  /** White box: the cache that it read through. */
  readonly cache?: string | undefined;
  readonly operations: readonly Operation[];
}

/** One client's direct operations on keys, in order. */
export interface ClientSession {
  readonly kind: 'client';
  readonly id: string;
  readonly level: Level;
  /** Whether the client carries a token, so that its reads must respect its earlier operations. */
  readonly isContinued: boolean;
  readonly operations: readonly Operation[];
}

export type Session = FunctionSession | ClientSession;

export interface Attempt {
  readonly number: number;
  readonly status: 'committed' | 'abandoned' | 'unknown';
  /** In place of the invocation's edges, if the attempt ordered its nodes further. */
  readonly edges?: Invocation['edges'] | undefined;
}

export interface RecordedAnswer {
  readonly status: 'ok' | 'failed';
  /** The attempt that produced the answer, if known. */
  readonly attempt?: number | undefined;
  /** The results as one text. A repeated request must get the same text. */
  readonly results?: string | undefined;
  /** The node whose error is the answer. Its reads and those upstream of it count as validated. */
  readonly thrownBy?: string | undefined;
}

export interface Invocation {
  readonly id: string;
  readonly level: Level;
  /** The invocation whose session token it carries. */
  readonly continues?: string | undefined;
  /** The DAG's edges, from upstream to downstream. */
  readonly edges: readonly (readonly [from: string, to: string])[];
  readonly attempts: readonly Attempt[];
  /** How often a client asked for it, under one idempotency key. */
  readonly asked: number;
  readonly answers: readonly RecordedAnswer[];
  /** When it was first requested, and first answered. All invocations must use one clock. */
  readonly begunAtUs?: number | undefined;
  readonly answeredAtUs?: number | undefined;
}

/** The state of one key in one place. */
export interface KeyState {
  readonly key: string;
  /** As in a read: the writes that it shows. */
  readonly values?: readonly string[] | undefined;
  readonly isPick: boolean;
  readonly state?: number | undefined;
  readonly version?: Version | undefined;
}

/** The versions that one cache would have served at one moment. */
export interface CacheSnapshot {
  readonly cache: string;
  readonly atUs?: number | undefined;
  readonly entries: readonly CacheEntry[];
}

export interface CacheEntry {
  readonly key: string;
  readonly version: Version;
  readonly dependencies: ReadonlyMap<string, Version>;
}

/** The final state as seen in a storage node, in a cache or by a client. */
export interface RestingPlace {
  readonly place: string;
  /** An absent key is listed without values. An unlisted key was not inspected. */
  readonly held: readonly KeyState[];
}

/** State that a place still keeps for finished invocations. Every count must be 0. */
export interface Leftovers {
  readonly place: string;
  /** `pins`, `leases`, `staged`, `parked`, … */
  readonly counts: ReadonlyMap<string, number>;
}

/**
 * A key's new name after the whole store restarted from disk. The recovered writes are in every
 * session's past, and versions no longer cover the writes that they replaced.
 */
export interface Successor {
  readonly key: string;
  /** The key's name before the restart. */
  readonly of: string;
  readonly found: readonly WriteOperation[];
}

export interface RecordedHistory {
  /**
   * Whether recording continued until every request was answered and the system was at rest. If not, a
   * missing answer is no violation.
   */
  readonly isComplete: boolean;
  /** Key → its value before the recording. Other keys were absent. */
  readonly initial: ReadonlyMap<string, string>;
  readonly successors?: readonly Successor[] | undefined;
  readonly invocations: readonly Invocation[];
  readonly sessions: readonly Session[];
  readonly caches: readonly CacheSnapshot[];
  readonly atRest: readonly RestingPlace[];
  readonly leftovers: readonly Leftovers[];
}

export const EMPTY_HISTORY: RecordedHistory = {
  isComplete: false,
  initial: new Map(),
  invocations: [],
  sessions: [],
  caches: [],
  atRest: [],
  leftovers: [],
};
