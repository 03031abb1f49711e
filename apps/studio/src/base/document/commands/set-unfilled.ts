/**
 * Saying which ports lack their value. The saved format would take it from the caller, so only a draft has
 * unfilled ports, and it cannot be published with them.
 */
import type { DagDocument, UnfilledPort } from '../document.ts';

export interface SetUnfilled {
  readonly type: 'set-unfilled';
  /** Replaces the whole list. */
  readonly ports: readonly UnfilledPort[];
}

export const setUnfilled = (document: DagDocument, { ports }: SetUnfilled): DagDocument =>
  JSON.stringify(ports) === JSON.stringify(document.unfilled ?? [])
    ? document
    : { ...document, unfilled: ports };
