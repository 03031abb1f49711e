/**
 * Runs a scenario with `machines` to its end: several production machines on the in-memory fake of
 * PostgreSQL.
 */
import { must } from '@stormglass/core';
import type { MachineWorld } from '../machines/sim-machine.ts';
import { SimMachines, type SimMachinesOptions } from '../machines/sim-machines.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { EventQueue } from '../world/event-queue.ts';
import { seededRandom } from '../world/seeded-random.ts';
import { StrictLinks } from '../world/strict-links.ts';
import { entryBesideServices } from './beside-services.ts';
import type { ClientScripts } from './client-script.ts';
import { jointLogEntry } from './joint-log-entry.ts';
import { MachineClients } from './machine-clients.ts';
import { MachineFaultDriver } from './machine-fault-driver.ts';
import {
  type PlayedCluster,
  type Recording,
  simulate,
  type Simulation,
  type SimulationOptions,
} from './run-simulation.ts';
import { ServiceClients } from './service-clients.ts';

/** Gives a scripted scenario access to the running cluster. */
export interface MachinesHandle {
  readonly queue: EventQueue;
  readonly machines: SimMachines;
  readonly clients: MachineClients;
  readonly driver: MachineFaultDriver;
}

export interface MachinesOptions
  extends
    Omit<SimulationOptions, 'steer'>,
    Partial<Pick<SimMachinesOptions, 'onStatement' | 'onLinkMessage' | 'onLinkFrame'>> {
  /** Runs beside the scenario's clients; the cluster comes to rest when both are done. */
  readonly steerMachines?: ((handle: MachinesHandle) => Promise<void>) | undefined;
}

export function runMachines(
  seed: string,
  scenario: Scenario,
  options: MachinesOptions = {},
): Promise<Simulation> {
  const { isStrict = true, trace, onDelivery, onStatement, onLinkMessage, onLinkFrame } = options;
  const plan = must(scenario.machines, 'The scenario has machines');
  const isLogRead = plan.hasJointLog === true && options.recordsRest !== false;
  const build = (recording: Recording): PlayedCluster => {
    const { queue, faults, record } = recording;
    const fed: MachineWorld['fed'] = isLogRead ? [] : undefined;
    const machines = new SimMachines({
      fed,
      ...recording,
      random: seededRandom(seed),
      scenario,
      plan,
      messageCodec: isStrict ? new StrictLinks(options.onWireFrame) : undefined,
      trace,
      onDelivery,
      onStatement,
      onLinkMessage,
      onLinkFrame,
    });
    const driver = new MachineFaultDriver({ queue, machines, faults, trace, record });
    const onAnswer = (): void => driver.onMoment('answered');
    const services = new ServiceClients({
      queue,
      hosts: machines,
      scenario,
      record,
      onAnswer,
    });
    const clients = new MachineClients({ queue, machines, scenario, record });
    const play = async (scripts: ClientScripts): Promise<void> => {
      await machines.start();
      await scripts.register();
      driver.plan(plan.faults);
      const handle = { queue, machines, clients, driver };
      // A script injects faults of its own, at any time.
      if (options.steerMachines !== undefined)
        record({ kind: 'disturbance', atUs: queue.nowUs, untilUs: Infinity, fault: 'the script' });
      await Promise.all([scripts.runAll(), options.steerMachines?.(handle)]);
      driver.stop();
      machines.calm();
      await machines.whenWhole();
      if (plan.hasServices === true) await services.recordRest();
      if (fed !== undefined) record(await jointLogEntry(queue, machines, fed));
    };
    const mayLose =
      (scenario.network.lossShare ?? 0) > 0 ||
      plan.faults.some((fault) => fault.kind === 'partition' && fault.manner === 'cut');
    return { cluster: clients, serve: services.do, play, mayLose };
  };
  const kept = plan.hasServices === true ? entryBesideServices : undefined;
  return simulate(scenario, options, new EventQueue(), build, kept);
}
