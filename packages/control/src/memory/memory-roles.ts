/**
 * The real roles of a single server in one process, with one storage node. Every in-memory server uses them:
 * the users' test kit, this package's tests, and the HTTP server's tests.
 */
import { createServerRoles, type Role, type ServerRoles, type Store } from '@stormglass/runtime';
import { MemoryWorkers, type MemoryWorkersOptions } from './memory-workers.ts';

const STORAGE = 's1';

type RolesOptions = Parameters<typeof createServerRoles>[0];

export interface MemoryRolesOptions
  extends
    Pick<RolesOptions, 'codecOf' | 'cipherOf' | 'queueMs' | 'onStoreFailure' | 'tuning'>,
    Omit<MemoryWorkersOptions, 'client' | 'storages'> {
  readonly nodeStore: Store;
  /** Default 1. With none, invocations wait at the scheduler until a worker is added. */
  readonly workers?: number | undefined;
  /** Wraps the storage node, the scheduler and the gateway. */
  readonly wrap?: ((role: Role) => Role) | undefined;
}

export interface MemoryRoles extends Pick<ServerRoles, 'client' | 'ring' | 'compactor'> {
  readonly workers: MemoryWorkers;
  /** Ends the roles as a crash does. The store stays open. */
  readonly close: () => void;
}

export async function startMemoryRoles(options: MemoryRolesOptions): Promise<MemoryRoles> {
  const { transport, nodeStore, wrap = (role) => role } = options;
  const roles: ServerRoles = createServerRoles({
    ...options,
    stores: new Map([[STORAGE, nodeStore]]),
    renewWorkers: () => workers.renew(),
    // Defer the kill, so that it does not run inside the scheduler's own step.
    onDrained: (worker) => void Promise.resolve(worker).then(workers.kill),
  });
  const { client, ring, compactor } = roles;
  const workers = new MemoryWorkers({ ...options, client, storages: [STORAGE] });
  const all = roles.all.map(wrap);
  for (const role of all) transport.add(role);
  await roles.start();
  await Promise.all(Array.from({ length: options.workers ?? 1 }, workers.add));
  const close = (): void => {
    for (const role of all) transport.remove(role.address);
    workers.killAll();
    for (const role of all) role.close();
  };
  return { client, ring, compactor, workers, close };
}
