/** The workers that were ended to stop the functions of a cancelled run. */
import type { InvocationId } from '@stormglass/core';
import { useLive } from '../../backend/use-live.ts';

export function CancelledNote({ invocation }: { readonly invocation: InvocationId }) {
  const crashes = useLive((live) => live.crashes);
  // The event has no field for the invocation. Only the server's reason for ending the worker names it.
  const ended = crashes.filter(({ detail }) => detail?.includes(` ${invocation} was over`));
  return ended.map(({ seq, id }) => (
    <p key={seq} role="status">
      A function did not stop, so its worker {id} was ended. Any other runs there start again.
    </p>
  ));
}
