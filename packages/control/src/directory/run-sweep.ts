/**
 * Removes the records that belong to runs which the history has forgotten.
 */
import type { InvocationId } from '@stormglass/core';
import { ignoreRefusal } from '@stormglass/runtime';
import type { ControlPorts } from '../ports/ports.ts';
import type { RunRecorder } from '../ports/run-history.ts';
import type { StoredIds } from '../runs/stored-ids.ts';

const DAY_MS = 24 * 3_600_000;

export interface KnownRuns {
  readonly history: RunRecorder;
  /** Whether the run can be found anywhere. */
  readonly isKnown: (id: InvocationId) => Promise<boolean>;
}

async function sweep(ids: StoredIds, { history, isKnown }: KnownRuns): Promise<void> {
  for await (const page of ids.pages()) {
    const reader = history.reader();
    if (reader === undefined) return;
    const recorded = new Set(await reader.known(page));
    const unused: InvocationId[] = [];
    // `known` leaves out pinned runs, and some that a new controller has not loaded yet.
    for (const id of page) if (!recorded.has(id) && !(await isKnown(id))) unused.push(id);
    // A history that has closed meanwhile finds no run.
    if (unused.length > 0 && history.isRecording) await ids.remove(unused);
  }
}

/** Returns a function to call after each write. Its first call of a day begins a sweep. */
export function dailySweep(
  ids: StoredIds,
  known: KnownRuns,
  cluster: { readonly ports: Pick<ControlPorts, 'nowMs' | 'onBug'> },
): () => void {
  let sweptDay = 0;
  return () => {
    const { nowMs, onBug } = cluster.ports;
    const day = Math.floor(nowMs() / DAY_MS);
    if (day === sweptDay) return;
    sweptDay = day;
    sweep(ids, known).catch(ignoreRefusal).catch(onBug);
  };
}
