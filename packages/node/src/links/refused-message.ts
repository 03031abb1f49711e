/**
 * A message that is too large for a link is not sent. An attempt that needs the message fails without a
 * retry, because the retry would produce the same size.
 */
import type { LinkFrame, RoleMessage } from '@stormglass/runtime';
import { FRAME_BYTES_MAX, FrameTooLarge } from './framing.ts';

const MEGABYTE = 1024 * 1024;

/**
 * The failure to report to the scheduler, or `undefined` if the frame is no oversized part of an
 * attempt.
 */
export function failureOfRefused(frame: LinkFrame, cause: unknown): RoleMessage | undefined {
  if (!(cause instanceof FrameTooLarge) || frame.type !== 'message') return undefined;
  const { message } = frame;
  if (!('session' in message) || !('invocation' in message)) return undefined;
  const { invocation, attempt, session } = message;
  const node = 'node' in message ? message.node : message.from;
  const megabytes = Math.ceil(cause.bytes / MEGABYTE);
  return {
    type: 'scheduler.failed',
    invocation,
    attempt,
    node,
    participants: [...session.participants],
    failure: {
      type: 'value-too-large',
      node,
      detail:
        `The output of ${node}, together with everything that the invocation has written, is ` +
        `${megabytes} MB; the limit is ${FRAME_BYTES_MAX / MEGABYTE} MB. Write in several ` +
        'invocations.',
    },
  };
}
