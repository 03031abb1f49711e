/**
 * Setting the DAG's own level, time-out and objective.
 */
import type { DagDocument } from '../document.ts';

/** A setting that is omitted keeps its value, and `null` removes it. */
export interface Configure extends Pick<DagDocument, 'consistency'> {
  readonly type: 'configure';
  readonly timeoutMs?: number | null | undefined;
  readonly objective?: DagDocument['objective'] | null;
}

const settingsText = ({ consistency, timeoutMs, objective }: DagDocument): string =>
  JSON.stringify([consistency, timeoutMs, objective?.p95Ms, objective?.p99Ms, objective?.rate]);

export function configure(document: DagDocument, command: Configure): DagDocument {
  const {
    consistency = document.consistency,
    timeoutMs = document.timeoutMs,
    objective = document.objective,
  } = command;
  const next = {
    ...document,
    consistency,
    timeoutMs: timeoutMs ?? undefined,
    objective: objective ?? undefined,
  };
  return settingsText(next) === settingsText(document) ? document : next;
}
