/**
 * The scenario of a seed in a sweep. The seed decides about machines, replicas and each further feature.
 */
import { type ConsistencyLevel, levelTraits } from '@stormglass/core';
import type { Scenario } from '../schedule/scenario.ts';
import { drawChance } from '../world/draws.ts';
import { seededRandom } from '../world/seeded-random.ts';
import { hasCompactions, withCompactions } from './draw-compactions.ts';
import { drawShapeScenario } from './draw-shapes.ts';
import { drawMachinesScenario } from './machines-workload.ts';
import { drawServerScenario } from './server-workload.ts';
import {
  type Feature,
  withFetches,
  withHotKeys,
  withLentWorkers,
  withLists,
  withSpace,
} from './with-features.ts';
import { withFlows } from './with-flows.ts';
import { withHotQueues } from './with-hot-queues.ts';
import { withJournalFaults } from './with-journal-faults.ts';
import { withOrders } from './with-orders.ts';
import { withQueries } from './with-queries.ts';
import { withReplicas } from './with-replicas.ts';
import { withRequests } from './with-requests.ts';
import { withServices } from './with-services.ts';
import { withTransactions } from './with-transactions.ts';
import { NARROW, WIDE } from './workload-shapes.ts';
import { drawScenario } from './workload.ts';
import { drawClockScenario } from './clock-workload.ts';

/** One seed in this many runs several machines. Those take half of a sweep's time. */
const MACHINES_EVERY = 8;
/** One seed in this many runs a single server with its services. */
const SERVICES_EVERY = 4;
const UPGRADE_ENDS_AT_MS = 200;
const SMALL_ANSWER_BUDGET_SHARE = 0.3;
/** Only the newest answer stays. Room for a few would depend on the codec, which must not change a run. */
const SMALL_ANSWER_BUDGETS = { smallBytes: 0, mainBytes: 1, spaceBytes: 1, allSpacesBytes: 2 };

/** The n-th of those seeds, counted from 0. */
export const serverSeedAt = (index: number): number => SERVICES_EVERY * index + 1;

/** The share of the seeds that have each feature, on a single server and with machines. */
const SHARES = {
  'wide DAGs': [0.15, 0],
  upgrade: [0.05, 0],
  /** The other seeds commit in two phases, and have separate roles unless the server crashes or compacts. */
  'shared machine': [0.5, 0],
  /** A share of the seeds with a shared machine. */
  'journal faults': [0.5, 0],
  flows: [0.25, 0.25],
  /** A share of the seeds with flows. */
  'nested calls': [0.5, 0.5],
  transactions: [0.15, 0.15],
  replicas: [0.2, 0.4],
  'hot keys': [0.08, 0.15],
  'lent workers': [0, 0.25],
  space: [0.1, 0.15],
  fetch: [0.15, 0.15],
  lists: [0.1, 0.15],
  queries: [0.12, 0.2],
  /** In place of the other clients. */
  orders: [0.06, 0.06],
  /** In place of the other clients, too. */
  'hot queues': [0.06, 0.1],
  /** In place of all else. */
  clocks: [0.04, 0.15],
  /** In place of all else. */
  shapes: [0.08, 0.15],
} as const;

/**
 * @param machines their number, or 0 for a single server; by default the seed decides
 * @param hasReplicas whether clients promote and recall the keys; by default the seed decides. With `false`
 *   no key becomes hot either.
 */
export function drawSweptScenario(
  seed: string,
  level: ConsistencyLevel,
  machines?: number,
  hasReplicas?: boolean,
): Scenario {
  const scenario = drawWithFeatures(seed, level, machines, hasReplicas);
  const random = seededRandom(`${seed}/${level}/answers`);
  const isSmall = drawChance(random, SMALL_ANSWER_BUDGET_SHARE);
  return isSmall ? { ...scenario, answerBudgets: SMALL_ANSWER_BUDGETS } : scenario;
}

function drawWithFeatures(
  seed: string,
  level: ConsistencyLevel,
  machines?: number,
  hasReplicas?: boolean,
): Scenario {
  const isSingle = machines === undefined ? Number(seed) % MACHINES_EVERY !== 7 : machines === 0;
  const random = seededRandom(`${seed}/features`);
  const has = (name: keyof typeof SHARES): boolean =>
    drawChance(random.fork(`has ${name}`), SHARES[name][isSingle ? 0 : 1]);
  if (isSingle && hasReplicas !== true && Number(seed) % SERVICES_EVERY === 1) {
    const served = drawServerScenario(seed, level);
    return hasCompactions(seed) ? withCompactions(seed, served) : served;
  }
  if (hasReplicas !== true && has('clocks'))
    return drawClockScenario(seed, level, isSingle ? 0 : machines);
  if (hasReplicas !== true && has('shapes'))
    return drawShapeScenario(seed, level, isSingle ? 0 : machines);
  let scenario = isSingle
    ? drawScenario(seed, level, has('wide DAGs') ? WIDE : NARROW)
    : drawMachinesScenario(seed, level, machines);
  if (hasReplicas !== true && has('orders')) {
    scenario = {
      ...withOrders(seed, level, scenario),
      ...(has('shared machine') && { sharesMachine: true }),
    };
    return hasCompactions(seed) ? withCompactions(seed, scenario) : scenario;
  }
  if (hasReplicas !== true && has('hot queues')) {
    scenario = withHotQueues(seed, level, {
      ...scenario,
      ...(has('shared machine') && { sharesMachine: true }),
      ...(has('upgrade') && { upgradeEndsAtMs: UPGRADE_ENDS_AT_MS }),
    });
    return hasCompactions(seed) ? withCompactions(seed, scenario) : scenario;
  }
  const add = (name: keyof typeof SHARES, feature: Feature): void => {
    if (has(name)) scenario = feature(random.fork(name), level, scenario);
  };
  const { validatesAll } = levelTraits[level];
  if (has('upgrade')) scenario = { ...scenario, upgradeEndsAtMs: UPGRADE_ENDS_AT_MS };
  if (has('flows')) scenario = withFlows(seed, level, scenario, { isNested: has('nested calls') });
  if (has('transactions') || (validatesAll && drawChance(random.fork('contended'), 0.6)))
    scenario = withTransactions(seed, level, scenario);
  add('fetch', withFetches);
  if (has('shared machine')) {
    scenario = { ...scenario, sharesMachine: true };
    add('journal faults', withJournalFaults);
  }
  add('lists', withLists);
  add('queries', withQueries);
  add('space', withSpace);
  add('lent workers', withLentWorkers);
  if (hasReplicas !== false) add('hot keys', withHotKeys);
  if (hasReplicas ?? has('replicas')) scenario = withReplicas(seed, level, scenario);
  if (hasCompactions(seed)) scenario = withCompactions(seed, scenario);
  scenario = withRequests(seed, scenario);
  return isSingle ? scenario : withServices(seed, level, scenario);
}
