/**
 * The checks for drawn scenarios: the general invariants, liveness, and those that know the workload.
 */
import type { SimHistory } from '../history/history.ts';
import type { Scenario, InvokeStep } from '../schedule/scenario.ts';
import { additionsIn, COUNTER } from '../workload/drawn-plan.ts';
import { checkAccepted } from './check-accepted.ts';
import { checkBanks } from './check-banks.ts';
import { checkBatches, checkCopies } from './check-changes.ts';
import { checkExits } from './check-exits.ts';
import { checkExpiries } from './check-expiries.ts';
import { checkFetches } from './check-fetches.ts';
import { checkFlows } from './check-flows.ts';
import { findViolations } from './check-history.ts';
import { checkHotQueues } from './check-hot-queues.ts';
import { checkJointLog } from './check-joint-log.ts';
import { checkLedger } from './check-ledger.ts';
import { checkLists } from './check-lists.ts';
import { checkLiveness } from './check-liveness.ts';
import { checkNotes } from './check-notes.ts';
import { checkPayments } from './check-payments.ts';
import { checkBudgets } from './check-budgets.ts';
import { checkLimits } from './check-limits.ts';
import { checkOrders } from './check-orders.ts';
import { checkRedeliveries } from './check-redeliveries.ts';
import { checkQueries } from './check-queries.ts';
import { checkRepeats } from './check-repeats.ts';
import { checkSchedules } from './check-schedules.ts';
import { checkSpace } from './check-space.ts';
import { checkWaits } from './check-waits.ts';
import { withNestedSessions } from './nested-sessions.ts';
import { possibleSums } from './outcomes.ts';
import { type Meet, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';
import { withoutDroppedWrites } from './without-dropped-writes.ts';
import { checkBills } from './check-bills.ts';
import { checkChats } from './check-chats.ts';
import { checkCheckpoints } from './check-checkpoints.ts';
import { checkDeploys } from './check-deploys.ts';
import { checkRestarts } from './check-restarts.ts';
import { checkShapes } from './check-shapes.ts';
import { checkShipments } from './check-shipments.ts';
import { checkClocks } from './check-clocks.ts';

export function violationsIn(
  whole: SimHistory,
  drawn: Scenario,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  // The other checks would take hours on the history of a loop.
  const loops = checkRestarts(whole);
  if (loops.length > 0) return loops;
  const { violations, shapes } = checkFlows(whole, drawn);
  const { history, scenario } = withNestedSessions(whole, drawn, shapes);
  return [
    ...violations,
    ...violationsOfKept(withoutDroppedWrites(history), scenario, meet),
    // It counts retries by the calls' addresses, which the sessions of nested calls have lost.
    ...checkFetches(whole),
    ...checkPayments(whole, drawn),
    ...checkLedger(whole, drawn),
    ...checkClocks(whole),
  ];
}

const violationsOfKept = (
  history: SimHistory,
  scenario: Scenario,
  meet: Meet,
): readonly Violation[] => [
  ...findViolations(history, scenario),
  ...checkCounter(history, scenario).map((sentence) => ({ kind: 'counter' as const, sentence })),
  ...checkExpiries(history, scenario),
  ...checkLiveness(history, scenario),
  ...checkLists(history),
  ...checkHotQueues(history, scenario, meet),
  ...checkQueries(history, scenario, meet),
  ...checkRepeats(history, scenario, meet),
  ...checkSpace(history, scenario),
  ...checkAccepted(history, meet),
  ...checkWaits(history, scenario, meet),
  ...checkOrders(history, scenario, meet),
  ...checkRedeliveries(history, scenario, meet),
  ...checkLimits(history, scenario, meet),
  ...checkBudgets(history, scenario, meet),
  ...checkExits(history, scenario, meet),
  ...checkBanks(history, scenario, meet),
  ...checkBills(history, scenario, meet),
  ...checkShapes(history, scenario, meet),
  ...checkShipments(history, scenario, meet),
  ...checkDeploys(history, scenario, meet),
  ...checkCheckpoints(history, scenario, meet),
  ...checkChats(history, scenario, meet),
  ...checkSchedules(history, scenario, meet),
  ...checkNotes(history, scenario, meet),
  ...checkJointLog(history, meet),
  ...checkCopies(history),
  ...checkBatches(history),
];

function checkCounter(history: SimHistory, scenario: Scenario): readonly string[] {
  const possible = possibleSums(history, scenario, additionsOf);
  const final = history.find((entry) => entry.kind === 'final' && entry.key === COUNTER);
  const counted = final?.kind === 'final' ? Number(final.value ?? 0) : 0;
  if (final === undefined || possible.has(counted)) return [];
  return [`${[...possible].join(' or ')} was added up to ${counted}`];
}

const additionsOf = (step: InvokeStep): number =>
  [...(step.arguments?.values() ?? [])].reduce((sum, args) => {
    const plan = args.get('plan');
    return sum + (plan !== undefined && 'value' in plan ? additionsIn(plan.value) : 0);
  }, 0);
