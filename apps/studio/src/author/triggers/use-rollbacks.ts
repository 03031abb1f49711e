/** The rollbacks of the open DAG's endpoints. */
import { useMemo } from 'react';
import { performGesture } from '../../base/document/document-store.ts';
import { keepPutsCommands, type Rollbacks, rollbacksOf } from './rollbacks.ts';
import { useDrawnTriggers } from './use-drawn-triggers.ts';

export function useRollbacks(): Rollbacks {
  const { rollbackOn4xx, rollbackOn5xx, failsOn4xx } = rollbacksOf(useDrawnTriggers().drawn);
  return useMemo(
    () => ({ rollbackOn4xx, rollbackOn5xx, failsOn4xx }),
    [rollbackOn4xx, rollbackOn5xx, failsOn4xx],
  );
}

/** Turns the rollback for this status off. `undefined` if no endpoint has it on. */
export function useKeepPuts(status: number | undefined): (() => void) | undefined {
  const { drawn } = useDrawnTriggers();
  const commands = status === undefined || status < 400 ? [] : keepPutsCommands(drawn, status);
  return commands.length === 0 ? undefined : () => performGesture('Keep the puts', ...commands);
}
