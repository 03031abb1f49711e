/**
 * Runs a scenario with `hasServices` to its end: a single server with the control plane of a sole machine.
 */
import { soleMachine } from '@stormglass/control';
import type { Store } from '@stormglass/runtime';
import type { SimServer } from '../cluster/sim-server.ts';
import type { StartedServer } from '../cluster/single-server.ts';
import { simControlPorts } from '../machines/sim-control-ports.ts';
import { type ServiceHost, SimServices } from '../machines/sim-services.ts';
import type { Moment } from '../schedule/machines-plan.ts';
import { CONTROL_MACHINE, type Scenario } from '../schedule/scenario.ts';
import { isServiceRun } from '../schedule/service-steps.ts';
import { ServerQueue } from '../world/server-queue.ts';
import { WALL_START_MS } from '../world/sim-clock.ts';
import { withSave } from '../world/sim-store.ts';
import { entryBesideServices } from './beside-services.ts';
import {
  type PlayedCluster,
  playedCluster,
  type Recording,
  simulate,
  type Simulation,
  type SimulationOptions,
} from './run-simulation.ts';
import { ServiceClients } from './service-clients.ts';
import type { ServiceHosts, ServiceLineOptions } from './service-line.ts';

/** Starts the services of each life of the server. */
class SoleHost implements ServiceHosts {
  budgets: Scenario['budgets'];
  readonly #recording: Recording;
  readonly #onMoment: (moment: Moment) => void;
  readonly #disks: SimServer['disks'];
  #host: ServiceHost | undefined;

  constructor(recording: Recording, onMoment: (moment: Moment) => void, disks: SimServer['disks']) {
    this.#disks = disks;
    this.#recording = recording;
    this.#onMoment = onMoment;
  }

  get controller(): ServiceHost | undefined {
    return this.#host?.lifetime.isAlive === true ? this.#host : undefined;
  }

  get serving(): readonly ServiceHost[] {
    return this.controller === undefined ? [] : [this.controller];
  }

  get leased(): readonly ServiceHost[] {
    return this.serving;
  }

  async nodeKeys(prefix: string): Promise<readonly string[]> {
    const keys = [...this.#disks().values()].flatMap(({ entries }) => [...entries.keys()]);
    return keys.filter((key) => key.startsWith(prefix));
  }

  readonly start = async (server: StartedServer): Promise<void> => {
    const { deps, lifetime, incarnation, client, lost } = server;
    const name = `server ${incarnation}`;
    const random = deps.random.fork(`services of ${name}`);
    const ports = simControlPorts(deps.queue, lifetime, random, deps.wallOf(CONTROL_MACHINE));
    const machines = soleMachine(deps.ring.nodes, WALL_START_MS, ports, 'simulated');
    const services = new SimServices({
      ports,
      client,
      machines,
      lifetime,
      log: this.#recording.log,
      budgets: this.budgets,
      planted: deps.planted,
      onLinkRemoved: (run, areRunsForgotten) =>
        this.#recording.record({
          kind: 'link-removed',
          atUs: deps.queue.nowUs,
          run,
          areRunsForgotten,
        }),
    });
    const store = this.#recorded(server);
    await services.all.ofMachine.start();
    await services.lead(deps.planted?.controllerStore?.(store) ?? store);
    if (lifetime.isAlive) this.#host = { name, lifetime, lost, services, requests: 0 };
  };

  #recorded({ deps, ownStore, incarnation: term }: StartedServer): Store {
    const { queue, record } = this.#recording;
    deps.diskOf(CONTROL_MACHINE).onSaved = (entries) => {
      const keys = entries.map(({ key }) => key);
      record({ kind: 'controller-saved', atUs: queue.nowUs, term, keys });
    };
    return withSave(ownStore, async (entries, removed) => {
      const saved = ownStore.save(entries, removed);
      // A crash may now lose the save, or keep it although nobody learns of that.
      this.#onMoment('saved');
      await saved;
      this.#onMoment('saved');
    });
  }
}

export function runServer(
  seed: string,
  scenario: Scenario,
  options: SimulationOptions = {},
): Promise<Simulation> {
  const build = (recording: Recording): PlayedCluster => {
    const { queue, record } = recording;
    const onMoment = (moment: Moment): void => played.driver.onMoment(moment);
    const hosts: SoleHost = new SoleHost(recording, onMoment, () => played.cluster.server.disks());
    hosts.budgets = scenario.budgets;
    const onDelivery: SimulationOptions['onDelivery'] = (to, message) => {
      options.onDelivery?.(to, message);
      if (message.type === 'invoked' && isServiceRun(message.invocation)) onMoment('committed');
      if (message.type === 'executor.start' && isServiceRun(message.session.invocation))
        onMoment('called');
    };
    const watched = { ...options, onDelivery };
    const played = playedCluster({ seed, scenario }, recording, watched, hosts.start);
    const onAnswer: ServiceLineOptions['onAnswer'] = (what) =>
      played.driver.onMoment(what === 'cancel' ? 'cancelled' : 'answered');
    const services = new ServiceClients({
      queue,
      hosts,
      scenario,
      record,
      onAnswer,
    });
    const play: PlayedCluster['play'] = async (scripts) => {
      await played.play(scripts);
      await services.recordRest();
    };
    return { ...played, serve: services.do, play };
  };
  return simulate(scenario, options, new ServerQueue(), build, entryBesideServices);
}
