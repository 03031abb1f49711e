/** The usage of each function, asked for again while the page is visible, and the column that sorts. */
import { getFunctionUsage } from '@stormglass/client';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { HEALTH_INTERVAL_MS } from '../../base/backend/use-health.ts';
import { useNowMs } from '../../base/backend/use-now-ms.ts';
import { compareByUsage, USAGE_COLUMNS, usageNote } from './usage.ts';

export function useUsage() {
  const backend = useBackend();
  const { value } = useRequest(
    ['function usage'],
    () => getFunctionUsage(backend),
    HEALTH_INTERVAL_MS,
  );
  const { sort } = useAddressQuery();
  const nowMs = useNowMs(true, HEALTH_INTERVAL_MS);
  const sortedBy = USAGE_COLUMNS.find(({ id }) => id === sort);
  const rows = value && new Map(value.functions.map((row) => [row.name, row]));
  return {
    rows,
    sortedBy,
    compare: compareByUsage(rows, sortedBy),
    note: value && usageNote(value, new Date(nowMs)),
  };
}

export type Usage = ReturnType<typeof useUsage>;
