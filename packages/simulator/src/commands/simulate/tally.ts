/**
 * A sweep's running totals, as plain data that threads can post.
 */
import type { Violation } from '../../checks/violation.ts';
import type { SimHistory } from '../../history/history.ts';
import type { ScheduleRun } from '../../run/run-schedule.ts';
import type { SeededSchedule } from '../../schedule/scenario.ts';

export interface BrokenSeed {
  readonly seed: number;
  readonly violations: readonly Violation[];
}

export interface Tally {
  schedules: number;
  /** Reads and writes of functions, puts, gets and deletes of clients. */
  operations: number;
  turns: number;
  virtualMs: number;
  readonly faults: Map<string, number>;
  /** `ok`, `ok again` after more than one attempt, or the problem's slug. */
  readonly answers: Map<string, number>;
  /** The counts of all else that was checked, such as lists. */
  readonly features: Map<string, number>;
  /** Promise → the schedules that met it, on a single server and with machines. */
  readonly metAlone: Map<string, number>;
  readonly metWithMachines: Map<string, number>;
  readonly broken: BrokenSeed[];
}

export const emptyTally = (): Tally => ({
  schedules: 0,
  operations: 0,
  turns: 0,
  virtualMs: 0,
  faults: new Map(),
  answers: new Map(),
  features: new Map(),
  metAlone: new Map(),
  metWithMachines: new Map(),
  broken: [],
});

export function countSchedule(
  tally: Tally,
  { seed, scenario }: SeededSchedule,
  { simulation, violations, met }: ScheduleRun,
): void {
  tally.schedules += 1;
  if (violations.length > 0) tally.broken.push({ seed: Number(seed), violations });
  for (const promise of met)
    add(scenario.machines === undefined ? tally.metAlone : tally.metWithMachines, promise, 1);
  if (simulation === undefined) return;
  tally.turns += simulation.turns;
  tally.virtualMs += simulation.virtualMs;
  for (const [kind, times] of simulation.faults) add(tally.faults, kind, times);
  countHistory(tally, simulation.history);
}

function countHistory(tally: Tally, history: SimHistory): void {
  for (const entry of history) {
    switch (entry.kind) {
      case 'read':
      case 'write':
      case 'put':
      case 'get':
        tally.operations += 1;
        break;
      case 'answer':
        add(tally.answers, entry.failure ?? (entry.attempts > 1 ? 'ok again' : 'ok'), 1);
        break;
      case 'listed':
        add(tally.features, 'lists', 1);
        break;
      case 'queried':
        add(tally.features, 'queries', 1);
        break;
      case 'fetched':
        add(tally.features, 'fetches', 1);
        break;
      case 'space':
        add(tally.features, 'limited spaces', 1);
        break;
      case 'replicas':
        if (entry.holders.length > 1) add(tally.features, 'keys with replicas at rest', 1);
        break;
      case 'requested':
        if (entry.outcome === 'ok') add(tally.features, `requests to ${entry.what}`, 1);
        break;
      case 'service-call':
        if (entry.scheduledAt !== undefined) add(tally.features, 'calls for due times', 1);
        break;
      case 'probe':
        add(tally.features, 'requests after healing', 1);
        break;
      default:
        break;
    }
  }
}

export function addTally(sum: Tally, more: Tally): void {
  sum.schedules += more.schedules;
  sum.operations += more.operations;
  sum.turns += more.turns;
  sum.virtualMs += more.virtualMs;
  for (const [kind, times] of more.faults) add(sum.faults, kind, times);
  for (const [outcome, times] of more.answers) add(sum.answers, outcome, times);
  for (const [name, times] of more.features) add(sum.features, name, times);
  for (const [name, times] of more.metAlone) add(sum.metAlone, name, times);
  for (const [name, times] of more.metWithMachines) add(sum.metWithMachines, name, times);
  sum.broken.push(...more.broken);
}

const add = (counts: Map<string, number>, name: string, times: number): void => {
  counts.set(name, (counts.get(name) ?? 0) + times);
};
