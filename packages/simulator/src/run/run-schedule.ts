/**
 * Runs one schedule and says everything that is wrong with it.
 */
import { violationsIn } from '../checks/check-workload.ts';
import type { Meet, PromiseName } from '../checks/promises.ts';
import type { Violation } from '../checks/violation.ts';
import type { SeededSchedule } from '../schedule/scenario.ts';
import { runMachines } from './run-machines.ts';
import { runServer } from './run-server.ts';
import { runSimulation, type Simulation, type SimulationOptions } from './run-simulation.ts';

export interface ScheduleRun {
  /** `undefined` if the run threw; the error is then the only violation. */
  readonly simulation: Simulation | undefined;
  readonly violations: readonly Violation[];
  /** The promises whose rules had a case to judge. */
  readonly met: ReadonlySet<PromiseName>;
}

export interface ScheduleOptions extends SimulationOptions {
  /** Whether to run the schedule twice and report differing histories as a violation. */
  readonly isTwice?: boolean | undefined;
}

/** Never rejects: a failed assertion or a deadlock becomes a violation of kind `crash`. */
export async function runSchedule(
  { seed, scenario }: SeededSchedule,
  given: ScheduleOptions = {},
): Promise<ScheduleRun> {
  const options = { probes: true, ...given };
  const alone = scenario.hasServices === true ? runServer : runSimulation;
  const run = scenario.machines === undefined ? alone : runMachines;
  const met = new Set<PromiseName>();
  const meet: Meet = (promise, isMet = true) => void (isMet && met.add(promise));
  try {
    const simulation = await run(seed, scenario, options);
    const violations = violationsIn(simulation.history, scenario, meet);
    if (options.isTwice !== true) return { simulation, violations, met };
    const again = await run(seed, scenario, options);
    if (again.hash === simulation.hash) return { simulation, violations, met };
    const sentence = `Two runs differ: ${simulation.hash} and ${again.hash}`;
    return { simulation, met, violations: [...violations, { kind: 'two-histories', sentence }] };
  } catch (thrown) {
    const sentence = thrown instanceof Error ? thrown.message : String(thrown);
    return { simulation: undefined, met, violations: [{ kind: 'crash', sentence }] };
  }
}

export const findViolations = async (
  schedule: SeededSchedule,
  options?: ScheduleOptions,
): Promise<readonly Violation[]> => (await runSchedule(schedule, options)).violations;
