/**
 * The cluster's status as gauges.
 */
import { type ClusterStatus, condition, workerStatus } from '@stormglass/contract';
import { Counts, gauge, type Sample } from './exposition.ts';

const each = <Part extends { readonly id: string }>(
  label: string,
  parts: readonly Part[],
  valueOf: (part: Part) => number,
): readonly Sample[] => parts.map((part) => [{ [label]: part.id }, valueOf(part)]);

/** @param acceptedWaiting invocations answered with 202 and not yet handed to the scheduler */
export function clusterMetrics(status: ClusterStatus, acceptedWaiting: number): string {
  const { workers, storage, schedulers } = status;
  const states = new Counts('state', workerStatus.shape.state.options);
  const threads = new Counts('thread', workerStatus.shape.thread.options);
  for (const { state, thread } of workers) {
    states.add(state);
    threads.add(thread);
  }
  const conditions = new Counts('type', condition.shape.type.options);
  for (const { type } of status.conditions ?? []) conditions.add(type);
  const inProgress = schedulers.reduce((sum, scheduler) => sum + scheduler.running, 0);
  const waiting = schedulers.reduce((sum, scheduler) => sum + (scheduler.waiting ?? 0), 0);
  return [
    gauge('stormglass_condition', '1 while a fault needs attention.', conditions.samples()),
    gauge('stormglass_workers', 'Worker processes, by state.', states.samples()),
    gauge(
      'stormglass_worker_threads',
      'Workers, by whether one call blocks their thread.',
      threads.samples(),
    ),
    gauge(
      'stormglass_worker_failed_starts',
      'Worker starts that have failed in a row.',
      status.failedStarts?.count ?? 0,
    ),
    gauge(
      'stormglass_invocations_running',
      'Invocations placed on workers, or committing.',
      inProgress - waiting,
    ),
    gauge(
      'stormglass_invocations_waiting',
      "Invocations waiting for a worker in the scheduler's queue.",
      waiting,
    ),
    gauge(
      'stormglass_invocations_queued',
      'Invocations waiting for a worker or for their turn.',
      waiting + acceptedWaiting,
    ),
    gauge(
      'stormglass_cache_keys',
      'Keys in a cache.',
      each('worker', workers, ({ cache }) => cache.keys),
    ),
    gauge(
      'stormglass_cache_bytes',
      'Memory of a cache.',
      each('worker', workers, ({ cache }) => cache.bytes),
    ),
    gauge(
      'stormglass_storage_keys',
      'Keys with a value.',
      each('node', storage, ({ keys }) => keys),
    ),
    gauge(
      'stormglass_storage_bytes',
      'Bytes on the disk.',
      each('node', storage, ({ bytes }) => bytes),
    ),
  ].join('');
}
