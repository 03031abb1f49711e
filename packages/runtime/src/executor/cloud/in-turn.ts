/**
 * Serializes the requests of a call that commits, whose run cannot restart, or that has read an early value.
 * A commit or a lock changes the call's session, and a read may have to wait until an early value is durable.
 * Later requests that need the session wait behind them.
 */
import { type Key, levelTraits, type Session, withRequirement } from '@stormglass/core';
import type { CloudReply, CloudRequest } from '../../ports/function-host.ts';
import type { Pieces } from '../../turns/pieces.ts';
import { StepQueue } from '../../turns/step-queue.ts';
import type { Call, LocalAttempt } from '../attempt/local-attempt.ts';
import type { Flushes } from './flushes.ts';
import type { OutboundCalls } from './outbound-calls.ts';

type Reply = (reply: CloudReply) => void;

interface TurnOptions {
  readonly pieces: Pieces;
  readonly outbound: OutboundCalls;
  readonly flushes: Flushes;
}

/** Whether the request reads or changes the session, or must not overtake a request that does. */
const needsSession = ({ type }: CloudRequest): boolean =>
  type !== 'sleep' && type !== 'read' && type !== 'hmac' && type !== 'resumeUrl';

/** The key that the request is about to replace with a validated write, if any. */
function updatedKeyOf(request: CloudRequest, { level }: Session): Key | undefined {
  if (request.type === 'get') return request.isValidated === true ? request.keys[0] : undefined;
  const isWrite = request.type === 'put' || request.type === 'delete';
  return isWrite && levelTraits[level].validatesAll ? request.key : undefined;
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
  return request.type === 'list' || request.type === 'query' || request.type === 'count';
}

export function mustTakeTurn(call: Call, request: CloudRequest): boolean {
  if (request.type === 'commit' || needsEarlySaves(call, request)) return true;
  return (call.local.lockedKeys ?? call.inTurn) !== undefined && needsSession(request);
}

/** Calls `serve` when it is the request's turn. */
export function takeTurn(
  call: Call,
  { request, reply }: { readonly request: CloudRequest; readonly reply: Reply },
  { pieces, outbound, flushes }: TurnOptions,
  serve: (reply: Reply) => void,
): void {
  (call.inTurn ??= new StepQueue(pieces)).add((next) => {
    const { lockedKeys } = call.local;
    const key = updatedKeyOf(request, call.session);
    call.commits?.onRequest(request);
    if (request.type === 'commit') {
      serve((answer) => {
        reply(answer);
        next();
      });
    } else if (needsEarlySaves(call, request)) {
      flushes.afterEarlyValues(call, () => {
        if (call.onSettled === undefined) serve(reply);
        next();
      });
    } else if (key === undefined || lockedKeys?.has(key) !== false) {
      serve(reply);
      next();
    } else {
      // The run must not lose this update, so it needs the key's lock and its newest version.
      outbound.lock(call, key, (version) => {
        lockedKeys.add(key);
        if (version !== undefined) call.session = withRequirement(call.session, key, version, true);
        if (call.onSettled === undefined) serve(reply);
        next();
      });
    }
  });
}
