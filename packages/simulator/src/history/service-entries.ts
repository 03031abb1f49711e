/**
 * The entries of a history that concern the service rather than versions: how long faults and requests
 * lasted, and what lists, `fetch` and a limited space gave.
 */
import type { Failure, InvocationId, Key } from '@stormglass/core';

/** A planned fault has begun. */
export interface DisturbanceEntry {
  readonly kind: 'disturbance';
  readonly atUs: number;
  /** When it ends; for a crash, when the process is started again. */
  readonly untilUs: number;
  /** The id of the fault. */
  readonly fault: string;
  /** The engine refuses writes for lack of room. */
  readonly isFull?: boolean | undefined;
  /** A process is paused. */
  readonly isProcessPause?: boolean | undefined;
}

/** A machine has given up, or the others have ended it. */
interface MachineEndEntry {
  readonly kind: 'machine-end';
  readonly atUs: number;
  readonly machine: string;
  readonly detail: string;
}

/** A client's request has ended, with or without an answer. */
export interface WaitedEntry {
  readonly kind: 'waited';
  readonly atUs: number;
  /** When the client began to look for a server. */
  readonly sinceUs: number;
  readonly client: number;
  readonly invocation?: InvocationId | undefined;
  readonly key?: Key | undefined;
  readonly isAnswered: boolean;
  readonly failure?: Pick<Failure, 'type' | 'detail' | 'timedOutAfterMs'> | undefined;
  /** For a request to the services: the most runs that waited in the queue, at its start or at its end. */
  readonly waiting?: number | undefined;
  /** Set for the answer of an invocation: the try whose run it was, and the number of its attempts. */
  readonly run?: { readonly invocation: InvocationId; readonly attempts: number } | undefined;
}

/** A request that was made through one machine when all else was over. */
export interface ProbeEntry {
  readonly kind: 'probe';
  readonly atUs: number;
  readonly sinceUs: number;
  /** The request and its machine, in words. */
  readonly what: string;
  /** Absent if it succeeded. */
  readonly problem?: string | undefined;
}

/** A query or a count has been answered. */
export interface QueriedEntry {
  readonly kind: 'queried';
  readonly atUs: number;
  /** `cloud.id` of the call; absent for a client. */
  readonly call?: string | undefined;
  /** When a client has sent it. */
  readonly sinceUs?: number | undefined;
  readonly isAtRest?: boolean | undefined;
  readonly method: 'query' | 'count';
  /** JSON text. */
  readonly options: string;
  /** Each key with the JSON text of its value. */
  readonly rows: readonly (readonly [Key, string])[];
  readonly count: number;
  readonly hasMore: boolean;
}

/** `cloud.list` has returned. */
export interface ListedEntry {
  readonly kind: 'listed';
  readonly atUs: number;
  /** `cloud.id` of the call. */
  readonly call: string;
  readonly prefix: string;
  readonly after?: Key | undefined;
  readonly limit: number;
  readonly keys: readonly Key[];
}

/** A function's request has left the platform. */
interface OutboundEntry {
  readonly kind: 'outbound';
  readonly atUs: number;
  readonly invocation: InvocationId;
  readonly url: string;
  /** The body of its response, which no other request gets. */
  readonly body: string;
}

/** A request has arrived at the service that counts. */
export interface PaymentEntry {
  readonly kind: 'payment';
  readonly atUs: number;
  /** The id under which the roles know the run, with its segment or try. */
  readonly run: InvocationId;
  readonly path: string;
  readonly idempotencyKey: string;
  readonly body: string;
  /** The body of its response, which no other request gets. */
  readonly response: string;
}

/** The carrier has booked a parcel for the run of this name. */
interface ParcelEntry {
  readonly kind: 'parcel';
  readonly atUs: number;
  readonly run: InvocationId;
  readonly name: string;
}

/** A customer of the `bill` step of this name was billed, by the call at `path`. */
interface BillEntry {
  readonly kind: 'bill';
  readonly atUs: number;
  readonly name: string;
  readonly path: string;
  readonly idempotencyKey: string;
  readonly customer: string;
}

/** One request, as a service of the shop of this name has dealt with it. */
export interface Served {
  readonly name: string;
  /** URL and body, without the key. */
  readonly item: string;
  readonly idempotencyKey: string | undefined;
  /** Absent if the caller gets no answer. */
  readonly status: number | undefined;
  /** How the request has ended, if that is not the plain `status`, or the loss of its answer. */
  readonly course?:
    | 'redirected'
    | 'redirected away'
    | 'never answered'
    | 'not connected'
    | undefined;
  /** Numbers the act that the key stands for. */
  readonly receipt?: number | undefined;
  readonly hasActed?: true | undefined;
}

/** A request of the call at `path` has arrived at a service of a shop. */
export interface ChargeEntry extends Served {
  readonly kind: 'charge';
  readonly atUs: number;
  /** With its segment. */
  readonly run: InvocationId;
  readonly path: string;
  /** When its outcome reaches the sender. */
  readonly outcomeAtUs: number;
}

/** The gateway is told to account for the requests of a segment that has ended. */
interface JudgedEntry {
  readonly kind: 'judged';
  readonly atUs: number;
  readonly run: InvocationId;
}

export type SentEntry = OutboundEntry | PaymentEntry | ParcelEntry | BillEntry | ChargeEntry;

/** A run of a `bill` or `shape` step has ended, with its status or the type of its failure. */
interface BilledEntry {
  readonly kind: 'billed';
  readonly atUs: number;
  readonly name: string;
  readonly run: InvocationId;
  readonly outcome: string;
}

/** A caller has received a chunk of the run of this name. */
interface ChunkEntry {
  readonly kind: 'chunk';
  readonly atUs: number;
  readonly name: string;
  readonly value: string;
}

/** A run has received the mark `repeated-request`. */
interface MarkedEntry {
  readonly kind: 'marked';
  readonly atUs: number;
  readonly run: InvocationId;
}

/** A run's request to wait for locks has reached their owner. A renewal has the same `request`. */
interface QueuedEntry {
  readonly kind: 'queued-for-locks';
  readonly atUs: number;
  /** The run's idempotency key, or else its id. */
  readonly holder: string;
  readonly request: number;
  readonly keys: readonly Key[];
}

/** `fetch` has returned. */
interface FetchedEntry {
  readonly kind: 'fetched';
  readonly atUs: number;
  /** `cloud.id` of the call. */
  readonly call: string;
  readonly url: string;
  /** A retry of the node gets the recorded response of such a request. */
  readonly isPost?: true | undefined;
  /** The body of the response, or the message of the error. */
  readonly body: string;
}

/** A function of the limited space was called, or has read a key. */
interface SpaceCallEntry {
  readonly kind: 'space-call';
  readonly atUs: number;
  readonly invocation: InvocationId;
  readonly attempt: number;
}

/** The contents of the limited space at rest. */
export interface SpaceEntry {
  readonly kind: 'space';
  readonly atUs: number;
  /** Key → its value, as JSON. */
  readonly values: readonly (readonly [Key, string])[];
  /** The usage of its keys, as storage reports it. */
  readonly usage: { readonly keys: number; readonly bytes: number };
}

/** A call with an idempotency key that had succeeded as `first` was sent again. */
export interface RepeatEntry {
  readonly kind: 'repeat';
  readonly atUs: number;
  readonly first: InvocationId;
  readonly answeredAs: InvocationId;
  readonly failure?: string | undefined;
}

export type ServiceEntry =
  | RepeatEntry
  | DisturbanceEntry
  | MachineEndEntry
  | WaitedEntry
  | ProbeEntry
  | ListedEntry
  | QueriedEntry
  | OutlastedEntry
  | SentEntry
  | ChunkEntry
  | BilledEntry
  | JudgedEntry
  | MarkedEntry
  | QueuedEntry
  | FetchedEntry
  | SpaceCallEntry
  | SpaceEntry;

/** A client's later look at a write that was answered while clocks were wrong. */
export interface OutlastedEntry {
  readonly kind: 'outlasted';
  readonly atUs: number;
  readonly key: string;
  /** When the write was sent, and answered. */
  readonly sinceUs: number;
  readonly writtenUs: number;
  readonly ttlMs?: number | undefined;
  readonly value?: string | undefined;
  /** In place of `value`, for a repeat of the write with its idempotency key. */
  readonly ranAgain?: boolean | undefined;
}
