/** The items that the shown run has failed, and the limit at which it has stopped. */
import { summaryOf } from '@stormglass/contract';
import { useMemo } from 'react';
import { useRun } from '../../backend/run-store.ts';
import { shortfallOf } from '../../text/summary-words.ts';

export function useShortfall(): string | undefined {
  const records = useRun((run) => run.records);
  return useMemo(() => shortfallOf(summaryOf(records)), [records]);
}
