/**
 * The metrics of what this machine's workers and functions have used.
 */
import { MAIN_SPACE } from '@stormglass/core';
import type { FunctionUse } from '@stormglass/runtime';
import type { Cluster } from '../cluster/cluster.ts';
import { counter, gauge, type Labels, type Sample } from './exposition.ts';

/** @param namesMax how many of the functions that ran last have series */
export function useMetrics(supervisor: Cluster['supervisor'], namesMax: number): string {
  const functions = supervisor.use.functionsOf(MAIN_SPACE).slice(-namesMax);
  const samples = (valueOf: (use: FunctionUse) => number, labels: Labels = {}): Sample[] =>
    functions.map((use) => [{ function: use.name, ...labels }, valueOf(use)]);
  return [
    counter(
      'stormglass_function_calls_total',
      'Calls of a function that returned or failed, not counting retries or repeats after a ' +
        'conflict.',
      samples(({ calls }) => calls),
    ),
    counter(
      'stormglass_function_attempts_total',
      'Times that the code of a function started, for any reason.',
      samples(({ attempts }) => attempts),
    ),
    counter(
      'stormglass_function_computing_seconds_total',
      "Time for which a function's own code ran.",
      samples(({ computingUs }) => computingUs / 1e6),
    ),
    counter(
      'stormglass_function_waiting_seconds_total',
      'Time for which a function waited, for storage or for something outside.',
      [
        ...samples(({ storageUs }) => storageUs / 1e6, { for: 'storage' }),
        ...samples(({ outsideUs }) => outsideUs / 1e6, { for: 'outside' }),
      ],
    ),
    counter(
      'stormglass_worker_cpu_seconds_total',
      'CPU time of all worker processes, including former ones, but not Python processes.',
      supervisor.use.cpuUs / 1e6,
    ),
    gauge(
      'stormglass_worker_resident_memory_bytes',
      'Resident memory of a worker process.',
      supervisor.residentBytes().map(([worker, bytes]) => [{ worker }, bytes]),
    ),
  ].join('');
}
