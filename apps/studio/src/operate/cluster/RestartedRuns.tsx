/** The runs that started again because a worker ended, with the way to them. */
import type { ClusterChange } from '@stormglass/contract';
import { Link } from 'wouter';
import { runsAddress } from '../../base/address/addresses.ts';
import { useRestartedText } from '../../base/backend/worker-ends.ts';

export function RestartedRuns({ end }: { readonly end: ClusterChange }) {
  const text = useRestartedText(end);
  return (
    text && <Link href={runsAddress({ worker: end.id, restarted: true, to: end.at })}>{text}</Link>
  );
}
