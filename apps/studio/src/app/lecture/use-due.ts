/** The steps that a lecture's key takes in the Lab and in Live, before it continues to the next item. */
import type { Experiment } from '@stormglass/contract/lab';
import { allLevels, type ConsistencyLevel } from '@stormglass/core';
import { useEffect, useEffectEvent, useState } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../../base/backend/backend.ts';
import { levelWords } from '../../base/text/levels.ts';
import { loadPlan } from '../../base/traffic/load-plan.ts';
import { dismissTraffic, sendTraffic } from '../../base/traffic/send-traffic.ts';
import { changeExperiment, labStore, trustExperiment } from '../../teach/lab/lab-store.ts';
import { searchStore, startSearch, stopSearch } from '../../teach/lab/search/lab-search.ts';
import { replayAt } from '../../teach/lab/strip/replay-levels.ts';
import { takeAskedTraffic } from '../../teach/learn/lecture/to-studio.ts';

interface Due {
  /** Absent if the key continues. */
  readonly label?: string;
  /** Absent while the screen is busy. */
  readonly take?: () => void;
  readonly problem?: string;
}

/** The traffic ends with the item, or after this long. */
const TRAFFIC = { callers: 4, seconds: 300 };

/** The first level at which this order breaks no rule. */
async function remedyFor(experiment: Experiment): Promise<ConsistencyLevel | undefined> {
  for (const level of allLevels.filter((other) => other !== experiment.level)) {
    const replay = await replayAt(experiment, level);
    if (replay.ok && replay.value.verdict.status === 'holds') return level;
  }
  return undefined;
}

type LabStage =
  | { readonly status: 'new' | 'searching' | 'found' | 'done' }
  | { readonly status: 'mendable'; readonly level: ConsistencyLevel };

/** An experiment without an order of its own is broken first, and then tried at a level that fixes it. */
export function useLabDue(isLab: boolean): Due | undefined {
  const { open } = useStore(labStore);
  const { search } = useStore(searchStore);
  const [stage, setStage] = useState<LabStage>({ status: 'new' });
  if (!isLab) return undefined;
  if (open === undefined) return { label: 'Opening…' };
  if (!open.isTrusted) return { label: 'Run its code', take: trustExperiment };
  const { experiment } = open;
  const { mode = 'play' } = experiment.view;
  if (stage.status === 'mendable') {
    const take = () => {
      changeExperiment({ level: stage.level });
      setStage({ status: 'done' });
    };
    return { label: `Try it at ${levelWords(stage.level)}`, take };
  }
  if (stage.status === 'found') return { label: 'Trying the levels…' };
  // An impatient press must not end the search. The Lab's own button does.
  if (stage.status === 'searching' && search?.status === 'searching')
    return { label: 'Searching…' };
  if (stage.status !== 'new' || mode !== 'play') return undefined;
  const onOpened = async () => {
    setStage({ status: 'found' });
    // The search would continue at the other levels, and the replays would wait for it.
    stopSearch();
    const level = await remedyFor(labStore.getState().open?.experiment ?? experiment);
    setStage(level === undefined ? { status: 'done' } : { status: 'mendable', level });
  };
  const take = () => {
    setStage({ status: 'searching' });
    void startSearch(experiment.rule ? 'rule' : 'races', {
      space: undefined,
      onOpened: () => void onOpened(),
    });
  };
  return { label: 'Try to break it', take };
}

export function useLiveDue(dag: string | undefined): Due | undefined {
  const backend = useBackend();
  const [isAsked, setAsked] = useState(() => dag !== undefined && takeAskedTraffic());
  const [problem, setProblem] = useState<string>();
  const send = useEffectEvent(async (name: string, left: AbortSignal) => {
    const plan = await loadPlan(backend, name, false);
    if (!plan.ok) return plan.problem.detail;
    if (!left.aborted) await sendTraffic(backend, name, { ...plan.value, ...TRAFFIC });
    return undefined;
  });
  useEffect(() => {
    if (dag === undefined || !isAsked) return undefined;
    const left = new AbortController();
    void send(dag, left.signal).then(setProblem);
    return () => {
      left.abort();
      dismissTraffic(backend);
    };
  }, [backend, dag, isAsked]);
  if (problem !== undefined) return { problem };
  return isAsked ? undefined : { label: 'Send traffic', take: () => setAsked(true) };
}
