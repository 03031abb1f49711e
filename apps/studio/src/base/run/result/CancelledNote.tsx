/** The workers that were ended to stop the functions of a cancelled run. */
import type { InvocationId } from '@stormglass/core';
import { useLive } from '../../backend/use-live.ts';

export function CancelledNote({ invocation }: { readonly invocation: InvocationId }) {
  const crashes = useLive((live) => live.crashes);
  // A stored event may name the run only in its reason.
  const ended = crashes.filter(({ endedFor, detail }) =>
    endedFor === undefined ? detail?.endsWith(` ${invocation} was over`) : endedFor === invocation,
  );
  return ended.map(({ seq, id }) => (
    <p key={seq} role="status">
      A function did not stop, so its worker {id} was stopped. Any other runs there start again.
    </p>
  ));
}
