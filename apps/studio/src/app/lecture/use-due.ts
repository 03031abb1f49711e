/** The steps that a lecture's key takes in the Lab and in Live, before it continues to the next item. */
import type { ConsistencyLevel } from '@stormglass/core';
import { useEffect, useEffectEvent, useState } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../../base/backend/backend.ts';
import { levelWords } from '../../base/text/levels.ts';
import { loadPlan } from '../../base/traffic/load-plan.ts';
import { dismissTraffic, sendTraffic } from '../../base/traffic/send-traffic.ts';
import { changeExperiment, labStore, trustExperiment } from '../../teach/lab/lab-store.ts';
import { searchStore, startSearch, stopSearch } from '../../teach/lab/search/lab-search.ts';
import { takeAskedTraffic } from '../../teach/learn/lecture/to-studio.ts';
import { type LabShow, labShowStore, moveShow, remedyFor } from '../projector/lab-show.ts';

interface Due {
  /** Absent if the key continues. */
  readonly label?: string;
  /** Absent while the screen is busy. */
  readonly take?: () => void;
  /** Absent if the back key leaves the item. */
  readonly stepBack?: () => void;
  readonly problem?: string;
}

/** The traffic ends with the item, or after this long. */
const TRAFFIC = { callers: 4, seconds: 300 };

/** As in a lesson, a press completes the steps that are playing. */
function dueOfShow(show: LabShow): Due | undefined {
  if (show.status === 'searching') return { label: 'Searching…' };
  if (show.status === 'unbroken') return undefined;
  const { showings, showingIndex: at, playIndex } = show;
  const back = at > 0 ? { stepBack: () => moveShow(at - 1, Infinity) } : {};
  const next = showings[at + 1];
  const label = next && `Try it at ${levelWords(next.level)}`;
  if (playIndex + 1 < (showings[at]?.plays.length ?? 0))
    return { ...back, label: label ?? 'Continue', take: () => moveShow(at, Infinity) };
  return label === undefined ? back : { ...back, label, take: () => moveShow(at + 1) };
}

type LabStage =
  | { readonly status: 'new' | 'searching' | 'found' | 'done' }
  | { readonly status: 'mendable'; readonly level: ConsistencyLevel };

/** An experiment without an order of its own is broken first, and then tried at a level that fixes it. */
export function useLabDue(isLab: boolean): Due | undefined {
  const { open } = useStore(labStore);
  const { search } = useStore(searchStore);
  const { show } = useStore(labShowStore);
  const [stage, setStage] = useState<LabStage>({ status: 'new' });
  if (!isLab) return undefined;
  if (show !== undefined) return dueOfShow(show);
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
    const { level } = (await remedyFor(labStore.getState().open?.experiment ?? experiment)) ?? {};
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
