/**
 * How a command reads and writes an engine while no machine does. It repeats a statement through a failover,
 * and gives up after a minute.
 */
import { setTimeout as delay } from 'node:timers/promises';
import {
  type ClusterState,
  CONTROLLER,
  type Engine,
  EngineFailure,
  type EngineView,
  type ReadableStore,
  readClusterState,
  storageIdsOf,
  type StoreName,
  type StorePosition,
} from '@stormglass/runtime';
import { CommandFailed } from '../command-failed.ts';

const TIMEOUT_MS = 60_000;
const RETRY_MS = 250;

/** The statement must be one that can be repeated. */
export async function untilAnswered<T>(statement: () => Promise<T>): Promise<T> {
  const endMs = performance.now() + TIMEOUT_MS;
  for (;;) {
    try {
      return await statement();
    } catch (error) {
      if (!(error instanceof EngineFailure)) throw error;
      if (error.outcome === 'full')
        throw new CommandFailed(
          'The database is full. Free some space, and run the command again.',
        );
      if (performance.now() > endMs) {
        throw new CommandFailed(
          `The database does not answer (${error.message}). Run the command again when it ` +
            'has a primary.',
        );
      }
      await delay(RETRY_MS);
    }
  }
}

/** `state` is `undefined` in an empty engine. */
export async function readEngine(
  engine: Engine,
): Promise<{ readonly view: EngineView; readonly state: ClusterState | undefined }> {
  const view = await untilAnswered(() => engine.view());
  const reading = readClusterState(view);
  if (reading.status === 'unreadable') throw new CommandFailed(reading.detail);
  return { view, state: reading.status === 'read' ? reading.state : undefined };
}

/** Every store that may have records. */
export const storesOf = (state: ClusterState): readonly StoreName[] => [
  CONTROLLER,
  ...storageIdsOf(state),
  ...Object.keys(state.incarnations),
];

export const isSamePosition = (a: StorePosition, b: StorePosition | undefined): boolean =>
  a.term === b?.term && a.batch === b.batch;

/** @param check throws if a read found the store at a position that the caller does not expect */
export const readableStore = (
  engine: Engine,
  store: StoreName,
  check: (found: StorePosition) => void = () => undefined,
): ReadableStore => ({
  load: async (key) => {
    const [found] = await untilAnswered(() => engine.load([{ store, key }]));
    if (found !== undefined) check(found);
    return found?.bytes;
  },
  scan: async (range) => {
    const found = await untilAnswered(() => engine.scan(store, range));
    check(found);
    return found.entries;
  },
});
