/**
 * Adds compactions to a drawn scenario, from a stream of their own.
 */
import type { Random } from '@stormglass/runtime';
import { hostsOf, type MachineFault, type MachinesPlan } from '../schedule/machines-plan.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { seededRandom } from '../world/seeded-random.ts';

const SHARE = 0.2;

/** Whether the seed has compactions in a sweep. */
export const hasCompactions = (seed: string): boolean =>
  drawChance(seededRandom(`${seed}/has compactions`), SHARE);

export function withCompactions(seed: string, scenario: Scenario): Scenario {
  const random = seededRandom(`${seed}/compactions`);
  const ids = ['compaction 1', 'compaction 2'].slice(drawInteger(random, { min: 0, max: 1 }));
  const { machines } = scenario;
  if (machines !== undefined) {
    const added = ids.map((id) => onMachines(random.fork(id), id, scenario, machines));
    return { ...scenario, machines: { ...machines, faults: [...machines.faults, ...added] } };
  }
  const added = ids.map(
    (id) => ({ id, kind: 'compaction', atMs: drawInteger(random, { min: 0, max: 400 }) }) as const,
  );
  return { ...scenario, faults: [...scenario.faults, ...added] };
}

/** Machines are idle for most of a run, so it begins close to a burst of the clients or to a fault. */
function onMachines(
  random: Random,
  id: string,
  { clients }: Scenario,
  { count, faults }: MachinesPlan,
): MachineFault {
  const bursts = clients.flat().flatMap((step) => {
    return step.do === 'wait' && step.isFromStart === true ? step.durationMs : [];
  });
  const nearMs = drawOne(random, [0, ...bursts, ...faults.map(({ atMs }) => atMs)]);
  const atMs = Math.max(0, nearMs + drawInteger(random, { min: -60, max: 120 }));
  return { id, kind: 'compaction', host: drawOne(random, hostsOf(count)), atMs };
}
