/**
 * A worker on its simulated machine: a cache and its executors, all of which a crash loses.
 */
import { type CapsuleOrAbsent, type FunctionName, type Key, startSession } from '@stormglass/core';
import {
  Cache,
  cacheAddress,
  Executor,
  executorAddress,
  type RoleMessage,
  type WorkerSetup,
} from '@stormglass/runtime';
import type { ScenarioWorker } from '../schedule/scenario.ts';
import type { Script } from '../world/script.ts';
import { SimFunctionHost } from '../world/sim-function-host.ts';
import { SimLifetime } from '../world/sim-lifetime.ts';
import type { SimEnvironment } from './sim-environment.ts';

export class SimWorker {
  readonly declared: ScenarioWorker;
  readonly lifetime: SimLifetime;
  readonly incarnation: number;
  readonly cache: Cache;
  readonly #executors: readonly Executor[];
  readonly #deps: SimEnvironment;

  /** @param place only on a machine with an engine */
  constructor(
    deps: SimEnvironment,
    worker: ScenarioWorker,
    incarnation: number,
    family: number,
    place?: Pick<WorkerSetup, 'machine' | 'era'>,
  ) {
    const { id } = worker;
    const { ring, planted } = deps;
    this.#deps = deps;
    this.declared = worker;
    this.lifetime = new SimLifetime(id);
    this.incarnation = incarnation;
    this.cache = new Cache({
      ...place,
      worker: id,
      incarnation,
      family,
      ports: deps.portsOf(cacheAddress(id), this.lifetime),
      ring,
      bytesMax: worker.cacheBytesMax,
      attemptLeaseMs: deps.scenario.attemptLeaseMs,
      keysPerTurnMax: deps.scenario.writesPerPartMax,
      pace: deps.scenario.pace,
      strategies: planted?.strategies,
      // Drawn workloads have few concurrent writers, so one worker gets a limit of 1 to exercise waiting.
      writersTogetherMax: id === 'w2' && deps.steering.place === undefined ? 1 : undefined,
      writeClocks: deps.steering.writeClocks,
    });
    const scripts = new Map<FunctionName, Script>(
      deps.scenario.functions.map(({ name, script }) => [name, script]),
    );
    this.#executors = executorsOf(worker).map((executor) => this.#executorOf(executor, scripts));
    for (const role of [this.cache, ...this.#executors]) deps.network.attach(role, this.lifetime);
  }

  /** The numbers of pinned versions and running calls. */
  leftovers(): { readonly pinned: number; readonly calls: number } {
    const calls = this.#executors.reduce((sum, executor) => sum + executor.statistics().calls, 0);
    return { pinned: this.cache.statistics().pinned, calls };
  }

  /** Functions that are compiled and warm on any of its executors. */
  pinnedFunctions(): ReadonlySet<FunctionName> {
    return new Set(this.#executors.flatMap((role) => role.statistics().pinnedFunctions));
  }

  /** Reads a key from the cache in a new session, as an executor would. */
  probeCache(key: Key): Promise<CapsuleOrAbsent> {
    const { network } = this.#deps;
    const { id } = this.declared;
    const address = `executor/${id}/probe ${key}`;
    const transport = network.transportOf(address, this.lifetime);
    const probeCache = (): void =>
      transport.send(cacheAddress(id), {
        type: 'cache.get',
        request: 1,
        from: address,
        executor: address,
        node: 'probe',
        session: startSession({ invocation: address, attempt: 1, level: 'lww' }),
        trace: false,
        keys: [key],
      });
    return new Promise((resolve) => {
      const receive = (message: RoleMessage): void => {
        if (message.type !== 'cache.get-result') return;
        // The read can time out if messages were lost, so retry.
        if (message.failure !== undefined) {
          probeCache();
          return;
        }
        resolve(message.found[0] ?? 'absent');
      };
      network.attach({ address, receive, close: () => undefined }, this.lifetime);
      probeCache();
    });
  }

  #executorOf(executor: string, scripts: ReadonlyMap<FunctionName, Script>): Executor {
    const { queue, random, scenario, observe, planted } = this.#deps;
    const scripted = new SimFunctionHost({
      queue,
      random: random.fork(`host ${executor}.${this.incarnation}`),
      lifetime: this.lifetime,
      scripts,
      startUs: scenario.functionStartUs,
      observe,
    });
    const host = this.#deps.steering.hostOf?.(this.lifetime, scripted) ?? scripted;
    const ports = this.#deps.portsOf(executorAddress(executor), this.lifetime);
    return new Executor({
      id: executor,
      incarnation: this.incarnation,
      worker: this.declared.id,
      ports,
      ring: this.#deps.ring,
      host: planted?.host?.(host) ?? host,
      strategies: planted?.strategies,
    });
  }
}

export const executorsOf = (worker: ScenarioWorker): readonly string[] =>
  Array.from({ length: worker.executors }, (_, index) => `${worker.id}/e${index + 1}`);
