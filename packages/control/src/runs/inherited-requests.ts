/**
 * Hands the unsafe requests of a run that has not done its work to the run that takes that work over
 * (docs/internals/runs.md#redeliveries). The records are saved before each request leaves, so they outlast a
 * crash, even that of a synchronous call.
 *
 * There are two kinds of log. A delivery's log has all its requests, and goes to its next delivery or retry.
 * The log of a function or DAG has its requests with `once`, and goes to all its later runs.
 */
import {
  fail,
  type Failure,
  type InvocationId,
  type Result,
  segmentOfId,
  succeed,
} from '@stormglass/core';
import {
  ANSWER_TTL_MS,
  answeredIn,
  type Codec,
  hasDeclaredId,
  idOfRequest,
  ignoreRefusal,
  INCLUDING_EXPIRED,
  type InvocationAnswer,
  joinKeyedRequests,
  NO_KEYED_REQUESTS,
  parseKeyedRequests,
  type ResponseRecord,
  responseStatusOf,
  type StoreEntry,
  textOfKeyedRequests,
} from '@stormglass/runtime';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { ControlCluster } from '../ports/cluster.ts';
import type { InheritedRecord } from '../protocol/accepted-records.ts';
import { decodeDeliveryKey, hasTakenEvent, isOtherRequest } from '../protocol/delivery-key.ts';
import { startedAtMsOf } from '../protocol/invocation-id.ts';
import { keySourceOf, nominalStartOf } from '../protocol/run-record.ts';
import type { BoundRequest } from './bound-request.ts';
import type { RunOrigin } from './invocation-record.ts';
import { KeyedAccount } from './keyed-account.ts';
import { sha256Of } from '../service/digests.ts';
import { RECORDS } from '../tables/all-tables.ts';

interface Dependencies {
  readonly cluster: ControlCluster;
  /** `undefined` unless the run is in progress. */
  readonly originOf: (id: InvocationId) => RunOrigin | undefined;
  readonly unseal: (record: ResponseRecord) => ResponseRecord;
}

/** One segment's part of a log, as memory holds it. */
interface Part {
  readonly atMs: number;
  readonly deliveryKey: string | undefined;
  /** The keys in the store, each with the id of its request. */
  readonly keys: Map<string, string | undefined>;
  /** By ordinal, the ids of the requests. */
  readonly ids: Map<number, string>;
}

const PREFIX = RECORDS.inherited.prefix;
const ALL = { limit: Number.MAX_SAFE_INTEGER, onDamaged: () => undefined };
/** No sender repeats a delivery for longer. */
const KEPT_MS = 30 * ANSWER_TTL_MS;
const SWEEP_INTERVAL_MS = 3_600_000;
const FAILED = { attempts: 0, hasFailed: true, receipts: [] };

export const OTHER_CONTENT: Failure = {
  type: 'idempotency-key-reused',
  detail:
    'This Idempotency-Key belongs to a request with another body or query. Use a new key for a new request.',
};

const nameOf = (text: string): string => bytesToHex(sha256Of(text).subarray(0, 16));
const logOfDelivery = (deliveryKey: string): string => nameOf(decodeDeliveryKey(deliveryKey).key);
const logOfProgram = (id: string): string => nameOf(`once ${id}`);

/** Callers reuse the values of the header, so those count only as long as their answers do. */
export const keptMsOf = (deliveryKey: string | undefined): number =>
  deliveryKey === undefined || hasDeclaredId(decodeDeliveryKey(deliveryKey))
    ? KEPT_MS
    : ANSWER_TTL_MS;

export class InheritedRequests {
  readonly #deps: Dependencies;
  readonly #codec: Codec<InheritedRecord>;
  /** By log and by segment. */
  readonly #logs = new Map<string, Map<InvocationId, Part>>();
  #sweptAtMs = 0;

  constructor(deps: Dependencies) {
    this.#deps = deps;
    this.#codec = deps.cluster.ports.codecOf((value) => RECORDS.inherited.schema.parse(value));
  }

  async open(): Promise<void> {
    const { ownStore, gateway, ports } = this.#deps.cluster;
    const all = (await ownStore.scan({ ...ALL, prefix: PREFIX })).map(({ key, bytes }) => ({
      key,
      stored: this.#codec.decode(bytes),
    }));
    // A response belongs to the request whose intent has its ordinal.
    const rankOf = ({ stored }: (typeof all)[number]): number => Number(!stored.record.intent);
    for (const { key, stored } of all.toSorted((a, b) => rankOf(a) - rankOf(b)))
      this.#note(key, stored);
    this.#sweep();
    // A crash may have come between a commit and the removal of its log.
    for (const deliveryKey of new Set(all.flatMap(({ stored }) => stored.deliveryKey ?? []))) {
      const parts = this.#logs.get(logOfDelivery(deliveryKey));
      const clearIfDone = ({ answer }: { readonly answer: InvocationAnswer }): void => {
        const isLater = parts
          ?.values()
          .every(({ atMs }) => atMs <= startedAtMsOf(answer.invocation));
        if ((parts?.has(answer.invocation) || isLater) && hasTakenEvent(answer))
          this.clear(deliveryKey);
      };
      gateway
        .recall(decodeDeliveryKey(deliveryKey).key, INCLUDING_EXPIRED)
        .then((found) => found && clearIfDone(found), ignoreRefusal)
        .catch(ports.onBug);
    }
  }

  /** The entries that the caller must save with the segment's record. */
  entriesOf(
    segment: InvocationId,
    record: ResponseRecord,
    seal: (record: ResponseRecord) => ResponseRecord,
  ): readonly StoreEntry[] {
    const { intent, unsafe, claim, ordinal } = record;
    const isNeeded = intent ? intent.keyed !== undefined : ordinal > 0 && !claim;
    const run = isNeeded ? this.#deps.originOf(segment) : undefined;
    if (run === undefined || run.isDryRun === true) return [];
    // A checkpoint has taken the event, so later segments have no part in its delivery.
    const deliveryKey = segment === run.id ? run.related?.deliveryKey : undefined;
    const ofProgram = intent?.keyed?.request.isOnce || (!intent && unsafe && this.#logs.size > 0);
    const logs = [
      ...(deliveryKey === undefined ? [] : [[logOfDelivery(deliveryKey), deliveryKey] as const]),
      ...(ofProgram ? [[logOfProgram(run.program.id), undefined] as const] : []),
    ];
    return logs.flatMap(([log, key]) => {
      if (!intent && this.#logs.get(log)?.get(segment)?.ids.has(ordinal) !== true) return [];
      const head = { keySource: keySourceOf(run), nominalStartMs: nominalStartOf(run) };
      const stored = { ...head, deliveryKey: key, atMs: run.startedAtMs, record: seal(record) };
      const storeKey = `${PREFIX}${log}/${segment}/${ordinal}${intent ? 'i' : 'r'}`;
      this.#note(storeKey, stored);
      return { key: storeKey, bytes: this.#codec.encode(stored) };
    });
  }

  /** Adds the earlier requests to a run. `undefined`, at once, if there are none. */
  inherit(
    request: BoundRequest,
    programIdOf: () => string,
  ): Promise<Result<BoundRequest>> | undefined {
    if (this.#logs.size === 0 || request.isDryRun === true) return undefined;
    this.#sweep();
    const { deliveryKey } = request.related ?? {};
    const logs = [deliveryKey && logOfDelivery(deliveryKey), logOfProgram(programIdOf())];
    if (!logs.some((log) => this.#logs.has(log ?? ''))) return undefined;
    return Promise.all(logs.map((log) => this.#load(log ?? ''))).then(([own = [], once = []]) => {
      const bound = this.#asRedelivery(request, own);
      return bound.ok ? succeed(this.#withOnce(bound.value, once)) : bound;
    });
  }

  /** Call with the answer to each segment, before its idempotency key is released. */
  onAnswered({ related, program }: RunOrigin, answer: InvocationAnswer): void {
    if (this.#logs.size === 0) return;
    // The run has refused the request and accounted for all that it sent, so a corrected one is new work.
    const isRefused =
      answer.failure === undefined && !answer.marks && (responseStatusOf(answer) ?? 0) < 500;
    if (isRefused || hasTakenEvent(answer)) this.clear(related?.deliveryKey);
    const answered = new Set(answeredIn(answer.receipts ?? []));
    if (answered.size > 0)
      this.#remove(logOfProgram(program.id), (_segment, _part, id = '') => answered.has(id));
  }

  /** Call when the delivery's work is done, or undone. */
  clear(deliveryKey: string | undefined): void {
    if (deliveryKey !== undefined) this.#remove(logOfDelivery(deliveryKey), () => true);
  }

  forget(runs: readonly InvocationId[]): void {
    const gone = new Set(runs);
    for (const log of this.#logs.keys()) this.#remove(log, (id) => gone.has(segmentOfId(id).run));
  }

  #asRedelivery(request: BoundRequest, parts: readonly InheritedRecord[][]): Result<BoundRequest> {
    const { related = {}, keyedRequests: own = NO_KEYED_REQUESTS } = request;
    const [first, last] = [parts[0]?.[0], parts.at(-1)?.[0]];
    const earlier = this.#textOf(parts);
    if (!first || !last?.deliveryKey || !related.deliveryKey || !earlier) return succeed(request);
    const identity = decodeDeliveryKey(related.deliveryKey);
    if (!hasDeclaredId(identity) && isOtherRequest(decodeDeliveryKey(last.deliveryKey), identity)) {
      if (parseKeyedRequests(earlier).requests.some(({ outcome }) => outcome !== 'refused'))
        return fail(OTHER_CONTENT);
      this.clear(related.deliveryKey);
      return succeed(request);
    }
    const keyedRequests = joinKeyedRequests(earlier, own);
    if (own !== NO_KEYED_REQUESTS) return succeed({ ...request, keyedRequests });
    const { keySource, nominalStartMs } = first;
    const keys = { firstRun: keySource, nominalStartMs, related: { ...related, keySource } };
    return succeed({ ...request, ...keys, keyedRequests });
  }

  /** A run need not repeat these requests, so they count as accounted for. */
  #withOnce(request: BoundRequest, parts: readonly InheritedRecord[][]): BoundRequest {
    const requests = parseKeyedRequests(this.#textOf(parts))
      .requests.filter(({ response }) => response !== undefined)
      .map((one) => ({ ...one, isAccountedFor: true, question: undefined }));
    if (requests.length === 0) return request;
    const { keyedRequests: own = NO_KEYED_REQUESTS } = request;
    return { ...request, keyedRequests: joinKeyedRequests(textOfKeyedRequests({ requests }), own) };
  }

  #textOf(parts: readonly InheritedRecord[][]): string | undefined {
    const { cluster, unseal } = this.#deps;
    let text: string | undefined;
    for (const part of parts) {
      const records = part.map(({ record }) => unseal(record));
      text = new KeyedAccount(cluster, text, records, FAILED).text();
    }
    return text;
  }

  /** The records of each run that has ended, oldest first. */
  #load(log: string): Promise<InheritedRecord[][]> {
    const { cluster, originOf } = this.#deps;
    const ended = this.#partsOf(log).filter(([segment]) => originOf(segment) === undefined);
    return Promise.all(
      ended.map(async ([, { keys }]) => {
        const all = await Promise.all(Array.from(keys.keys(), (key) => cluster.ownStore.load(key)));
        return all.flatMap((bytes) => (bytes ? this.#codec.decode(bytes) : []));
      }),
    );
  }

  #partsOf(log: string): readonly [InvocationId, Part][] {
    const nowMs = this.#deps.cluster.ports.nowMs();
    return [...(this.#logs.get(log) ?? [])]
      .filter(([, { atMs, deliveryKey }]) => nowMs - atMs <= keptMsOf(deliveryKey))
      .toSorted(([, a], [, b]) => a.atMs - b.atMs);
  }

  #note(key: string, { atMs, deliveryKey, record: { intent, ordinal } }: InheritedRecord): void {
    const [, log = '', segment = ''] = key.split('/');
    const parts = this.#logs.get(log) ?? new Map<InvocationId, Part>();
    const part = parts.get(segment) ?? { atMs, deliveryKey, keys: new Map(), ids: new Map() };
    this.#logs.set(log, parts.set(segment, part));
    if (intent?.keyed !== undefined) part.ids.set(ordinal, idOfRequest(intent.keyed.request));
    part.keys.set(key, part.ids.get(ordinal));
  }

  #sweep(): void {
    const nowMs = this.#deps.cluster.ports.nowMs();
    if (nowMs - this.#sweptAtMs < SWEEP_INTERVAL_MS) return;
    this.#sweptAtMs = nowMs;
    for (const log of this.#logs.keys())
      this.#remove(log, (_segment, { atMs, deliveryKey }) => nowMs - atMs > keptMsOf(deliveryKey));
  }

  #remove(log: string, isGone: (segment: InvocationId, part: Part, id?: string) => boolean): void {
    const { ownStore, ports } = this.#deps.cluster;
    const parts = this.#logs.get(log);
    const gone: string[] = [];
    for (const [segment, part] of parts ?? []) {
      for (const [key, id] of part.keys)
        if (isGone(segment, part, id) && part.keys.delete(key)) gone.push(key);
      if (part.keys.size === 0) parts?.delete(segment);
    }
    if (parts?.size === 0) this.#logs.delete(log);
    if (gone.length > 0) ownStore.remove(gone).catch(ignoreRefusal).catch(ports.onBug);
  }
}
