/**
 * Serializes the requests of a call that commits, whose run cannot restart, or that has read an early value.
 * A commit or a lock changes the call's session, and a read may have to wait until an early value is durable.
 * Later requests that need the session wait behind them.
 */
import { type Failure, type Key, levelTraits, type Session } from '@stormglass/core';
import type { CloudReply, CloudRequest } from '../../ports/function-host.ts';
import type { Pieces } from '../../turns/pieces.ts';
import { StepQueue } from '../../turns/step-queue.ts';
import type { Call, LocalAttempt } from '../attempt/local-attempt.ts';
import type { Flushes } from './flushes.ts';
import type { OutboundCalls } from './outbound-calls.ts';
import { listensFromStart } from './call-stream.ts';
import { ReadTransactions } from './read-transactions.ts';
import { isQuery, isRepeated, keysReadBy } from './rereads.ts';

type Reply = (reply: CloudReply) => void;

interface TurnOptions {
  readonly pieces: Pieces;
  readonly outbound: OutboundCalls;
  readonly flushes: Flushes;
}

/** Whether the request reads or changes the session, or must not overtake a request that does. */
const needsSession = ({ type }: CloudRequest): boolean =>
  type !== 'sleep' && type !== 'read' && type !== 'hmac' && type !== 'resumeUrl';

/** The keys that a run that waits for locks has to lock before the request is served. */
function keysToLock({ local, session, transactions }: Call, request: CloudRequest): readonly Key[] {
  if (request.type === 'put' || request.type === 'delete')
    return levelTraits[session.level].validatesAll ? [request.key] : [];
  if (request.type === 'get' && request.isValidated === true) return request.keys;
  const keys = local.locksReads ? keysReadBy(request) : [];
  return transactions?.needsNoLock(keys) === true ? [] : keys;
}

/**
 * Whether a refused write must be sent again under the key's lock. A merge takes no lock, but the commit
 * validates the version that refused it, and a run that waits for locks must not lose a validation.
 */
export function needsLockForRefusal(
  call: Call,
  key: Key,
  sent: { readonly session: Session; readonly hadLock: boolean },
  reply: { readonly session: Session; readonly failure?: Failure | undefined },
): boolean {
  const { local, onSettled } = call;
  if (reply.failure === undefined || local.lockedKeys === undefined || sent.hadLock) return false;
  const isNewlyValidated =
    reply.session.validated?.has(key) === true && sent.session.validated?.has(key) !== true;
  return isNewlyValidated && onSettled === undefined && local.calls.has(call);
}

/** Whether the request is a part of a response that goes to the caller while the function continues. */
const isLivePart = (call: Call, request: CloudRequest): boolean =>
  request.type === 'chunk' &&
  (request.chunk.kind === 'event' || request.chunk.kind === 'bytes') &&
  call.local.locksReads &&
  listensFromStart(call);

/**
 * Calls `then` once the run holds the locks of these keys or ranges, if it waits for locks. `then` does not
 * run once the call has ended.
 * @param isRead the call is about to read them, and may share their locks
 */
export function withLocks(
  call: Call,
  { keys, isRead }: { readonly keys: readonly Key[]; readonly isRead: boolean },
  outbound: OutboundCalls,
  then: () => void,
): void {
  const { lockedKeys, sharedKeys } = call.local;
  const missing = lockedKeys === undefined ? [] : keys.filter((key) => !lockedKeys.has(key));
  const isPromised = missing.every((key) => sharedKeys?.has(key) === true);
  const isShared = isRead && (isPromised || call.transactions?.isStreaming === true);
  if (missing.length === 0) then();
  else outbound.lock(call, missing, isShared, then);
}

/** Call before the attempt reads these keys. */
export function noteEarlyReads(local: LocalAttempt, keys: readonly Key[]): void {
  const { early, earlyStatus } = local;
  if (early !== undefined && earlyStatus === 'unread' && keys.some((key) => early.has(key)))
    local.earlyStatus = 'read';
}

/**
 * Whether the request must wait until the early values are durable. It could otherwise miss another write of
 * the commit that produced an early value, such as the item that a counter refers to. A validated read need
 * not wait, since the run's own commit would be refused in that case.
 */
function needsEarlySaves({ local, session }: Call, request: CloudRequest): boolean {
  const { early, earlyStatus } = local;
  if (early === undefined || earlyStatus !== 'read') return false;
  const isOther = (key: Key): boolean =>
    !early.has(key) && !session.writes.has(key) && !levelTraits[session.level].validatesAll;
  if (request.type === 'get') return request.isValidated !== true && request.keys.some(isOther);
  if (request.type === 'siblings') return isOther(request.key);
  return isQuery(request);
}

export function mustTakeTurn(call: Call, request: CloudRequest): boolean {
  if (request.type === 'commit' || needsEarlySaves(call, request) || isLivePart(call, request))
    return true;
  return (call.local.lockedKeys ?? call.inTurn) !== undefined && needsSession(request);
}

/** Calls `serve` when it is the request's turn. */
export function takeTurn(
  call: Call,
  { request, reply }: { readonly request: CloudRequest; readonly reply: Reply },
  { pieces, outbound, flushes }: TurnOptions,
  serve: (reply: Reply) => void,
): void {
  const { local } = call;
  if (local.locksReads)
    call.transactions ??= new ReadTransactions(call, {
      endReads: (...asked) => outbound.endReads(...asked),
      unpin: () => flushes.unpin(call),
    });
  (call.inTurn ??= new StepQueue(pieces)).add((next) => {
    const { transactions } = call;
    const serveNow = (): void => {
      if (call.onSettled === undefined) serve(reply);
      next();
    };
    const lockAndServe = (): void => {
      const isRead =
        request.type === 'siblings' || (request.type === 'get' && request.isValidated !== true);
      withLocks(call, { keys: keysToLock(call, request), isRead }, outbound, serveNow);
    };
    call.commits?.onRequest(request);
    transactions?.onRequest(request);
    if (request.type === 'commit') {
      serve((answer) => {
        reply(answer);
        next();
      });
    } else if (needsEarlySaves(call, request)) flushes.afterEarlyValues(call, serveNow);
    else if (transactions === undefined) lockAndServe();
    else if (isLivePart(call, request)) transactions.beforeChunk(serveNow);
    else if (local.lockedKeys !== undefined && isRepeated(call, request))
      transactions.beforeReread(lockAndServe);
    else lockAndServe();
  });
}
