/**
 * Orders the requests of a call that commits, or whose run cannot restart. A commit and a lock change the
 * call's session, so the later requests that need the session wait behind them.
 */
import { type Key, levelTraits, type Session, withRequirement } from '@stormglass/core';
import type { CloudReply, CloudRequest } from '../../ports/function-host.ts';
import type { Pieces } from '../../turns/pieces.ts';
import { StepQueue } from '../../turns/step-queue.ts';
import type { Call } from '../attempt/local-attempt.ts';
import type { OutboundCalls } from './outbound-calls.ts';

type Reply = (reply: CloudReply) => void;

interface Means {
  readonly pieces: Pieces;
  readonly outbound: OutboundCalls;
}

/** Whether the request reads or changes the session, or must not overtake one that does. */
const needsSession = ({ type }: CloudRequest): boolean =>
  type !== 'sleep' && type !== 'read' && type !== 'hmac' && type !== 'resumeUrl';

/** The key that the request is about to replace on the condition that it stays unchanged. */
function updatedKeyOf(request: CloudRequest, { level }: Session): Key | undefined {
  if (request.type === 'get') return request.isValidated === true ? request.keys[0] : undefined;
  const isWrite = request.type === 'put' || request.type === 'delete';
  return isWrite && levelTraits[level].validatesAll ? request.key : undefined;
}

export const mustTakeTurn = ({ local, inTurn }: Call, request: CloudRequest): boolean =>
  (request.type === 'commit' || (local.lockedKeys ?? inTurn) !== undefined) &&
  needsSession(request);

/** Calls `serve` when it is the request's turn. */
export function takeTurn(
  call: Call,
  { request, reply }: { readonly request: CloudRequest; readonly reply: Reply },
  { pieces, outbound }: Means,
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
