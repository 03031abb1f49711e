/**
 * Links superseded runs periodically, so that the link exists even if nobody looks at *To do* before the
 * idempotency record of the redelivery is removed.
 */
import { ignoreRefusal } from '@stormglass/runtime';
import type { InvocationService } from '../runs/invocation-service.ts';
import { sleep } from '../service/repeat.ts';
import type { Triggers } from './triggers.ts';
import type { RunDirectory } from '../directory/run-directory.ts';

interface SweepDependencies {
  readonly invocations: InvocationService;
  readonly runs: RunDirectory;
  readonly triggers: Pick<Triggers, 'all' | 'onChange'>;
  readonly onBug: (error: unknown) => void;
}

/** Well below one hour, which is how long storage keeps expired records after downtime. */
const SWEEP_MS = 20 * 60_000;

/**
 * Sweeps in the background until `signal` aborts. Starts only once the space has an endpoint, because the
 * index of failed runs takes memory that a space without endpoints does not need.
 */
export function sweepDeliveries(
  { invocations, runs, triggers, onBug }: SweepDependencies,
  signal: AbortSignal,
): void {
  const scope = { timers: invocations.scope.timers, signal };
  const sweep = async (): Promise<void> => {
    for (await sleep(scope, SWEEP_MS); !signal.aborted; await sleep(scope, SWEEP_MS))
      await runs.groups.sweepDeliveries().catch(ignoreRefusal).catch(onBug);
  };
  const beginIfNeeded = (): void => {
    if (triggers.all().every(({ http }) => http === undefined)) return;
    stopListening();
    sweep().catch(onBug);
  };
  const stopListening = triggers.onChange(beginIfNeeded);
  signal.addEventListener('abort', stopListening);
  beginIfNeeded();
}
