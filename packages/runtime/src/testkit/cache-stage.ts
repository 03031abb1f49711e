/**
 * The cache of worker w1 on a {@link RoleStage}. The test plays its executor, the scheduler and storage.
 */
import {
  type Capsule,
  type CapsuleOrAbsent,
  type ConsistencyLevel,
  type Dependencies,
  EMPTY_CLOCK,
  type Key,
  must,
  NO_DEPENDENCIES,
  registerOf,
  type Session,
  startSession,
  valueOf,
  type VectorClock,
} from '@stormglass/core';
import { Cache, type CacheOptions } from '../cache/cache.ts';
import { keysOfGet } from '../protocol/get-keys.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import type { WriteOperation } from '../protocol/to-cache.ts';
import { RoleStage } from './role-stage.ts';

interface StageOptions extends Partial<CacheOptions> {
  /** The registration that storage's replies name. Without one the cache holds no lease. */
  readonly registration?: number;
  /** Whether accesses emit events. Default true. */
  readonly trace?: boolean;
}

/** A register with one dotted write of a string. */
export const causal = (
  value: string,
  dot: readonly [string, number],
  more: { context?: VectorClock; dependencies?: Dependencies } = {},
): Capsule =>
  registerOf({
    writer: dot[0],
    counter: dot[1],
    timestamp: dot[1],
    context: more.context ?? EMPTY_CLOCK,
    dependencies: more.dependencies ?? NO_DEPENDENCIES,
    value: JSON.stringify(value),
  });

export class CacheStage extends RoleStage {
  cache: Cache;
  readonly #options: StageOptions;
  #lastRequest = 0;

  constructor(options: StageOptions = {}) {
    super();
    this.#options = options;
    this.cache = this.#start(options);
  }

  /** Replaces the cache with a new one, as when the worker's process restarts. */
  restart(incarnation: number): void {
    this.cache.close();
    this.cache = this.#start({ ...this.#options, incarnation });
  }

  session(level: ConsistencyLevel, invocation = 'i1'): Session {
    return startSession({ invocation, attempt: 1, level });
  }

  get(session: Session, ...keys: Key[]): void {
    this.sendGet(session, keys);
  }

  sendGet(session: Session, keys: Key[], node = 'n', isOnlyCall = false): void {
    this.cache.receive({ type: 'cache.get', ...this.#access(session, node), isOnlyCall, keys });
  }

  sendWrite(session: Session, key: Key, write: WriteOperation, node = 'n'): void {
    this.cache.receive({ type: 'cache.write', ...this.#access(session, node), key, write });
  }

  /** Completes a write and returns the new session; throws on refusal. A fetch of the key gets `found`. */
  write(
    session: Session,
    key: Key,
    write: WriteOperation,
    node = 'n',
    found: CapsuleOrAbsent = 'absent',
  ): Session {
    this.sendWrite(session, key, write, node);
    this.store(key, found);
    const result = must(this.take('cache.write-result')[0], 'the write was answered');
    if (result.failure !== undefined) throw new Error(result.failure.detail);
    return result.session;
  }

  /** Takes the requests to storage, as one for each key. */
  takeFetches(): MessageOf<'storage.get'>[] {
    return this.take('storage.get').flatMap((message) =>
      keysOfGet(message).map((key) => ({ ...message, key, moreKeys: undefined })),
    );
  }

  /** Replies to the pending fetches of one key, and returns their number. */
  store(key: Key, found: CapsuleOrAbsent): number {
    const fetches = this.takeFetches();
    const ofKey = fetches.filter((message) => message.key === key);
    for (const message of fetches) {
      if (message.key !== key) this.sent.push({ to: 'storage/s1', message });
    }
    for (const message of ofKey) this.reply(message, found);
    return ofKey.length;
  }

  reply({ request, key }: MessageOf<'storage.get'>, found: CapsuleOrAbsent): void {
    this.cache.receive({
      type: 'storage.get-result',
      request,
      from: 'storage/s1',
      keyspace: 'user',
      key,
      found,
      registration: this.#options.registration,
    });
  }

  /** Acknowledges renewals, by default all pending ones, and returns them. */
  registered(
    more: Partial<MessageOf<'cache.registered'>> = {},
    renewals = this.take('storage.register'),
  ): MessageOf<'storage.register'>[] {
    for (const { round } of renewals) {
      this.cache.receive({
        type: 'cache.registered',
        from: 'storage/s1',
        registration: 1,
        round,
        isRenewed: true,
        newer: [],
        stable: new Map(),
        ...more,
      });
    }
    return renewals;
  }

  push(key: string, capsule: Capsule): void {
    this.cache.receive({ type: 'cache.update', from: 'storage/s1', key, capsule });
  }

  finish(invocation: string, committed: [string, Capsule][] = [], isUncertain = false): void {
    this.cache.receive({
      type: 'cache.finish',
      isUncertain,
      invocation,
      attempt: 1,
      final: true,
      committed,
      trace: false,
    });
  }

  /** Takes the encoded values of all reads answered so far. */
  values(): (string | undefined)[] {
    return this.take('cache.get-result').flatMap(({ found }) =>
      found.map((capsule) => (capsule === 'absent' ? undefined : valueOf(capsule))),
    );
  }

  outcomes(): string[] {
    return this.emitted.flatMap((event) => (event.kind === 'cache.read' ? [event.outcome] : []));
  }

  #access(session: Session, node: string) {
    this.#lastRequest += 1;
    const { trace = true } = this.#options;
    return {
      request: this.#lastRequest,
      from: 'executor/w1/e1',
      executor: 'w1/e1',
      node,
      session,
      trace,
    };
  }

  #start(options: StageOptions): Cache {
    const ring = { nodes: ['s1'], ownerOf: () => 's1' };
    return new Cache({ worker: 'w1', incarnation: 7, ports: this.ports, ring, ...options });
  }
}
