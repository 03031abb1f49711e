/**
 * The host of a worker: one pool for isolates and Python.
 */
import { unsignedPlaceholderOf } from '@stormglass/core';
import { createIsolateHost, type IsolateHostOptions } from './javascript/host/isolate-host.ts';
import type { PooledHost } from './pool/pooled-host.ts';

/** @param launcherPath the socket at which the server starts Python's jails */
export function createWorkerHost(
  launcherPath: string,
  options: IsolateHostOptions = {},
): PooledHost {
  const { placeholderOf = unsignedPlaceholderOf } = options;
  return createIsolateHost({
    ...options,
    loadPython: async (host) => {
      const { PythonRunner } = await import('./python/python-runner.ts');
      return new PythonRunner(host, { launcherPath, placeholderOf });
    },
  });
}
