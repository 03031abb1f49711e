/**
 * Serves the `cloud` requests of user functions: reads and writes through the worker's cache, flushes
 * through the scheduler, mail through the messenger. Each reply of the cache extends the call's session.
 */
import {
  type AttemptId,
  attemptIdOf,
  type CapsuleOrAbsent,
  clocksEqual,
  type CloudRequestType,
  type EncodedValue,
  expiryFor,
  type Failure,
  groundTagOf,
  InFlightMap,
  joinGrounds,
  joinWatched,
  type Key,
  levelTraits,
  LISTED_TAG,
  localFailure,
  localName,
  type NodeId,
  type ProtocolStrategies,
  qualify,
  recordWriter,
  type Row,
  type Session,
  siblingsOf,
  traitsOfRequest,
  valueOf,
  versionOf,
  watchFailure,
  type WorkerId,
  writeOfSharedKey,
} from '@stormglass/core';
import {
  BULK_BYTES_MIN,
  BULK_KEYS_MIN,
  DECODED_LENGTH_MIN,
  WAITED_PUTS_MAX,
} from '../../limits.ts';
import { Requests } from '../../messaging/requests.ts';
import type { CloudReply, CloudRequest } from '../../ports/function-host.ts';
import type { Cancel } from '../../ports/timers.ts';
import type { Address } from '../../ports/transport.ts';
import type { DecodedValueOf, DecodedValues } from '../../ports/value-decoder.ts';
import { cacheAddress, SCHEDULER } from '../../protocol/address.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { WriteOperation } from '../../protocol/to-cache.ts';
import { reasonOf, type RestartReason } from '../../protocol/values/restart-reason.ts';
import { collectionText, isLargeCollection } from '../../turns/collection-texts.ts';
import { Pieces } from '../../turns/pieces.ts';
import { StepQueue } from '../../turns/step-queue.ts';
import { CallStream, listensFromStart } from './call-stream.ts';
import type { EffectGate } from './effect-gate.ts';
import { Flushes } from './flushes.ts';
import {
  mustTakeTurn,
  needsLockForRefusal,
  noteEarlyReads,
  takeTurn,
  withLocks,
} from './in-turn.ts';
import { expiryText, keptExpiryMs, onReadForUpdate } from './kept-expiry.ts';
import { type KeyLister } from './key-lister.ts';
import { KeyOrder } from '../attempt/key-order.ts';
import { awaited, type Call, type Callings, type LocalAttempt } from '../attempt/local-attempt.ts';
import type { Messenger } from './messenger.ts';
import type { OutboundCalls } from './outbound-calls.ts';
import { PutPipeline } from '../attempt/put-pipeline.ts';
import { qualifyRequest } from '../attempt/space-requests.ts';
import { CallQueries } from './call-queries.ts';
import type { Ownership } from '../../ports/ownership.ts';
import { hideExpired } from '../../time/hide-expired.ts';
import {
  beginsToWait,
  isQuery,
  isReread,
  keysReadBy,
  pollingKindOf,
  type QueryRequest,
  rereadVersions,
} from './rereads.ts';
import { ReplayedCalls, type ReplayedCallsOptions } from './replayed-calls.ts';

/** Longer than any function may run, and within the range of a timer. */
const SLEEP_MS_MAX = 24 * 60 * 60 * 1_000;

/** A function waits for the put of any value longer than this, so that a pipeline holds little memory. */
const PIPELINED_LENGTH_MAX = 64 * 1024;

type List = Extract<CloudRequest, { type: 'list' }>;
type Replacement = Extract<CloudRequest, { type: 'put' | 'delete' }>;
/** The fields of a get that say how the function asked. */
type Asked = Pick<
  MessageOf<'cache.get'>,
  'together' | 'allSiblings' | 'isValidated' | 'isOfQuery' | 'line'
> & { readonly isOfExpiry?: true | undefined };
/** The line of a request in the function's source, for its events. */
type Line = number | undefined;
type Get = Extract<CloudRequest, { type: 'get' }>;
type EffectRequest = Extract<CloudRequest, { type: CloudRequestType<{ hasEffect: true }> }>;
type Writer = Pick<Call, 'local' | 'path' | 'session'>;
type Reply = (reply: CloudReply) => void;
type Values = readonly (EncodedValue | undefined)[];
type ValuesOf = (found: readonly CapsuleOrAbsent[]) => Values;

/** A call, or a node that is about to be called, that waits for the values of a read. */
interface ValuesReader {
  readonly local: LocalAttempt;
  readonly isWaiting: () => boolean;
  readonly take: (values: Values) => void;
}

type GetResult = MessageOf<'cache.get-result'>;
/** In a replay, the values are `recorded`. */
type ArgumentsRead = Pick<GetResult, 'session' | 'found' | 'restart' | 'failure'> & {
  readonly recorded?: Values;
};
type WriteResult = MessageOf<'cache.write-result'>;

interface CloudApiOptions extends ReplayedCallsOptions {
  readonly worker: WorkerId;
  readonly incarnation: number;
  readonly effects: EffectGate;
  readonly messenger: Messenger;
  readonly outbound: OutboundCalls;
  readonly lister: KeyLister;
  readonly ring: Ownership;
  readonly decodedValueOf: DecodedValueOf | undefined;
  readonly address: Address;
  readonly strategies: ProtocolStrategies;
  readonly callingsOf: (call: Call) => Callings;
  readonly tellMismatch: (local: LocalAttempt, path: string, then: () => void) => void;
  /** Restarts an attempt that cannot continue consistently. The pending request gets no reply. */
  readonly restart: (call: Call, reason: RestartReason) => void;
}

export class CloudApi {
  readonly replayed: ReplayedCalls;
  readonly #options: CloudApiOptions;
  readonly #cache: Address;
  // The cache is in the same process, so gets and writes need neither retries nor timeouts.
  readonly #gets: Requests<GetResult>;
  readonly #writes: Requests<WriteResult>;
  readonly #flushes: Flushes;
  readonly #queries: CallQueries;
  /** Cancels the pending sleeps, scans and flushes of each call. */
  readonly #cancels = new InFlightMap<Call, Set<Cancel>>();
  readonly #pieces: Pieces;
  readonly #compacting = new Set<AttemptId>();
  /**
   * The last prefetched key that holds a lattice other than a register. The cache reports it before `send`
   * returns.
   */
  #lastOfOtherKind: Key | undefined;

  constructor(options: CloudApiOptions) {
    this.#options = options;
    this.#cache = cacheAddress(options.worker);
    this.#gets = new Requests(options.ports);
    this.#writes = new Requests(options.ports);
    this.#flushes = new Flushes({ ...options, cancelsOf: (call) => this.#cancelsOf(call) });
    this.#queries = new CallQueries({
      ...options,
      flushes: this.#flushes,
      cancelsOf: (call) => this.#cancelsOf(call),
      withLocks: (call, keys, then) =>
        call.local.locksReads
          ? withLocks(call, { keys, isRead: true }, options.outbound, then)
          : then(),
      readRows: (call, { keys, line }, then, refuse) =>
        this.#readRows(call, keys, line, then, refuse),
    });
    this.#pieces = new Pieces(options.ports.timers);
    this.replayed = new ReplayedCalls(options, this.#pieces);
  }

  onRequest(call: Call, request: CloudRequest, reply: Reply, askedAt = 0): void {
    const line = askedAt > 0 ? askedAt : undefined;
    const { space, writeBudget } = call.local;
    const refused = writeBudget?.take(request);
    if (refused !== undefined) reply(doneOr(refused));
    else if (call.recorded !== undefined)
      this.replayed.onRequest(call, request, reply, (then) =>
        this.#serve(call, request, then, line),
      );
    else {
      this.#accept(
        call,
        qualifyRequest(space, request),
        (answer) =>
          reply(answer.status === 'refused' ? doneOr(localFailure(space, answer.failure)) : answer),
        line,
      );
    }
  }

  #accept(call: Call, request: CloudRequest, reply: Reply, line?: Line): void {
    if (request.type === 'get') noteEarlyReads(call.local, request.keys);
    else if (request.type === 'siblings') noteEarlyReads(call.local, [request.key]);
    const misuse = noteShared(call.local, request);
    if (call.local.locksReads) this.#watchPolling(call, request);
    if (misuse !== undefined) reply(misuse);
    else if (mustTakeTurn(call, request)) {
      const turnOptions = { ...this.#options, pieces: this.#pieces, flushes: this.#flushes };
      takeTurn(call, { request, reply }, turnOptions, (inTurn) =>
        this.#afterPuts(call, request, inTurn, line),
      );
    } else this.#afterPuts(call, request, reply, line);
  }

  #watchPolling(call: Call, request: CloudRequest): void {
    const { ports, outbound } = this.#options;
    const kind = pollingKindOf(call, request);
    if (beginsToWait(call, kind)) outbound.reportWaiting(call);
    if (request.type === 'sleep' || request.type === 'fetch' || request.type === 'recv') {
      const { inTurn, transactions } = call;
      if (transactions !== undefined) inTurn?.add((next) => transactions.beforePause(next));
    } else if (call.local.lockedKeys === undefined && kind === 'reread') {
      const keys = isQuery(request) ? undefined : keysReadBy(request);
      const versions = rereadVersions(call, keys, ports.clock.nowUs());
      if (versions !== undefined) outbound.reportRereads(call, versions);
    }
  }

  #afterPuts(call: Call, request: CloudRequest, reply: Reply, line?: Line): void {
    const { pipeline } = call;
    if (pipeline === undefined) this.#serve(call, request, reply, line);
    else if (request.type === 'put' || request.type === 'delete')
      this.#enqueue(call, pipeline, request, reply, line);
    else {
      pipeline.afterPuts(() => {
        // A flush must not commit half of what the function believes it has written.
        if (
          pipeline.failure === undefined ||
          (request.type !== 'flush' && request.type !== 'commit')
        )
          this.#serve(call, request, reply, line);
        else reply(doneOr(pipeline.failure));
      });
    }
  }

  /** Reads the keys that a node's arguments refer to. `then` may run before this returns. */
  readArguments(
    local: LocalAttempt,
    { path: node, isTraced }: { readonly path: string; readonly isTraced: boolean },
    session: Session,
    keys: Key[],
    then: (result: ArgumentsRead) => void,
  ): void {
    if (local.start.isReplay) {
      this.replayed.readArguments(local, node, session, keys, (recorded) =>
        then({ session, found: [], recorded }),
      );
      return;
    }
    const message: MessageOf<'cache.get'> = {
      type: 'cache.get',
      request: this.#nextCacheRequest(),
      from: this.#options.address,
      executor: this.#options.executor,
      node,
      session,
      trace: isTraced,
      isOnlyCall: local.isOneCall,
      early: local.early,
      together: 0,
      keys,
    };
    noteEarlyReads(local, keys);
    this.#askCache(this.#gets, local, message, (result) =>
      then(
        local.start.stream === undefined
          ? result
          : { ...result, session: this.#withGrounds(result.session, keys, result.found) },
      ),
    );
  }

  #withGrounds(session: Session, keys: readonly Key[], found: readonly CapsuleOrAbsent[]): Session {
    const tags = found.values().flatMap((one, index) => {
      const [key = '', shown] = [keys[index], this.#shown(one)];
      const known = session.grounds?.get(key);
      if (known !== undefined && known !== LISTED_TAG) return [];
      return [[key, groundTagOf(shown === 'absent' ? undefined : valueOf(shown))] as const];
    });
    const grounds = joinGrounds(session.grounds, tags);
    return grounds === session.grounds ? session : { ...session, grounds };
  }

  /** Passes on the values that {@link readArguments} has found. `then` may run before this returns. */
  withArgumentValues(
    local: LocalAttempt,
    { session, found, recorded }: ArgumentsRead,
    keys: readonly Key[],
    then: (values: Values) => void,
  ): void {
    const reader = { local, isWaiting: () => !local.isCancelled, take: then };
    if (recorded !== undefined) then(recorded);
    else this.#withValues(found, (some) => this.#valuesFor(session, keys, some), reader);
  }

  /** The cache's decoded forms of values that were just read, each from the key at its index. */
  decodedValuesOf(keys: readonly (Key | undefined)[], values: Values): DecodedValues | undefined {
    const { decodedValueOf } = this.#options;
    if (decodedValueOf === undefined || !values.some(isLong)) return undefined;
    return values.map((text, index) => {
      const key = keys[index];
      return key !== undefined && isLong(text) ? decodedValueOf(key, text) : undefined;
    });
  }

  /**
   * Calls `done` once all writes and callees of a returned function, awaited or not, have ended, or a write
   * is refused.
   */
  whenWritten(call: Call, done: (failure: Failure | undefined) => void): void {
    if (call.inTurn === undefined) this.#whenWritten(call, done);
    else
      call.inTurn.afterSteps(() => {
        call.transactions?.beforeReturn();
        this.#whenWritten(call, done);
      });
  }

  #whenWritten(call: Call, done: (failure: Failure | undefined) => void): void {
    const { pipeline } = call;
    const then = (failure: Failure | undefined): void => {
      if (failure === undefined && call.callings !== undefined)
        call.callings.whenIdle(() => done(undefined));
      else done(failure);
    };
    const afterOthers = (): void => {
      if (call.writesWaiting === 0 || pipeline?.failure !== undefined) then(pipeline?.failure);
      else call.onWritten = then;
    };
    if (pipeline === undefined) afterOthers();
    else {
      pipeline.hasReturned = true;
      pipeline.afterPuts(afterOthers);
    }
  }

  /** Puts a sink's result under `key`, in the call's session. */
  storeResult(
    call: Call,
    key: Key,
    value: EncodedValue,
    then: (failure: Failure | undefined) => void,
  ): void {
    this.#sendWrite(
      call,
      key,
      { type: 'put', value },
      call.local.trace,
      undefined,
      ({ session, failure }) => {
        call.session = session;
        then(failure);
      },
    );
  }

  /** Like {@link storeResult}, for a sink that consists of nested calls. */
  store(writer: Writer, key: Key, value: EncodedValue, then: (result: WriteResult) => void): void {
    const message = this.#writeMessage(writer, key, { type: 'put', value }, writer.local.trace);
    this.#askCache(this.#writes, writer.local, message, then);
  }

  /** Lets later calls of the function read the writes of an invocation's only call before the commit. */
  exposeWrites(node: NodeId, session: Session): void {
    this.#options.ports.transport.send(this.#cache, { type: 'cache.returned', node, session });
  }

  /** Ends an attempt that has written nothing at the worker's cache, which releases its pins. */
  releaseAttempt({ invocation, attempt, trace }: LocalAttempt): void {
    this.#options.ports.transport.send(this.#cache, {
      type: 'cache.finish',
      invocation,
      attempt,
      final: true,
      isUncertain: false,
      committed: [],
      trace,
    });
  }

  /**
   * Stops further accesses by a call whose function has ended. Calls `then` once the replies to the accesses
   * in flight are in its session.
   */
  settle(call: Call, then: () => void): void {
    call.pipeline?.clear();
    call.keyOrder?.close();
    call.inTurn?.clear();
    call.onWritten = undefined;
    call.onSettled = () => undefined;
    call.callings?.abort();
    call.onSettled = then;
    if (call.unanswered === 0) then();
  }

  /** Frees the writer slots of the writes that `whole` has and `kept` lacks. */
  releaseWrites(kept: Session, whole: Session): void {
    const { invocation, attempt } = whole;
    const versions = [...whole.writes].flatMap(([key, capsule]) => {
      const left = kept.writes.get(key);
      return left === capsule ? [] : [{ key, dropped: versionOf(capsule), kept: versionOf(left) }];
    });
    const message = { type: 'cache.drop', invocation, attempt, versions } as const;
    this.#options.ports.transport.send(this.#cache, message);
  }

  /** Asks the cache to drop the stable reads from a finished session. `then` may run before this returns. */
  compactSession(session: Session, then: (compacted: Session) => void): void {
    const request = this.#nextCacheRequest();
    const message = { type: 'cache.end', request, from: this.#options.address, session } as const;
    const attempt = attemptIdOf(session);
    this.#compacting.add(attempt);
    this.#writes.send(this.#cache, message, (result) => {
      this.#compacting.delete(attempt);
      then(result.session);
    });
  }

  /** Whether the attempt's functions have ended, and its result waits for {@link compactSession}. */
  isCompacting(attempt: AttemptId): boolean {
    return this.#compacting.has(attempt);
  }

  onGetResult(message: GetResult): void {
    this.#gets.onReply(message.request, message);
  }

  onWriteResult(message: WriteResult): void {
    this.#writes.onReply(message.request, message);
  }

  onOtherKind({ key }: MessageOf<'cache.other-kind'>): void {
    this.#lastOfOtherKind = key;
  }

  onFlushed(message: MessageOf<'executor.flushed'>): void {
    this.#flushes.onFlushed(message);
  }

  /** Drops the queued accesses, sleeps and flushes of a call that has ended. */
  forget(call: Call): void {
    if (call.unanswered > 0) call.local.hasOpenAccesses = true;
    call.pipeline?.clear();
    call.keyOrder?.close();
    call.inTurn?.clear();
    call.lists?.clear();
    call.callings?.abort();
    for (const cancel of this.#cancels.get(call) ?? []) cancel();
    this.#cancels.delete(call);
  }

  close(): void {
    this.#pieces.close();
    for (const cancels of this.#cancels.values()) for (const cancel of cancels) cancel();
  }

  #enqueue(
    call: Call,
    pipeline: PutPipeline,
    request: Replacement,
    reply: Reply,
    line: Line,
  ): void {
    const { key } = request;
    const write = operationOf(call, request);
    const { ports, address } = this.#options;
    ports.transport.send(this.#cache, { type: 'cache.prefetch', from: address, key });
    // If a refusal is foreseeable, the function waits for this put, so that it can catch the error there.
    const mayBeRefused = this.#lastOfOtherKind === key || call.session.writes.has(key);
    const isLarge = write.type === 'put' && write.value.length > PIPELINED_LENGTH_MAX;
    const mustWait = mayBeRefused || pipeline.isFull || isLarge;
    pipeline.add((next) =>
      this.#write(call, key, write, line, (answer) => {
        if (mustWait) reply(answer);
        next(!mustWait && answer.status === 'refused' ? answer.failure : undefined);
      }),
    );
    if (!mustWait) reply({ status: 'done' });
  }

  #replace(call: Call, request: Replacement, reply: Reply, line: Line): void {
    const isAlone = call.writesWaiting === 0;
    this.#write(call, request.key, operationOf(call, request), line, reply);
    // Count only puts that the function awaits one at a time. Other puts already overlap.
    if (!isAlone || call.writesWaiting === 0) return;
    call.waitedPuts += 1;
    if (call.waitedPuts === WAITED_PUTS_MAX) call.pipeline = new PutPipeline(this.#pieces);
  }

  /** Notifies the scheduler once, when the call crosses the bulk threshold. */
  #reportIfBulk(call: Call, keys: number, bytes: number): void {
    if (call.bulkShare >= 1) return;
    call.bulkShare += keys / BULK_KEYS_MIN + bytes / BULK_BYTES_MIN;
    if (call.bulkShare < 1) return;
    const {
      local: { invocation, attempt },
      node,
      worker,
    } = call;
    this.#options.ports.transport.send(SCHEDULER, {
      type: 'scheduler.bulk',
      invocation,
      attempt,
      node,
      worker,
    });
  }

  #serve(call: Call, request: CloudRequest, reply: Reply, line: Line): void {
    if (hasEffect(request)) {
      const effect = this.#prepareEffect(call, request, reply, line);
      if (effect !== undefined) this.#options.effects.whenAllowed(call, effect);
      return;
    }
    switch (request.type) {
      case 'get':
        this.#read(call, request, line, reply, (found) => this.#answerOfGet(call, request, found));
        break;
      case 'siblings':
        this.#read(
          call,
          { ...request, keys: [request.key], allSiblings: true },
          line,
          reply,
          ([found]) => siblingValues(this.#shown(found)),
        );
        break;
      case 'query':
      case 'count':
        this.#query(call, request, reply, line);
        break;
      case 'list': {
        const listed = call.local.start.stream === undefined ? reply : notingGrounds(call, reply);
        if (levelTraits[call.session.level].validatesAll) this.#query(call, request, listed, line);
        else if (call.keyOrder === undefined) this.#list(call, request, listed, line);
        else call.keyOrder.flush(() => this.#list(call, request, listed, line));
        break;
      }
      case 'put':
      case 'delete':
        this.#replace(call, request, reply, line);
        break;
      case 'merge':
        this.#write(call, request.key, { type: 'merge', operand: request.operand }, line, reply);
        break;
      case 'invoke':
        (call.callings ??= this.#options.callingsOf(call)).invoke(request, reply);
        break;
      case 'start':
      case 'resume':
      case 'cancel':
        (call.callings ??= this.#options.callingsOf(call)).defer(request, reply);
        break;
      case 'watch':
        reply(doneOr(this.#watch(call, request.keys)));
        break;
      case 'sleep':
        this.#sleep(call, request.delayMs, reply);
        break;
      case 'fetch':
        this.#options.outbound.fetch(call, request, thenFresh(call, reply), line);
        break;
      case 'hmac':
        this.#options.outbound.hmac(call, request, (outcome) =>
          reply({ status: 'signed', outcome }),
        );
        break;
      case 'resumeUrl':
        this.#options.outbound.resumeUrl(call, request.node, reply, call.recorded && this.replayed);
        break;
      case 'chunk':
        (call.stream ??= this.#streamOf(call)).onChunk(request.chunk, reply);
        break;
      case 'read':
        this.#options.outbound.read(call, request, reply);
        break;
      case 'abort':
        this.#options.outbound.abort(call, request.id);
        reply({ status: 'done' });
        break;
      case 'recv':
        // Its timeout must not run while an earlier message of this call is held back.
        this.#options.effects.afterHeld(call, () =>
          call.mailbox.receive(request.timeoutMs, thenFresh(call, reply)),
        );
        break;
      default:
        request satisfies never;
    }
  }

  #watch(call: Call, keys: readonly Key[]): Failure | undefined {
    const watched = joinWatched(call.session.watched, keys);
    const failure = watchFailure(watched);
    if (failure === undefined) call.session = { ...call.session, watched };
    return failure;
  }

  /** Call before the function begins. */
  prepareStream(call: Call): void {
    if (listensFromStart(call)) (call.stream ??= this.#streamOf(call)).listen();
  }

  #streamOf(call: Call): CallStream {
    return new CallStream(call, {
      ask: (ask, then) =>
        (call.recorded ? this.replayed : this.#options.outbound).askCaller(call, ask, then),
      flush: (reply) => this.#afterPuts(call, { type: 'flush' }, reply),
      commit: (reply) => this.#accept(call, { type: 'commit', isForResponse: true }, reply),
      nowUs: () => this.#options.ports.clock.nowUs(),
    });
  }

  /** Returns the action that must wait for the scheduler's permission, or `undefined` if there is none. */
  #prepareEffect(
    call: Call,
    request: EffectRequest,
    reply: Reply,
    line: Line,
  ): (() => void) | undefined {
    switch (request.type) {
      case 'flush':
        // The scheduler performs the flush itself, so no permission is needed.
        if (call.keyOrder === undefined) this.#flushes.flush(call, reply);
        else call.keyOrder.flush(() => this.#flushes.flush(call, reply));
        return undefined;
      case 'commit':
        this.#flushes.commit(call, reply, line, request.isForResponse);
        return undefined;
      case 'send':
        return this.#options.messenger.accept(call, request, reply, line);
      default:
        return request satisfies never;
    }
  }

  #answerOfGet(call: Call, request: Get, found: readonly CapsuleOrAbsent[]): Values {
    const { keys, isValidated, isOfExpiry } = request;
    if (isValidated === true || isOfExpiry === true) {
      const key = keys[0] ?? '';
      const expiresAtMs = expiryFor(call.session, key, this.#shown(found[0]));
      if (isOfExpiry === true) return [expiryText(expiresAtMs)];
      onReadForUpdate(call, key, expiresAtMs);
    }
    return this.#valuesFor(call.session, keys, found);
  }

  #valuesFor(session: Session, keys: readonly Key[], found: readonly CapsuleOrAbsent[]): Values {
    const { valueFor } = this.#options.strategies;
    return found.map((one, index) => valueFor(session, keys[index] ?? '', this.#shown(one)));
  }

  #shown(found: CapsuleOrAbsent = 'absent'): CapsuleOrAbsent {
    return hideExpired(found, this.#options.ports.clock);
  }

  /**
   * Passes on the values of `found`. That is immediate, except that large sets and maps take several
   * event-loop turns.
   */
  #withValues(found: readonly CapsuleOrAbsent[], valuesOf: ValuesOf, reader: ValuesReader): void {
    if (!found.some(isLargeCollection)) {
      reader.take(valuesOf(found));
      return;
    }
    const { clock } = this.#options.ports;
    const { cpuBudget } = reader.local;
    const steps = valuesInSteps(found, valuesOf);
    const step = (): void => {
      const beganUs = clock.nowUs();
      const next = steps.next();
      if (cpuBudget !== undefined) cpuBudget.leftMs -= (clock.nowUs() - beganUs) / 1_000;
      if (next.done === true) reader.take(next.value);
      else this.#pieces.later(() => (reader.isWaiting() ? step() : steps.return([])));
    };
    step();
  }

  #list(call: Call, request: List, reply: Reply, line: Line): void {
    const { prefix, after, limit } = request;
    const { ports, lister } = this.#options;
    const listing = { prefix, after, limit, space: call.local.space, writes: call.session.writes };
    (call.lists ??= new StepQueue(this.#pieces)).add((next) => {
      const cancels = this.#cancelsOf(call);
      const beganUs = ports.clock.nowUs();
      const cancel = lister.list(listing, (listed) => {
        cancels.delete(cancel);
        if (listed.ok) {
          const keys = listed.value;
          call.traceBudget?.listed({
            prefix,
            after,
            limit,
            count: keys.length,
            keys: [...keys],
            durationUs: ports.clock.nowUs() - beganUs,
            line,
          });
          reply({ status: 'values', values: keys.map((key) => JSON.stringify(key)) });
        } else reply(doneOr(listed.failure));
        next();
      });
      cancels.add(cancel);
    });
  }

  /** A query reads its rows only after its scan, so the call's later accesses wait until it is answered. */
  #query(call: Call, request: QueryRequest, reply: Reply, line: Line): void {
    (call.keyOrder ??= new KeyOrder(this.#pieces)).alone((end) =>
      this.#queries.ask(
        call,
        request,
        (answer) => {
          reply(answer);
          end();
        },
        line,
      ),
    );
  }

  #readRows(
    call: Call,
    keys: readonly Key[],
    line: Line,
    then: (rows: readonly Row[]) => void,
    refuse: Reply,
  ): void {
    let expiries: readonly (number | undefined)[] = [];
    const valuesOf: ValuesOf = (found) => {
      expiries = found.map((one, at) => expiryFor(call.session, keys[at] ?? '', this.#shown(one)));
      return this.#valuesFor(call.session, keys, found);
    };
    const onReply: Reply = (reply) =>
      reply.status === 'values'
        ? then(keys.map((key, at) => ({ key, value: reply.values[at], expiresAtMs: expiries[at] })))
        : refuse(reply);
    const repeated = call.local.locksReads ? keys.filter((key) => isReread(call.session, key)) : [];
    for (const key of repeated) call.rereads?.keys.add(key);
    this.#sendRead(
      call,
      keys,
      { together: call.readGroup, isOfQuery: true, line },
      onReply,
      valuesOf,
    );
  }

  #sleep(call: Call, delayMs: number, reply: Reply): void {
    const cancels = this.#cancelsOf(call);
    const { timers } = this.#options.ports;
    const wake = (): void => {
      cancels.delete(cancel);
      reply({ status: 'done' });
    };
    // A function's `setImmediate` is a sleep of zero, and packages call it in loops.
    const cancel: Cancel =
      delayMs === 0 && timers.immediately !== undefined
        ? timers.immediately(wake)
        : timers.after(Math.min(delayMs, SLEEP_MS_MAX), wake);
    cancels.add(cancel);
  }

  #read(
    call: Call,
    {
      keys,
      isWithPrevious,
      allSiblings,
      isValidated,
      isOfExpiry,
    }: Omit<Get, 'type'> & Pick<Asked, 'allSiblings'>,
    line: Line,
    reply: Reply,
    valuesOf: ValuesOf,
  ): void {
    if (isWithPrevious !== true) call.readGroup += 1;
    const asked = { together: call.readGroup, allSiblings, isValidated, isOfExpiry, line };
    if (call.keyOrder === undefined) this.#sendRead(call, keys, asked, reply, valuesOf);
    else call.keyOrder.read(keys, () => this.#sendRead(call, keys, asked, reply, valuesOf));
  }

  #sendRead(
    call: Call,
    keys: readonly Key[],
    { together, allSiblings, isValidated, isOfQuery, isOfExpiry, line }: Asked,
    reply: Reply,
    valuesOf: ValuesOf,
  ): void {
    const base = call.session;
    const trace = call.traceBudget?.take('cache.read', keys.length) ?? false;
    const { path: node, local } = call;
    const message: MessageOf<'cache.get'> = {
      type: 'cache.get',
      request: this.#nextCacheRequest(),
      from: this.#options.address,
      executor: call.executor,
      node,
      session: base,
      trace,
      isOnlyCall: local.isOneCall,
      early: local.early,
      line,
      together,
      ...(allSiblings === true && { allSiblings }),
      ...(isValidated === true && { isValidated }),
      ...(isOfQuery === true && { isOfQuery }),
      keys: [...keys],
    };
    this.#reportIfBulk(call, keys.length, 0);
    const onResult = (result: GetResult): void => {
      // The call has ended, so the reply and its session are discarded.
      if (!call.local.calls.has(call)) return;
      if (!this.#joinSession(call, base, result.session)) return;
      if (local.start.stream !== undefined)
        call.session = this.#withGrounds(call.session, keys, result.found);
      if (isValidated === true)
        for (const key of keys)
          (call.updates ??= new Map()).set(key, versionOf(base.writes.get(key)));
      if (result.restart !== undefined) this.#options.restart(call, result.restart);
      else if (result.failure !== undefined) reply({ status: 'refused', failure: result.failure });
      // Bypass `#withValues`, which would answer with the text of a large set instead of its expiry.
      else if (isOfExpiry === true) reply({ status: 'values', values: valuesOf(result.found) });
      else {
        this.#withValues(result.found, valuesOf, {
          local: call.local,
          isWaiting: () => call.local.calls.has(call),
          take: (values) => {
            const bytes = values.reduce((sum, value) => sum + (value?.length ?? 0), 0);
            this.#reportIfBulk(call, 0, bytes);
            reply({ status: 'values', values, decoded: this.decodedValuesOf(keys, values) });
          },
        });
      }
    };
    this.#askCache(this.#gets, local, message, awaited(call, onResult));
  }

  /**
   * A session keeps one version of each key, but a `lattice-mismatch` may rest on a second one. So such a
   * reply is held until the scheduler knows of it. A run that waits for locks locks the key instead.
   */
  #askCache<Result extends GetResult | WriteResult>(
    requests: Requests<Result>,
    local: LocalAttempt,
    message: MessageOf<'cache.get' | 'cache.write'>,
    then: (result: Result) => void,
  ): void {
    requests.send(this.#cache, message, (result) => {
      const isMismatch = result.failure?.type === 'lattice-mismatch';
      if (isMismatch && local.locksReads && local.lockedKeys === undefined)
        this.#options.tellMismatch(local, message.node, () => then(result));
      else then(result);
    });
  }

  /** Gets and writes share one sequence: the simulator's recorder pairs replies by number alone. */
  #nextCacheRequest(): number {
    return this.#gets.nextNumber();
  }

  #sendWrite(
    call: Call,
    key: Key,
    write: WriteOperation,
    trace: boolean,
    line: Line,
    then: (result: WriteResult) => void,
  ): void {
    const message = this.#writeMessage(call, key, write, trace, line);
    this.#askCache(this.#writes, call.local, message, awaited(call, then));
  }

  #writeMessage(
    { local, path: node, session }: Writer,
    key: Key,
    write: WriteOperation,
    trace: boolean,
    line?: Line,
  ): MessageOf<'cache.write'> {
    return {
      type: 'cache.write',
      request: this.#nextCacheRequest(),
      from: this.#options.address,
      executor: this.#options.executor,
      node,
      session,
      trace,
      isOnlyCall: local.isOneCall,
      early: local.early,
      line,
      key,
      write,
    };
  }

  #write(call: Call, key: Key, write: WriteOperation, line: Line, reply: Reply): void {
    const trace = call.traceBudget?.take('cache.write') ?? false;
    this.#reportIfBulk(call, 1, write.type === 'put' ? write.value.length : 0);
    call.writesWaiting += 1;
    call.keyOrder ??= new KeyOrder(this.#pieces);
    call.keyOrder.write(key, (end) => {
      if (isOvertaken(call, key, write)) call.session = { ...call.session, putSideBySide: key };
      const send = (): void => {
        const base = call.session;
        const hadLock = call.local.lockedKeys?.has(key) === true;
        this.#sendWrite(call, key, write, trace, line, ({ session, failure }) => {
          if (needsLockForRefusal(call, key, { session: base, hadLock }, { session, failure })) {
            withLocks(call, { keys: [key], isRead: false }, this.#options.outbound, () => {
              if (call.onSettled === undefined) send();
            });
            return;
          }
          call.writesWaiting -= 1;
          call.flushedWrites?.noteWritten(key);
          const next = failure === undefined ? recordWriter(session, key, call.path) : session;
          if (this.#joinSession(call, base, next))
            end(() => this.#answerWrite(call, failure, reply));
        });
      };
      send();
    });
  }

  #answerWrite(call: Call, failure: Failure | undefined, reply: Reply): void {
    const { onWritten, pipeline } = call;
    if (pipeline?.hasReturned === true) pipeline.failure ??= failure;
    if (onWritten === undefined) reply(doneOr(failure));
    else if (call.writesWaiting === 0 || failure !== undefined) {
      call.onWritten = undefined;
      onWritten(failure);
    }
  }

  /**
   * Joins a reply's session into the call's; requests of one function may overlap. If their reads conflict,
   * restarts the attempt and returns false.
   */
  #joinSession(call: Call, base: Session, next: Session): boolean {
    if (next === base || next === call.session) return true;
    if (call.session === base) {
      call.session = next;
      return true;
    }
    const merged = this.#options.strategies.mergeSessions([call.session, next], true);
    call.session = merged.session;
    const [conflict] = merged.conflicts;
    if (conflict === undefined) return true;
    const cause = `${call.path} read ${conflict} in incompatible versions.`;
    this.#options.restart(call, reasonOf(merged, cause));
    return false;
  }

  #cancelsOf(call: Call): Set<Cancel> {
    const cancels = this.#cancels.get(call) ?? new Set();
    this.#cancels.set(call, cancels);
    return cancels;
  }
}

/**
 * Encodes large collections over several steps. All other values are computed in the first step, since they
 * depend on the session at that moment.
 */
function* valuesInSteps(
  found: readonly CapsuleOrAbsent[],
  valuesOf: ValuesOf,
): Generator<undefined, Values> {
  const values = [...valuesOf(found.map((one) => (isLargeCollection(one) ? 'absent' : one)))];
  for (const [index, value] of found.entries()) {
    if (!isLargeCollection(value)) continue;
    const first = found.indexOf(value);
    values[index] = first < index ? values[first] : yield* collectionText(value);
  }
  return values;
}

/**
 * A response or a message may tell of a write that happened after the run began. So a serializable session
 * reads from storage afterwards, or it could be ordered before that write.
 */
const thenFresh = (call: Call, reply: Reply): Reply =>
  call.local.locksReads
    ? (answer) => {
        if (call.session.isFresh !== true) call.session = { ...call.session, isFresh: true };
        reply(answer);
      }
    : reply;

/** Records the keys of a read with `{ shared: true }`, and refuses a write of such a key. */
function noteShared(local: LocalAttempt, request: CloudRequest): CloudReply | undefined {
  if (request.type === 'get' && request.isShared === true)
    for (const key of request.keys) (local.sharedKeys ??= new Set()).add(key);
  const isWrite = request.type === 'put' || request.type === 'delete' || request.type === 'merge';
  if (!isWrite || local.sharedKeys?.has(request.key) !== true) return undefined;
  return doneOr(writeOfSharedKey(localName(request.key)));
}

const isLong = (text: EncodedValue | undefined): text is EncodedValue =>
  text !== undefined && text.length >= DECODED_LENGTH_MIN;

const hasEffect = (request: CloudRequest): request is EffectRequest =>
  request.type !== 'abort' &&
  request.type !== 'chunk' &&
  request.type !== 'read' &&
  traitsOfRequest(request.type).hasEffect;

/** Whether the put of an update would replace a write, such as a callee's, that came after its read. */
function isOvertaken({ updates, session }: Call, key: Key, write: WriteOperation): boolean {
  const read = write.type === 'put' && write.isValidated === true ? updates?.get(key) : undefined;
  return read !== undefined && !clocksEqual(read, versionOf(session.writes.get(key)));
}

function operationOf(call: Call, request: Replacement): WriteOperation {
  if (request.type === 'delete') return { type: 'delete' };
  const { type, value, ttlMs, isValidated } = request;
  if (isValidated === true) {
    const expiresAtMs = keptExpiryMs(call, request);
    return {
      type,
      value,
      isValidated,
      ...(expiresAtMs === undefined ? { ttlMs } : { expiresAtMs }),
    };
  }
  return ttlMs === undefined ? { type, value } : { type, value, ttlMs };
}

const doneOr = (failure: Failure | undefined): CloudReply =>
  failure === undefined ? { status: 'done' } : { status: 'refused', failure };

const siblingValues = (found: CapsuleOrAbsent | undefined): readonly EncodedValue[] => {
  if (found === undefined || found === 'absent') return [];
  if (found.kind !== 'register') {
    const value = valueOf(found);
    return value === undefined ? [] : [value];
  }
  return siblingsOf(found).flatMap(({ value }) => (value === null ? [] : [value]));
};

/** Adds the keys of a listing to those on which a watch rests, and then replies. */
const notingGrounds =
  (call: Call, reply: Reply): Reply =>
  (answer) => {
    if (answer.status === 'values') {
      const tags = answer.values
        .values()
        .map(
          (text) =>
            [qualify(call.local.space, String(JSON.parse(text ?? '""'))), LISTED_TAG] as const,
        );
      call.session = { ...call.session, grounds: joinGrounds(call.session.grounds, tags) };
    }
    reply(answer);
  };
