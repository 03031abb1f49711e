/** The holds of the page's space, and their names. */
import { listHolds } from '@stormglass/client';
import type { HoldDetail } from '@stormglass/contract';
import { useBackend } from '../backend/backend.ts';
import { useRequest } from '../backend/queries.ts';

const INTERVAL_MS = 15_000;

export function useHolds(intervalMs = INTERVAL_MS): readonly HoldDetail[] {
  const backend = useBackend();
  return useRequest(['holds'], () => listHolds(backend), intervalMs).value?.holds ?? [];
}

export const heldText = ({ dag, function: name }: Pick<HoldDetail, 'dag' | 'function'>): string =>
  dag ?? (name === undefined ? 'Everything' : `${name}()`);
