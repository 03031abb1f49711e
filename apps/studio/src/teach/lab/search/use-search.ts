/**
 * Searches an experiment at its own level, then at the others. Results outlive the screen, so that a visit
 * to Play does not repeat the search.
 */
import type { Experiment, SearchResult } from '@stormglass/contract/lab';
import { allLevels, type ConsistencyLevel } from '@stormglass/core';
import { useEffect, useEffectEvent, useMemo } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { simulator } from '../../../base/backend/simulator/simulator.ts';

export interface LevelSearch {
  readonly result?: SearchResult;
  /** Why the experiment could not be searched. */
  readonly problem?: string;
  readonly durationMs: number;
}

export interface Search {
  /** Everything that the results depend on besides the level, as JSON. */
  readonly subject: string;
  readonly level?: ConsistencyLevel;
  readonly status: 'searching' | 'stopped' | 'done';
  readonly levels: Partial<Record<ConsistencyLevel, LevelSearch>>;
}

const store = createStore<Search>(() => ({ subject: '', status: 'done', levels: {} }));
let running: AbortController | undefined;

async function searchLevel(experiment: Experiment, isBrief: boolean, signal: AbortSignal) {
  const known = store.getState().levels[experiment.level]?.result;
  if (known !== undefined && known.status !== 'searching') return known;
  const startedMs = performance.now();
  const show = (outcome: Omit<LevelSearch, 'durationMs'>): void => {
    if (signal.aborted) return;
    const entry = { ...outcome, durationMs: performance.now() - startedMs };
    store.setState(({ levels }) => ({ levels: { ...levels, [experiment.level]: entry } }));
  };
  const answer = await simulator.search(
    experiment,
    { isBrief },
    { signal, onProgress: (result) => show({ result }) },
  );
  show(answer.ok ? { result: answer.value } : { problem: answer.failure.detail });
  return answer.ok ? answer.value : undefined;
}

async function searchLevels(experiment: Experiment): Promise<void> {
  running?.abort();
  running = new AbortController();
  const { signal } = running;
  const own = await searchLevel(experiment, false, signal);
  if (own !== undefined && own.status !== 'failed') {
    for (const level of allLevels) await searchLevel({ ...experiment, level }, true, signal);
  }
  if (!signal.aborted) store.setState({ status: 'done' });
}

export function stopSearch(): void {
  running?.abort();
  store.setState({ status: 'stopped' });
  // Stopping may end the worker, and the next search should not wait for a new one.
  simulator.prepare();
}

/** A change of level keeps the complete results. */
const carriedOver = (known: Search): Search['levels'] =>
  Object.fromEntries(
    Object.entries(known.levels).filter(([, { result }]) => result?.status === 'complete'),
  );

export function useSearch(experiment: Experiment): Search & { readonly restart: () => void } {
  const { level, rule } = experiment;
  const subject = useMemo(
    () => JSON.stringify({ ...experiment, level: '', schedule: '', setup: '', view: {} }),
    [experiment],
  );
  const known = useStore(store);
  const fresh: Search = {
    subject,
    level,
    status: rule === undefined ? 'done' : 'searching',
    levels: {},
  };
  const related = known.level === level ? known : { ...fresh, levels: carriedOver(known) };
  const search = known.subject === subject ? related : fresh;
  const resume = (from: Search): void => {
    store.setState(from);
    if (from.status === 'searching') void searchLevels(experiment);
  };
  const open = useEffectEvent((wanted: Pick<Search, 'subject' | 'level'>) =>
    resume({ ...search, ...wanted }),
  );
  useEffect(() => {
    open({ subject, level });
    return () => running?.abort();
  }, [subject, level]);
  return { ...search, restart: () => resume(fresh) };
}
