/** The traffic of the whole space, asked for again while the page is visible. */
import { getTraffic } from '@stormglass/client';
import type { TrafficRow } from '@stormglass/contract';
import { useMemo } from 'react';
import { useBackend } from './backend.ts';
import { useRequest } from './queries.ts';

const HEALTH_SECONDS = 1_800;
export const HEALTH_INTERVAL_MS = 5_000;

const byName = (rows: readonly TrafficRow[] = []) => new Map(rows.map((row) => [row.name, row]));

export function useHealth() {
  const backend = useBackend();
  const { value, problem } = useRequest(
    ['traffic'],
    () => getTraffic(backend, { seconds: HEALTH_SECONDS }),
    HEALTH_INTERVAL_MS,
  );
  return useMemo(
    () => ({
      overview: value,
      problem,
      dags: byName(value?.dags),
      functions: byName(value?.functions),
      triggers: byName(value?.triggers),
    }),
    [value, problem],
  );
}

export type Health = ReturnType<typeof useHealth>;
