/**
 * Setting the DAG's own level and time-out.
 */
import type { DagDocument } from '../document.ts';

export interface Configure extends Pick<DagDocument, 'consistency' | 'timeoutMs'> {
  readonly type: 'configure';
}

/** Settings that the command omits keep their value. */
export function configure(document: DagDocument, command: Configure): DagDocument {
  const { consistency = document.consistency, timeoutMs = document.timeoutMs } = command;
  if (consistency === document.consistency && timeoutMs === document.timeoutMs) return document;
  return { ...document, consistency, timeoutMs };
}
