/**
 * The usual metrics of a Node process.
 */
import { anonymousBytes } from '@stormglass/node';
import type { Registry } from '@prometheus-io/client';
import { counter, gauge } from './exposition.ts';

let registry: Promise<Registry> | undefined;

/** Loaded at the first request for metrics, so that no start waits for it. */
async function makeRegistry(): Promise<Registry> {
  const client = await import('@prometheus-io/client');
  const register = new client.Registry();
  client.collectDefaultMetrics({ register });
  // The library would count CPU time from now instead of from the start of the process.
  for (const { name } of register.getMetricsAsArray()) {
    if (name.startsWith('process_cpu_')) register.removeSingleMetric(name);
  }
  return register;
}

export async function processMetrics(): Promise<string> {
  registry ??= makeRegistry();
  const { user, system } = process.cpuUsage();
  const bytes = anonymousBytes();
  return [
    counter('process_cpu_user_seconds_total', 'CPU time in user mode.', user / 1e6),
    counter('process_cpu_system_seconds_total', 'CPU time in the kernel.', system / 1e6),
    counter('process_cpu_seconds_total', 'Total CPU time.', (user + system) / 1e6),
    bytes === undefined
      ? ''
      : gauge('process_resident_memory_anon_bytes', 'Resident memory without mapped files.', bytes),
    await (await registry).metrics(),
  ].join('');
}
