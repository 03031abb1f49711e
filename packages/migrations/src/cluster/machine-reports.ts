/**
 * Migrates what machines report about themselves.
 */
import { hasFields } from '../fields.ts';

/** The last heartbeat of a stopped machine stays in the database, and the oldest ones name no protocol. */
export const migrateReport = (report: unknown): unknown =>
  hasFields(report) && report['protocol'] === undefined ? { ...report, protocol: 0 } : report;

/**
 * A machine of protocol 29 reports some of its conditions as `newerConditions`. Delete this when the oldest
 * supported protocol is 30.
 */
export function migrateMachineStatus(status: unknown): unknown {
  if (!hasFields(status) || !Array.isArray(status['newerConditions'])) return status;
  const { conditions = [], newerConditions, ...rest } = status;
  return { ...rest, conditions: [conditions, newerConditions].flat() };
}
