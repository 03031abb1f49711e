/**
 * The timeline and the conflicts of the run that the editor shows. The stream has only the run's own events,
 * and a stale read shows only beside the writes of others, so this loads the trace that Step has.
 */
import { getTrace } from '@stormglass/client';
import type { Conflict, EventRecord, Timeline } from '@stormglass/contract';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { beginWork } from '../ui/busy.ts';
import { type Backend, perBackend, useBackend } from './backend.ts';
import type { PreventedRace } from './prevented-race.ts';
import { isOpen, DWELL_MS, type RunState, runStoreOf, shownStatus } from './run-store.ts';

export interface RunConflicts {
  /** `undefined` until the run has ended and its trace has loaded. */
  readonly timeline: Timeline | undefined;
  readonly conflicts: readonly Conflict[];
  /** By `seq`, the conflict that an event takes part in. */
  readonly kinds: ReadonlyMap<number, Conflict['kind']>;
  readonly race?: PreventedRace | undefined;
}

const NONE: RunConflicts = { timeline: undefined, conflicts: [], kinds: new Map() };
const REST_MS = 250;
/** Longer than following stays on a run, so that following a busy DAG loads no traces. */
const BUSY_REST_MS = 1.5 * DWELL_MS;

/** Siblings show in the event itself, so they are marked while the run is still in progress. */
export const conflictKindOf = (
  kinds: RunConflicts['kinds'],
  record: EventRecord,
): Conflict['kind'] | undefined =>
  kinds.get(record.seq) ??
  ('siblings' in record && (record.siblings ?? 0) > 1 ? 'siblings' : undefined);

/** The conflict that the canvas tells of. One that the run caused comes before one that it found. */
export const leadingConflictOf = (conflicts: readonly Conflict[]): Conflict | undefined =>
  conflicts.find(({ writes }) => writes.length > 0) ?? conflicts[0];

/** The shown run, once it has ended, if it touched a key. */
function endedRunOf(state: RunState): string | undefined {
  const hasKeys = state.nodes
    .values()
    .some(({ reads, writes }) => reads.length + writes.length > 0);
  return hasKeys && !isOpen(shownStatus(state) ?? 'running') ? state.invocation : undefined;
}

async function loadConflicts(backend: Backend, invocation: string): Promise<RunConflicts> {
  const [trace, { analyse }] = await Promise.all([
    getTrace(backend, invocation, { with: 'keys' }),
    import('./analyse-trace.ts'),
  ]);
  return trace.ok && trace.value.events.length > 0 ? analyse(trace.value) : NONE;
}

const conflictStoreOf = perBackend((backend) => {
  const store = createStore(() => NONE);
  const run = runStoreOf(backend).state;
  let wanted: string | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let endWork: (() => void) | undefined;
  let endedAtMs = Number.NEGATIVE_INFINITY;
  const load = async (invocation: string) => {
    // Without the server the run keeps the marks of its own events.
    const loaded = await loadConflicts(backend, invocation).catch(() => NONE);
    if (wanted !== invocation) return;
    store.setState(loaded);
    endWork?.();
  };
  const follow = (state: RunState) => {
    const invocation = endedRunOf(state);
    if (invocation === wanted) return;
    wanted = invocation;
    clearTimeout(timer);
    endWork?.();
    if (store.getState().timeline !== undefined) store.setState(NONE);
    if (invocation === undefined) return;
    const isBusy = state.chosen === undefined && performance.now() - endedAtMs < BUSY_REST_MS;
    endedAtMs = performance.now();
    // Under traffic the wait begins again with each run, so the page would never be at rest.
    if (!isBusy) endWork = beginWork();
    timer = setTimeout(() => void load(invocation), isBusy ? BUSY_REST_MS : REST_MS);
  };
  run.subscribe(follow);
  follow(run.getState());
  return store;
});

export const useRunConflicts = <T>(selector: (state: RunConflicts) => T): T =>
  useStore(conflictStoreOf(useBackend()), selector);
