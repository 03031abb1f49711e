/**
 * Setting the DAG's own level, time-out, objective, `onFailure` and limits.
 */
import type { DagDocument } from '../document.ts';

/** A setting that is omitted keeps its value, and `null` removes it. */
export interface Configure extends Pick<DagDocument, 'consistency'> {
  readonly type: 'configure';
  readonly timeoutMs?: number | null | undefined;
  readonly objective?: DagDocument['objective'] | null;
  readonly onFailure?: DagDocument['onFailure'] | null;
  readonly limits?: DagDocument['limits'] | null;
}

const settingsText = ({
  consistency,
  timeoutMs,
  objective,
  onFailure,
  limits,
}: DagDocument): string =>
  JSON.stringify([
    consistency,
    timeoutMs,
    objective?.p95Ms,
    objective?.p99Ms,
    objective?.rate,
    onFailure,
    limits,
  ]);

export function configure(document: DagDocument, command: Configure): DagDocument {
  const {
    consistency = document.consistency,
    timeoutMs = document.timeoutMs,
    objective = document.objective,
    onFailure = document.onFailure,
    limits = document.limits,
  } = command;
  const next = {
    ...document,
    consistency,
    timeoutMs: timeoutMs ?? undefined,
    objective: objective ?? undefined,
    onFailure: onFailure ?? undefined,
    limits: limits ?? undefined,
  };
  return settingsText(next) === settingsText(document) ? document : next;
}
