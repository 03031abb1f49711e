/**
 * A defect that the simulation must find once it is planted. Most come from the published protocols or
 * their code (docs/internals/protocol.md#published-defects).
 */
import {
  type ConsistencyLevel,
  correctedProtocol,
  type ProtocolStrategies,
} from '@stormglass/core';
import type { Plant } from '../cluster/planted.ts';

export interface Defect {
  /** Short, for tables and files: `early-return`. */
  readonly name: string;
  /** A row of the published defects, an ADR, a SPEC rule or a scenario. */
  readonly source: string;
  /** The faulty behaviour, in one phrase. */
  readonly what: string;
  /** A level whose promise it breaks. */
  readonly level: ConsistencyLevel;
  readonly plant: Plant;
  /** Whether only schedules with several machines can show it. */
  readonly hasMachines?: boolean | undefined;
  /** Whether only the clients of the controller's services can show it. Without `hasMachines`, the
   * seeds are those of the default sweep that have a single server with its services. */
  readonly hasServices?: boolean | undefined;
  /** Whether only a single server whose storage nodes share a machine can show it. */
  readonly sharesMachine?: boolean | undefined;
  /** Whether only schedules with replicas can show it. */
  readonly hasReplicas?: boolean | undefined;
  /** Whether only schedules with a compaction can show it. */
  readonly hasCompactions?: boolean | undefined;
  /** Whether only the gets, scans and writes that a sweep adds for clients can show it. */
  readonly hasRequests?: boolean | undefined;
  /** Whether only schedules with flows can show it. */
  readonly hasFlows?: boolean | undefined;
  /** Whether only schedules with contending transactions can show it. */
  readonly hasTransactions?: boolean | undefined;
  /** Whether only runs that queue at hot keys can show it. They meet no faults but those of their draw. */
  readonly hasHotQueues?: boolean | undefined;
  /** Whether only schedules with indexes and queries can show it. */
  readonly hasQueries?: boolean | undefined;
  /** Whether only orders that pay can show it. They run on a single server without faults. */
  readonly hasOrders?: boolean | undefined;
  /** Whether only runs that bill through drawn shapes can show it. They run on a single server. */
  readonly hasShapes?: boolean | undefined;
  /** Whether finding it takes too many schedules for the soak. */
  readonly isRare?: boolean | undefined;
}

/** The corrected decisions with some replaced. */
export const withDecisions =
  (replaced: Partial<ProtocolStrategies>): Plant =>
  () => ({ strategies: { ...correctedProtocol, ...replaced } });
