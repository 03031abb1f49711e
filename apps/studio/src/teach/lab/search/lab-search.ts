/**
 * *Try to break it*: one search at a time, by the chosen rule. Its finds stay while the program does, so that
 * the user can play them, and so that the strip can say which level prevents them.
 */
import {
  type Experiment,
  type FoundInterleaving,
  ruleAgainst,
  type SearchResult,
} from '@stormglass/contract/lab';
import { allLevels, type ConsistencyLevel } from '@stormglass/core';
import {
  anomalyTitle,
  inSingleAccesses,
  type Race,
  type RaceReport,
  viewOfFind,
} from '@stormglass/lab/races';
import { createStore } from 'zustand/vanilla';
import type { Backend } from '../../../base/backend/backend.ts';
import { simulator } from '../../../base/backend/simulator/simulator.ts';
import { levelWords } from '../../../base/text/levels.ts';
import { findInterleaving } from '../compare/find-interleaving.ts';
import { mainDifference } from '../compare/differences.ts';
import { changeView, hasSameProgram, labStore, openInterleaving, recast } from '../lab-store.ts';
import { messageOf } from '../open/sources.ts';
import { startFinding } from '../races/start-finding.ts';

export interface LabSearch {
  /** By the experiment's rule, for any anomaly against each rival, or for a difference between two levels. */
  readonly kind: 'rule' | 'races' | 'levels';
  readonly status: 'searching' | 'stopped' | 'done';
  readonly experiment: Experiment;
  /** For a rule: the result at each level so far. */
  readonly levels: Partial<Record<ConsistencyLevel, SearchResult>>;
  readonly report?: RaceReport;
  /** For two levels: the orders that showed no difference. */
  readonly tried?: number;
  readonly problem?: string;
  /** The schedules as which finds were opened, with the ids of those. */
  readonly opened: ReadonlyMap<string, string>;
}

export interface Find {
  readonly id: string;
  readonly title: string;
  /** The one that was searched, with the rival. */
  readonly experiment: Experiment;
  readonly interleaving: FoundInterleaving;
  readonly levels: LabSearch['levels'];
  readonly race?: Race;
}

export const searchStore = createStore<{ readonly search: LabSearch | undefined }>(() => ({
  search: undefined,
}));
let running: AbortController | undefined;

const change = (fields: Partial<LabSearch>): void =>
  searchStore.setState(({ search }) => ({ search: search && { ...search, ...fields } }));

/** The finds of the searched level come first. */
export function findsOf(search: LabSearch | undefined): Find[] {
  if (search === undefined) return [];
  const { experiment, levels, report } = search;
  const races = (report?.races ?? []).map((race): Find => {
    const title = `${anomalyTitle({ anomaly: race.anomaly, witnesses: race.interleaving.verdict.witnesses })} against ${race.pairing.rival}`;
    return {
      id: `${race.anomaly} ${race.pairing.rival}`,
      title,
      experiment: race.pairing.experiment,
      interleaving: race.interleaving,
      levels: race.levels,
      race,
    };
  });
  const ofRule = [...new Set([experiment.level, ...allLevels])].flatMap((level) => {
    const interleaving = levels[level]?.smallest ?? levels[level]?.failure;
    if (interleaving === undefined) return [];
    const title = `The rule ${interleaving.verdict.status === 'failed' ? 'fails' : 'breaks'} at ${levelWords(level)}`;
    return {
      id: level,
      title,
      experiment: { ...experiment, level },
      interleaving: { decidedStep: 0, stair: [], choices: [], ...interleaving },
      levels,
    };
  });
  return [...races, ...ofRule];
}

export const player = {
  play: (experiment: Experiment) =>
    simulator.play(experiment).then((played) => (played.ok ? played.value : undefined)),
  judge: (experiment: Experiment) =>
    simulator.judge(experiment).then((judged) => (judged.ok ? judged.value : undefined)),
};

/** Makes the find the current order, at the step that breaks the rule. False if it came too late. */
export async function openFind(find: Find): Promise<boolean> {
  const { experiment, interleaving, race } = find;
  const rule = race ? ruleAgainst(race.anomaly) : experiment.rule;
  const { lines, verdict } = await inSingleAccesses(player, { ...experiment, rule }, interleaving);
  const { search } = searchStore.getState();
  if (search === undefined || findsOf(search).every(({ id }) => id !== find.id)) return false;
  change({ opened: new Map(search.opened).set(lines.join('\n'), find.id) });
  recast(experiment);
  openInterleaving(lines, viewOfFind(verdict), { setup: interleaving.setup });
  return true;
}

/** Whether the user is still where the search began. */
export const isAtStart = ({ experiment }: LabSearch, now: Experiment | undefined): boolean =>
  now?.schedule === experiment.schedule &&
  now.view.step === experiment.view.step &&
  now.level === experiment.level;

async function searchRule(experiment: Experiment, signal: AbortSignal, onSettled: () => void) {
  for (const level of new Set([experiment.level, ...allLevels])) {
    const show = (result: SearchResult) =>
      signal.aborted ||
      change({ levels: { ...searchStore.getState().search?.levels, [level]: result } });
    const isOwn = level === experiment.level;
    const answer = await simulator.search(
      { ...experiment, level },
      { isBrief: !isOwn },
      { signal, onProgress: show },
    );
    if (answer.ok) show(answer.value);
    if (!isOwn) continue;
    if (!answer.ok) throw new Error(answer.failure.detail);
    onSettled();
    if (answer.value.status === 'failed') return;
  }
}

async function searchRaces(
  experiment: Experiment,
  space: Backend | undefined,
  signal: AbortSignal,
  onFind: () => void,
) {
  const { store, stop, done } = startFinding(experiment, space);
  change({ report: store.getState() });
  store.subscribe((report, before) => {
    if (running?.signal === signal) change({ report });
    if (report.races.length > 0 && before.races.length === 0) onFind();
  });
  signal.addEventListener('abort', stop);
  await done;
}

async function searchDifference(experiment: Experiment, signal: AbortSignal) {
  const found = await findInterleaving(experiment, signal, (tried) => change({ tried }));
  if (found === undefined || signal.aborted) return;
  const { schedule } = found.experiment;
  change({ opened: new Map([[schedule, 'difference']]) });
  const step = mainDifference(found.differences)?.step;
  openInterleaving(schedule.split('\n'), { mode: 'compare', step, comparedStep: step });
}

interface SearchStart {
  readonly space: Backend | undefined;
  /** Called when the first find has become the current order. */
  readonly onOpened: () => void;
}

export async function startSearch(
  kind: LabSearch['kind'],
  { space, onOpened }: SearchStart,
): Promise<void> {
  const experiment = labStore.getState().open?.experiment;
  if (experiment === undefined) return;
  running?.abort();
  running = new AbortController();
  const { signal } = running;
  searchStore.setState({
    search: { kind, status: 'searching', experiment, levels: {}, opened: new Map() },
  });
  const openFirst = (): void => {
    const { search } = searchStore.getState();
    const [first] = findsOf(search);
    // Whoever has moved on meanwhile is not pulled away.
    if (
      first?.experiment.level !== experiment.level ||
      signal.aborted ||
      !search ||
      !isAtStart(search, labStore.getState().open?.experiment)
    )
      return;
    void openFind(first).then((isOpen) => isOpen && onOpened());
  };
  try {
    if (kind === 'rule') await searchRule(experiment, signal, openFirst);
    else if (kind === 'races') await searchRaces(experiment, space, signal, openFirst);
    else await searchDifference(experiment, signal);
  } catch (error) {
    if (!signal.aborted) change({ problem: messageOf(error) });
  }
  if (!signal.aborted) change({ status: 'done' });
}

export function stopSearch(): void {
  running?.abort();
  change({ status: 'stopped' });
  // Stopping may end the worker, and the next search should not wait for a new one.
  simulator.prepare();
}

/**
 * The modes `search` and `races` of a link or a key ask for a search, and then give way to the one screen.
 */
export function takeRequestedSearch(): 'search' | 'races' | undefined {
  const mode = labStore.getState().open?.experiment.view.mode;
  if (mode !== 'search' && mode !== 'races') return undefined;
  changeView({ mode: 'play' });
  return mode;
}

labStore.subscribe(({ open }, { open: before }) => {
  const { search } = searchStore.getState();
  if (search === undefined) return;
  const holds =
    open !== undefined &&
    open.id === before?.id &&
    open.experiment.rule === search.experiment.rule &&
    [search, ...findsOf(search)].some(({ experiment }) =>
      hasSameProgram(experiment, open.experiment),
    );
  if (holds) return;
  running?.abort();
  running = undefined;
  searchStore.setState({ search: undefined });
});
