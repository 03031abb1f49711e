/** The bytes of the keys below a prefix, beside the free space of the disk. */
import { getCluster, getUsage } from '@stormglass/client';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { bytesText, countText } from '../../base/text/format-amount.ts';
import page from '../../base/page/Page.module.css';

export function DiskUsage({ prefix = '' }: { readonly prefix?: string | undefined }) {
  const backend = useBackend();
  const { value: usage } = useRequest(['usage', prefix], () => getUsage(backend, { prefix }));
  const { value: cluster } = useRequest(['disk'], () => getCluster(backend));
  if (usage === undefined) return null;
  // The disk of a cluster's machine does not have the keys.
  const disk = cluster?.budgets?.find(({ name }) => name === 'disk');
  const free = cluster?.engine === undefined && disk !== undefined && disk.limit - disk.used;
  return (
    <p className={page['quiet']} data-testid="disk-usage">
      {usage.cursor !== undefined && 'Over '}
      {bytesText(usage.bytes)} in {countText(usage.keys, 'key')}
      {free !== false && ` · ${bytesText(free)} free on the disk`}
    </p>
  );
}
