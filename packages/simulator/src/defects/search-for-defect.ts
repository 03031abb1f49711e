/**
 * Looks for a schedule on which a planted defect breaks a rule, and shrinks it.
 */
import { isSameClass, type Violation } from '../checks/violation.ts';
import { findViolations } from '../run/run-schedule.ts';
import { FAULT_FREE_SCENARIO, type Scenario, type SeededSchedule } from '../schedule/scenario.ts';
import { shrinkSchedule, type ShrunkSchedule } from '../shrink/shrink-schedule.ts';
import { withCompactions } from '../workload/draw-compactions.ts';
import { drawShapeScenario } from '../workload/draw-shapes.ts';
import { drawSweptScenario, serverSeedAt } from '../workload/swept-scenario.ts';
import { withFlows } from '../workload/with-flows.ts';
import { withHotQueues } from '../workload/with-hot-queues.ts';
import { withJournalFaults } from '../workload/with-journal-faults.ts';
import { withOrders } from '../workload/with-orders.ts';
import { withQueries } from '../workload/with-queries.ts';
import { withReplicas } from '../workload/with-replicas.ts';
import { withRequests } from '../workload/with-requests.ts';
import { withServices } from '../workload/with-services.ts';
import { withTransactions } from '../workload/with-transactions.ts';
import { drawMachinesScenario } from '../workload/machines-workload.ts';
import { drawScenario } from '../workload/workload.ts';
import { seededRandom } from '../world/seeded-random.ts';
import type { Defect } from './defect.ts';

export interface SearchResult {
  /** How many schedules were run, the one that broke a rule included. */
  readonly schedules: number;
  readonly found: Found | undefined;
}

export interface Found {
  readonly seed: string;
  /** The schedule's first violation. */
  readonly violation: Violation;
}

const isOfServer = ({ hasServices, hasMachines }: Defect): boolean =>
  hasServices === true && hasMachines !== true;

function scenarioFor(defect: Defect, seed: string): Scenario {
  const { level, hasMachines, hasReplicas, hasCompactions } = defect;
  if (isOfServer(defect)) return drawSweptScenario(seed, level);
  if (defect.hasShapes === true) return drawShapeScenario(seed, level, 0);
  if (defect.hasOrders === true)
    return withOrders(seed, level, { ...FAULT_FREE_SCENARIO, sharesMachine: true });
  if (defect.hasHotQueues === true) return withHotQueues(seed, level, FAULT_FREE_SCENARIO);
  const world =
    hasMachines === true ? drawMachinesScenario(seed, level) : drawScenario(seed, level);
  const plain =
    defect.sharesMachine === true
      ? withJournalFaults(seededRandom(`${seed}/journal`), level, { ...world, sharesMachine: true })
      : world;
  if (defect.hasServices === true) return withServices(seed, level, { ...plain, clients: [] });
  if (defect.hasQueries === true)
    return withQueries(seededRandom(`${seed}/queries`), level, { ...plain, clients: [] });
  const flowing = defect.hasFlows === true ? withFlows(seed, level, plain) : plain;
  const drawn =
    defect.hasTransactions === true
      ? withTransactions(seed, level, { ...flowing, clients: [] })
      : flowing;
  const scenario = hasReplicas === true ? withReplicas(seed, level, drawn) : drawn;
  const whole = hasCompactions === true ? withCompactions(seed, scenario) : scenario;
  return defect.hasRequests === true ? withRequests(seed, whole) : whole;
}

/**
 * The violations that occur with the defect but not without it. Schema checks are off: they change no
 * result and cost more than all roles together.
 */
export async function brokenByDefect(
  { plant }: Defect,
  schedule: SeededSchedule,
): Promise<readonly Violation[]> {
  const planted = await findViolations(schedule, { plant, isStrict: false, keepsEvents: false });
  if (planted.length === 0) return [];
  const corrected = await findViolations(schedule, { isStrict: false, keepsEvents: false });
  return planted.filter((violation) => !corrected.some((other) => isSameClass(violation, other)));
}

/** Runs one schedule of the defect's search. The first has the number 1. */
export async function tryDefect(defect: Defect, number: number): Promise<Found | undefined> {
  const seed = `${isOfServer(defect) ? serverSeedAt(number - 1) : number}`;
  const [violation] = await brokenByDefect(defect, { seed, scenario: scenarioFor(defect, seed) });
  return violation === undefined ? undefined : { seed, violation };
}

/** Seeds from 1 on, at the level whose promise the defect breaks. */
export async function searchForDefect(
  defect: Defect,
  schedulesMax: number,
  onSchedule: (schedules: number) => void = () => undefined,
): Promise<SearchResult> {
  for (let schedules = 1; schedules <= schedulesMax; schedules += 1) {
    const found = await tryDefect(defect, schedules);
    if (found !== undefined) return { schedules, found };
    onSchedule(schedules);
  }
  return { schedules: schedulesMax, found: undefined };
}

export const shrinkFound = (defect: Defect, { seed, violation }: Found): Promise<ShrunkSchedule> =>
  shrinkSchedule(
    { seed, scenario: scenarioFor(defect, seed) },
    { violation, violationsOf: (schedule) => brokenByDefect(defect, schedule) },
  );
