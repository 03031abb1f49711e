/**
 * The simulator: a whole cluster from one seed, with the production roles, in Node or in a page. Machines
 * have an entry of their own, so that no page loads `packages/control`.
 */
export { placeAsPlanned } from './cluster/planned-placement.ts';
export type { Planted } from './cluster/planted.ts';
export { SimCluster } from './cluster/sim-cluster.ts';
export type { Steering } from './cluster/sim-environment.ts';
export { lacksReplicas, replicaSteering, withCollected } from './cluster/steered-replicas.ts';
export { runSimulation } from './run/run-simulation.ts';
export {
  FAULT_FREE_SCENARIO,
  type ClientStep,
  FIXED_DELAYS,
  type InvokeStep,
  nodeAndAncestors,
  type Scenario,
  type ScenarioArgument,
  type ScenarioDag,
  type ScenarioFunction,
} from './schedule/scenario.ts';
export { drawInteger, drawOne } from './world/draws.ts';
export { EventQueue } from './world/event-queue.ts';
export { seededRandom } from './world/seeded-random.ts';
export { settlePromises } from './world/settle-promises.ts';
export { EXACT_CLOCK, simTimers, WALL_START_MS } from './world/sim-clock.ts';
export type { SimLifetime } from './world/sim-lifetime.ts';
export { type Envelope, type SimNetwork, updatesIn } from './world/sim-network.ts';
