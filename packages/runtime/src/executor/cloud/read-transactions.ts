/**
 * Divides a call at `serializable` that has written nothing into several read-only transactions, so that it
 * sees changes although its run cannot restart (docs/internals/commits.md#read-only-runs).
 *
 * A stream whose code does not write ends a transaction at each chunk. Any other such call ends one when it
 * polls, which is when it keeps reading a key again after pauses.
 */
import {
  clocksEqual,
  type Dependencies,
  droppable,
  type FunctionDefinition,
  hasChanges,
  type Key,
  NO_DEPENDENCIES,
  recordValidated,
  type Session,
  sessionAfterCommit,
  undroppable,
  type VectorClock,
  versionOf,
  versionsToValidate,
} from '@stormglass/core';
import type { CloudRequest } from '../../ports/function-host.ts';
import { isSafeRequest } from '../../protocol/values/outbound.ts';
import { type Call, type Transactions, whenAnswered } from '../attempt/local-attempt.ts';
import {
  type Answered,
  isQuery,
  isRepeated,
  isWaiting,
  keysReadBy,
  POLLING_ROUNDS,
} from './rereads.ts';

/** Without a pause, this many repeated reads count as polling. Fewer are a loop over ordinary items. */
const REREADS_MAX = 1_000;

/** Other objects than `cloud` can put too, such as a platform's binding to the store. */
const PUT = /\.\s*(?:put|putIfAbsent|put_if_absent)\s*\(/u;
const OTHER_WRITE = /cloud\s*\??\.\s*(?:delete|merge|update|invoke|start|resume|cancel)\b/u;
const hasWrite = (text: string): boolean => PUT.test(text) || OTHER_WRITE.test(text);
const writers = new WeakMap<FunctionDefinition, boolean>();

/**
 * Whether the function's source mentions a write. This decides only when locks are taken. If a function
 * writes after all, its earlier reads are validated.
 */
export function mentionsWrite(definition: FunctionDefinition): boolean {
  const { source, files = {} } = definition;
  const isWriter = writers.get(definition) ?? [source, ...Object.values(files)].some(hasWrite);
  writers.set(definition, isWriter);
  return isWriter;
}

/** The requests that change the store, or may do so through a callee or another run. */
const WRITES: ReadonlySet<CloudRequest['type']> = new Set([
  'put',
  'delete',
  'merge',
  'invoke',
  'start',
  'resume',
  'cancel',
]);

const isEffect = (request: CloudRequest): boolean =>
  request.type === 'send' || (request.type === 'fetch' && !isSafeRequest(request.request));

export interface TransactionWays {
  /** Validates the reads and releases the run's locks. `then` does not run if the attempt ends instead. */
  readonly endReads: (call: Call, reads: ReadonlyMap<Key, VectorClock>, then: () => void) => void;
  /** Tells the worker's cache that the attempt no longer needs the versions that it has read. */
  readonly unpin: (call: Call) => void;
}

type Cause = 'start' | 'commit' | 'chunk' | 'polling' | 'waiting';

export class ReadTransactions implements Transactions {
  isStreaming = false;
  readonly #call: Call;
  readonly #ways: TransactionWays;
  /**
   * The version of each key and range that an earlier transaction has read. A later write may depend on any
   * of them, so they become part of its transaction.
   */
  readonly #earlier = new Map<Key, VectorClock>();
  /** The versions that the commit before an early response has read or put. */
  readonly #beforeResponse = new Map<Key, VectorClock>();
  /** The number of keys and ranges in the previous transaction that read any. */
  #sizeBefore = 0;
  /**
   * Why this transaction began. A call that has only waited for a change wants the new values, so its reads
   * replace those in `#earlier`. Any other call may have used both, and must not write if they differ.
   */
  #cause: Cause = 'start';
  #hasPaused = false;
  #rereads = 0;
  /** How often the transaction has read a key again after a pause. */
  #rounds = 0;
  /** How many keys and ranges the transaction had read when a pause validated them and released its locks. */
  #sizeAtRelease: number | undefined;
  /** The released transaction that a request, a message or a chunk has ended, until the call reads again. */
  #interrupted: Answered | undefined;

  constructor(call: Call, ways: TransactionWays) {
    this.#call = call;
    this.#ways = ways;
  }

  needsNoLock(keys: readonly Key[]): boolean {
    const { session } = this.#call;
    // A transaction of one fresh read has nothing to be consistent with.
    const isFirst = session.reads.size === 0 && session.ranges === undefined;
    return (
      this.isStreaming &&
      this.#sizeBefore <= 1 &&
      keys.length === 1 &&
      isFirst &&
      !hasChanges(session)
    );
  }

  beforeChunk(then: () => void): void {
    this.#hasPaused = true;
    this.isStreaming = !mentionsWrite(this.#call.definition) && this.#mayEnd();
    if (this.isStreaming) this.#end('chunk', then);
    else then();
  }

  beforePause(then: () => void): void {
    const call = this.#call;
    this.#hasPaused = true;
    if (this.isStreaming) {
      if (this.#mayRelease()) this.#release(NO_DEPENDENCIES, () => undefined);
      then();
    } else if (this.#cause === 'waiting' && isWaiting(call))
      whenAnswered(call, () => this.#releaseIfUnchanged(then));
    else then();
  }

  /**
   * A loop that has found the same versions as in its last round will go on waiting, and its locks would
   * delay the change that it waits for. After a change the loop may have ended, and a write may follow.
   */
  #releaseIfUnchanged(then: () => void): void {
    const seen = versionsToValidate(this.#call.session) ?? NO_DEPENDENCIES;
    const isUnchanged = seen.entries().every(([key, version]) => {
      const earlier = this.#earlier.get(key);
      return earlier !== undefined && clocksEqual(earlier, version);
    });
    if (isUnchanged && this.#mayRelease()) {
      this.#sizeAtRelease = seen.size;
      this.#release(seen, then);
    } else then();
  }

  /** If the transaction has read as much as the last one, it will probably read no more. */
  #mayRelease(): boolean {
    const { local, session } = this.#call;
    const hasReadAll = (versionsToValidate(session)?.size ?? 0) >= this.#sizeBefore;
    return hasReadAll && (local.lockedKeys?.size ?? 0) > 0 && this.#mayEnd();
  }

  /** The session keeps its reads, so they are validated again if the transaction reads on or writes. */
  #release(toValidate: Dependencies, then: () => void): void {
    this.#call.local.lockedKeys?.clear();
    this.#ways.endReads(this.#call, toValidate, then);
  }

  beforeReturn(): void {
    this.#endIfReleased();
  }

  /**
   * Ends a transaction that has read nothing since a pause released its locks. Its reads were validated then,
   * and validating them again would fail the run if the awaited change has come meanwhile.
   */
  #endIfReleased(): void {
    const { local, session, queries } = this.#call;
    const size = this.#sizeAtRelease;
    if (size === undefined || versionsToValidate(session)?.size !== size) return;
    if (local.lockedKeys?.size !== 0 || !this.#mayEnd()) return;
    this.#interrupted = { session, queries: new Set(queries) };
    this.#beginNext('polling', size);
  }

  /**
   * A read that repeats the interrupted transaction begins the loop's next round. Any other read continues
   * that transaction, whose reads must be validated again, or the call could return values of two instants.
   * A stream is exempt, since each of its chunks is a transaction of its own.
   */
  #continueInterrupted(read: CloudRequest): void {
    const [call, interrupted] = [this.#call, this.#interrupted];
    this.#interrupted = undefined;
    if (interrupted === undefined || this.isStreaming || isRepeated(interrupted, read)) return;
    for (const [key, version] of versionsToValidate(interrupted.session) ?? [])
      call.session = recordValidated(call.session, key, version);
  }

  beforeReread(then: () => void): void {
    this.#rereads += 1;
    this.#rounds += Number(this.#hasPaused);
    this.#hasPaused = false;
    const wasPolling = this.#cause === 'polling' || this.#cause === 'waiting';
    const isPolling =
      this.#rounds >= (wasPolling ? 1 : POLLING_ROUNDS) || this.#rereads >= REREADS_MAX;
    if (!isPolling || !this.#mayEnd()) then();
    else this.#end(isWaiting(this.#call) ? 'waiting' : 'polling', then);
  }

  onRequest(request: CloudRequest): void {
    const call = this.#call;
    if (request.type === 'commit' || request.type === 'chunk' || isEffect(request))
      this.#endIfReleased();
    else if (isQuery(request) || keysReadBy(request).length > 0) this.#continueInterrupted(request);
    if (request.type === 'commit') this.#interrupted = undefined;
    if (request.type === 'commit' && request.isForResponse !== true) {
      [this.#rereads, this.#rounds, this.#sizeAtRelease] = [0, 0, undefined];
      if (this.#cause !== 'start') this.#cause = 'commit';
      this.#earlier.clear();
      this.#beforeResponse.clear();
    }
    if (WRITES.has(request.type)) this.isStreaming = false;
    // A stream and a loop that sends requests go on although a key changes.
    else if (!isEffect(request) || this.#cause !== 'waiting' || this.isStreaming) return;
    if (request.type === 'put' || request.type === 'delete') this.#noteReplaced(request.key);
    if (this.#earlier.size === 0) return;
    const newer = this.#cause === 'waiting' ? versionsToValidate(call.session) : undefined;
    for (const [key, version] of this.#earlier)
      if (newer?.has(key) !== true) call.session = recordValidated(call.session, key, version);
    this.#earlier.clear();
  }

  #noteReplaced(key: Key): void {
    const replaced = this.#beforeResponse.get(key);
    if (replaced === undefined) return;
    this.#beforeResponse.delete(key);
    const isReadAgain = versionsToValidate(this.#call.session)?.has(key) === true;
    if (!isReadAgain && !this.#earlier.has(key)) this.#earlier.set(key, replaced);
  }

  /** Background work is a transaction of its own, but it must not replace a value that it has not seen. */
  onCommittedForResponse(session: Session): void {
    this.#sizeAtRelease = undefined;
    for (const [key, version] of versionsToValidate(session) ?? []) {
      const own = session.writes.get(key);
      this.#earlier.delete(key);
      if (own === undefined || own.kind === 'register')
        this.#beforeResponse.set(key, own === undefined ? version : versionOf(own));
    }
  }

  /** Whether this call alone holds the run's session, and nothing in that session has to be committed. */
  #mayEnd(): boolean {
    const { callings, local, nesting, node, session, writesWaiting } = this.#call;
    const isAlone =
      nesting === undefined &&
      local.hasOneSink &&
      local.outgoing(node).isSink &&
      local.nestedInProgress === 0 &&
      callings?.isIdle !== false;
    return (
      isAlone && writesWaiting === 0 && !hasChanges(session) && session.reportedBy === undefined
    );
  }

  #end(cause: Cause, then: () => void): void {
    const call = this.#call;
    const { local } = call;
    whenAnswered(call, () => {
      const seen = versionsToValidate(call.session) ?? NO_DEPENDENCIES;
      const begin = (): void => {
        this.#beginNext(cause, seen.size);
        then();
      };
      const hasEnded = this.#cause !== 'start';
      const isUnlocked = hasEnded
        ? local.lockedKeys?.size === 0 && local.requestBases === undefined
        : local.attempt === 1 && local.early === undefined;
      if (isUnlocked && seen.size === 0 && call.session.isFresh === true) then();
      else if (isUnlocked && seen.size <= Number(hasEnded && this.isStreaming)) begin();
      else if (isUnlocked && seen.size === this.#sizeAtRelease) begin();
      else this.#ways.endReads(call, seen, begin);
    });
  }

  #beginNext(cause: Cause, size: number): void {
    const call = this.#call;
    const { local, session } = call;
    const next = sessionAfterCommit(undroppable(session));
    for (const [key, version] of versionsToValidate(session) ?? [])
      if (this.#cause === 'waiting' || !this.#earlier.has(key)) this.#earlier.set(key, version);
    this.#cause = cause;
    this.#sizeAtRelease = undefined;
    [this.#sizeBefore, this.#hasPaused, this.#rereads, this.#rounds] = [size, false, 0, 0];
    call.session = session.lasting === undefined ? next : droppable(next);
    call.queries?.clear();
    local.lockedKeys?.clear();
    local.requestBases = undefined;
    local.early = undefined;
    this.#ways.unpin(call);
  }
}
