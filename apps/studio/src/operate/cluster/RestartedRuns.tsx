/** The runs that were in progress when a worker ended and have started again, with the way to them. */
import type { ClusterChange } from '@stormglass/contract';
import { Link } from 'wouter';
import { runsAddress } from '../../base/address/addresses.ts';
import { useRestarted } from '../../base/backend/worker-ends.ts';

export function RestartedRuns({ end }: { readonly end: ClusterChange }) {
  const { text, from } = useRestarted(end) ?? {};
  return (
    <>
      {text}{' '}
      {from !== undefined && (
        <Link href={runsAddress({ worker: end.id, restarted: true, from, to: end.at })}>
          Restarts around that time
        </Link>
      )}
    </>
  );
}
