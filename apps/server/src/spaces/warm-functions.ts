/**
 * The service that loads Python functions on this machine: after a deploy, and for `keepWarm` at all times.
 */
import { type Service, sleep, WARM_FUNCTIONS } from '@stormglass/control';
import { fewAtATime, type FunctionDefinition } from '@stormglass/core';
import type { SpaceServices } from './space-services.ts';

const LOADS_AT_ONCE = 2;
const LOOK_MS = 2_000;
/** A function that fails to load, or is evicted again and again, is tried ever more rarely. */
const PAUSE_MS_MAX = 5 * 60_000;

export function warmingOf({ cluster, catalog, masking }: SpaceServices): Service {
  if (cluster.loadPython === undefined) return {};
  const { client, ports, machines } = cluster;
  const warm = ({ name, keepWarm }: FunctionDefinition) =>
    client.warm(name, keepWarm, masking.readable);

  const warmDeployed = async (names: readonly string[]) => {
    const inTurn = fewAtATime(LOADS_AT_ONCE);
    const failures = names
      .flatMap((name) => catalog.functions.named(name) ?? [])
      .map(async (fn) => {
        const { failure } = await inTurn(() => warm(fn));
        return failure === undefined ? [] : { function: fn.name, detail: failure.detail };
      });
    return (await Promise.all(failures)).flat();
  };

  /** Ends when the version is no longer the newest. */
  const keep = async (definition: FunctionDefinition, signal: AbortSignal): Promise<void> => {
    const isNewest = () => catalog.functions.named(definition.name) === definition;
    for (let pauseMs = LOOK_MS; !signal.aborted && isNewest();) {
      const { hasLoaded, failure } = await warm(definition);
      if (failure !== undefined)
        ports.warn(failure, `the function ${definition.name} is not kept warm`);
      pauseMs = hasLoaded || failure !== undefined ? Math.min(2 * pauseMs, PAUSE_MS_MAX) : LOOK_MS;
      await sleep({ timers: ports.timers, signal }, pauseMs);
    }
  };

  const watch = async (signal: AbortSignal): Promise<void> => {
    const kept = new WeakSet<FunctionDefinition>();
    await cluster.whenWorkersJoined().catch(() => undefined);
    for (; !signal.aborted; await sleep({ timers: ports.timers, signal }, LOOK_MS)) {
      for (const fn of catalog.functions.all()) {
        if (fn.keepWarm === undefined || fn.language !== 'python' || kept.has(fn)) continue;
        kept.add(fn);
        keep(fn, signal).catch(ports.onBug);
      }
    }
  };

  return {
    start: (signal) => {
      machines.calls.serve(WARM_FUNCTIONS, warmDeployed, signal);
      watch(signal).catch(ports.onBug);
    },
  };
}
