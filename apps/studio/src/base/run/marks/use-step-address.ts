/** The address of the editor's run in Step. */
import type { Query } from '@stormglass/client';
import { listedRunAddress } from '../../address/addresses.ts';
import { useRun } from '../../backend/run-store.ts';

export function useStepAddress(): (position: Query) => string {
  const dag = useRun((state) => state.dag);
  const invocation = useRun((state) => state.invocation ?? '');
  return (position) => listedRunAddress({ dag, invocation }, position);
}
