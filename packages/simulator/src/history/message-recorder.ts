/**
 * Records the reads and writes of executors and the gateway from delivered messages, so that the checks
 * do not depend on the system's own events.
 */
import {
  type CapsuleOrAbsent,
  covers,
  type Key,
  ordersAcrossKeys,
  type Session,
  type VectorClock,
  withDependencies,
  withoutKey,
} from '@stormglass/core';
import {
  type Address,
  answersOfGet,
  CLIENT,
  type CloudReply,
  type CloudRequest,
  type FunctionCall,
  type MessageOf,
  type Outcome,
  parseAddress,
  type RoleMessage,
  sequenceOf,
} from '@stormglass/runtime';
import { WATCHED_PREFIX } from './controller-entries.ts';
import { expiryIn } from './expiry-in.ts';
import type { HistoryEntry } from './history.ts';
import type { QueriedEntry } from './service-entries.ts';

type CacheRequest = MessageOf<'cache.get'> | MessageOf<'cache.write'>;
type Merge = MessageOf<'storage.merge'>;

const nameOfHolder = (holder: string): string => holder.slice(holder.lastIndexOf('\n') + 1);

export class MessageRecorder {
  readonly #record: (entry: HistoryEntry) => void;
  readonly #nowUs: () => number;
  /** Unanswered requests, by sender and request number. */
  readonly #pending = new Map<Address, Map<number, CacheRequest>>();
  /** The flushes with which queries wait for early reads. They commit nothing. */
  readonly #waits = new Set<string>();

  constructor(record: (entry: HistoryEntry) => void, nowUs: () => number) {
    this.#record = record;
    this.#nowUs = nowUs;
  }

  /** Call it before the recipient gets the message. */
  onDelivery(to: Address, message: RoleMessage): void {
    switch (message.type) {
      case 'cache.get':
      case 'cache.write':
        if (message.trace) this.#pendingOf(message.from).set(message.request, message);
        // A crashed worker may have left an unanswered request of this number.
        else this.#take(message.from, message.request);
        break;
      case 'cache.get-result':
        this.#onGetResult(this.#take(to, message.request), message);
        break;
      case 'cache.write-result':
        this.#onWriteResult(this.#take(to, message.request), message);
        break;
      case 'storage.merge':
        if (parseAddress(message.from).role === CLIENT && message.keyspace === 'user')
          this.#onSent(message.writes, message.conditions);
        else if (parseAddress(message.from).role === 'storage') this.#onSecondPhase(message.writes);
        break;
      case 'storage.commit':
        if (parseAddress(message.from).role === CLIENT)
          this.#onSent(message.writes, message.conditions);
        break;
      case 'storage.lock': {
        if (message.ifFree === true) break;
        const { invocation, request, keys } = message;
        const holder = nameOfHolder(invocation);
        this.#record({ kind: 'queued-for-locks', atUs: this.#nowUs(), holder, request, keys });
        break;
      }
      case 'cache.finish': {
        // The attempts behind a refused one in a convoy restart without an event of their own.
        const { invocation, attempt, final, committed, isUncertain } = message;
        if (final && !isUncertain && committed.length === 0)
          this.#record({ kind: 'commit-refused', atUs: this.#nowUs(), invocation, attempt });
        break;
      }
      case 'executor.start': {
        if (message.isSequential !== true) break;
        const { invocation, attempt } = message.session;
        const order = sequenceOf(message);
        this.#record({ kind: 'sequence', atUs: this.#nowUs(), invocation, attempt, order });
        break;
      }
      case 'scheduler.flush':
      case 'executor.flushed': {
        const { invocation, attempt, node } = message;
        const id = `${invocation} ${attempt} ${node} ${message.flush}`;
        if (message.type === 'scheduler.flush' && isOfNothing(message.session)) this.#waits.add(id);
        if (this.#waits.has(id)) break;
        const isDone = message.type === 'executor.flushed' && message.failure === undefined;
        const atUs = this.#nowUs();
        this.#record({ kind: 'flush', atUs, invocation, attempt, node, isDone });
        break;
      }
      case 'outbound-end':
        if (message.judged)
          this.#record({ kind: 'judged', atUs: this.#nowUs(), run: message.invocation });
        break;
      case 'storage.get-result':
        for (const { key, found } of answersOfGet(message)) this.#onServed(key, found);
        break;
      case 'cache.update':
        this.#onServed(message.key, message.capsule);
        break;
      case 'cache.updates':
        for (const [key, capsule] of message.writes) this.#onServed(key, capsule);
        break;
      case 'cache.registered':
        for (const [key, capsule] of message.newer) this.#onServed(key, capsule);
        break;
      default:
        break;
    }
  }

  #onServed(key: Key, found: CapsuleOrAbsent): void {
    const tombstone = expiryIn(found);
    if (tombstone !== undefined) this.#onSent([[key, tombstone]]);
  }

  #pendingOf(from: Address): Map<number, CacheRequest> {
    const known = this.#pending.get(from);
    if (known !== undefined) return known;
    const pending = new Map<number, CacheRequest>();
    this.#pending.set(from, pending);
    return pending;
  }

  #take(to: Address, request: number): CacheRequest | undefined {
    const ofRecipient = this.#pending.get(to);
    const pending = ofRecipient?.get(request);
    ofRecipient?.delete(request);
    return pending;
  }

  #onGetResult(
    pending: CacheRequest | undefined,
    { found, failure, restart, session }: MessageOf<'cache.get-result'>,
  ): void {
    // A failed answer delivers no values to the function.
    if (pending?.type !== 'cache.get' || failure !== undefined || restart !== undefined) return;
    const { invocation, attempt } = pending.session;
    for (const [index, capsule] of found.entries()) {
      const key = pending.keys[index];
      if (key === undefined) continue;
      this.#record({
        kind: 'get-result',
        atUs: this.#nowUs(),
        invocation,
        attempt,
        node: pending.node,
        key,
        capsule,
        isTogether: index > 0,
        ...(pending.isValidated === true && { isValidated: true }),
        ...(session.writes.has(key) && { beneath: newlyRead(pending.session, session, key) }),
      });
    }
  }

  #onWriteResult(
    pending: CacheRequest | undefined,
    { session, failure }: MessageOf<'cache.write-result'>,
  ): void {
    if (pending?.type !== 'cache.write' || failure !== undefined) return;
    const { key, node, write } = pending;
    const made = session.writes.get(key);
    if (made === undefined) return;
    // A lower bound: the commit may add dependencies.
    const capsule = ordersAcrossKeys(session.level)
      ? withDependencies(made, () => withoutKey(session.causalContext, key))
      : made;
    const { invocation, attempt } = session;
    this.#record({
      kind: 'write-result',
      atUs: this.#nowUs(),
      invocation,
      attempt,
      node,
      key,
      capsule,
      write,
    });
  }

  #onSecondPhase(writes: Merge['writes']): void {
    for (const [changed] of writes)
      if (changed.startsWith(WATCHED_PREFIX))
        this.#record({ kind: 'second-phase', atUs: this.#nowUs(), changed });
  }

  #onSent(writes: Merge['writes'], conditions?: Merge['conditions']): void {
    for (const [key, capsule] of writes) {
      const validatedBy = conditions?.get(key)?.validatedBy;
      const holder = validatedBy && nameOfHolder(validatedBy);
      this.#record({ kind: 'sent', atUs: this.#nowUs(), key, capsule, ...(holder && { holder }) });
    }
  }
}

const isOfNothing = ({ reads, writes, commitsAfter }: Session): boolean =>
  commitsAfter !== undefined && reads.size + writes.size === 0;

function newlyRead(before: Session, after: Session, key: Key): VectorClock | undefined {
  const [earlier, read] = [before.reads.get(key), after.reads.get(key)];
  if (read === undefined || read.isAhead === true) return undefined;
  const isKnown = earlier !== undefined && earlier.isAhead !== true;
  return isKnown && covers(earlier.version, read.version) ? undefined : read.version;
}

/** Records the arguments and values that user code receives. */
export const observerOf = (record: (entry: HistoryEntry) => void, nowUs: () => number) => ({
  called: ({ id: call, definition, arguments: values }: FunctionCall): void =>
    record({ kind: 'called', atUs: nowUs(), call, function: definition.name, values }),
  ended: (call: string, outcome: Outcome): void =>
    record({ kind: 'ended', atUs: nowUs(), call, outcome }),
  replied: (call: string, request: CloudRequest, reply: CloudReply): void => {
    if (reply.status === 'fetched' && request.type === 'fetch') {
      const { outcome } = reply;
      const body = outcome.type === 'error' ? outcome.message : outcome.body;
      const { url, method } = request.request;
      record({
        kind: 'fetched',
        atUs: nowUs(),
        call,
        url,
        body,
        ...(method === 'POST' && { isPost: true }),
      });
    }
    if (reply.status !== 'values') return;
    const { values } = reply;
    if (request.type === 'query' || request.type === 'count') {
      const { type: method, options } = request;
      record({
        kind: 'queried',
        atUs: nowUs(),
        call,
        method,
        options,
        ...pageIn(values[0] ?? '0'),
      });
      return;
    }
    if (request.type === 'list') {
      const { prefix, after, limit } = request;
      const keys = values.map((text) => String(JSON.parse(text ?? 'null')));
      record({ kind: 'listed', atUs: nowUs(), call, prefix, after, limit, keys });
      return;
    }
    const keys = keysOf(request);
    record({ kind: 'seen', atUs: nowUs(), call, operation: request.type, keys, values });
  },
});

function pageIn(text: string): Pick<QueriedEntry, 'rows' | 'count' | 'hasMore'> {
  const page: number | { rows: { key: Key; value: unknown }[]; cursor?: string } = JSON.parse(text);
  if (typeof page === 'number') return { rows: [], count: page, hasMore: false };
  const rows = page.rows.map(({ key, value }) => [key, JSON.stringify(value)] as const);
  return { rows, count: rows.length, hasMore: page.cursor !== undefined };
}

/** Which keys a function asks for. */
function keysOf(request: CloudRequest): readonly Key[] {
  switch (request.type) {
    case 'get':
      return request.keys;
    case 'siblings':
      return [request.key];
    default:
      return [];
  }
}
