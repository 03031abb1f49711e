/**
 * Describes a call of `cloud.start`, `cloud.resume` or `cloud.cancel`, for its event and for a replay.
 */
import type { CloudRequest } from '../../ports/function-host.ts';
import type { DeferredRequest } from '../../protocol/values/replay.ts';

export type Deferring = Extract<CloudRequest, { type: 'start' | 'resume' | 'cancel' }>;

export function deferredOf(request: Deferring): DeferredRequest {
  if (request.type === 'start') {
    const { name: target, values, at: startAt } = request;
    return { operation: 'start', target, arguments: Object.fromEntries(values), startAt };
  }
  const target = typeof request.run === 'string' ? request.run : JSON.stringify(request.run);
  return request.type === 'resume'
    ? {
        operation: 'resume',
        target,
        arguments: Object.fromEntries([[request.node, request.value]]),
      }
    : { operation: 'cancel', target, arguments: {}, takesFailed: request.takesFailed };
}
