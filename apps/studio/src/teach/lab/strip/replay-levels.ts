/** Replays a finished order at all seven levels. */
import {
  type Experiment,
  LAB_STEPS_MAX,
  type PlayResult,
  type Verdict,
} from '@stormglass/contract/lab';
import { allLevels, type ConsistencyLevel, type Result, succeed } from '@stormglass/core';
import { NO_ANOMALY } from '@stormglass/lab/races';
import { useEffect, useEffectEvent, useState } from 'react';
import { simulator } from '../../../base/backend/simulator/simulator.ts';
import type { LevelStrip } from '../../../base/step-picture/LevelStrip.tsx';
import { whileBusy } from '../../../base/ui/busy.ts';
import { hasSameProgram } from '../lab-store.ts';
import { linesOf } from '../play/play-actions.ts';
import type { Played } from '../play/use-played.ts';
import { findsOf, type LabSearch } from '../search/lab-search.ts';
import { anomalyOf, outcomeOf, type Replay } from './level-outcomes.ts';

export type Replays = Partial<Record<ConsistencyLevel, Result<Replay>>>;

/** Where a level restarts a run, the order runs out, and the seed finishes it. */
export async function replayAt(
  experiment: Experiment,
  level: ConsistencyLevel,
): Promise<Result<Replay>> {
  const atLevel = { ...experiment, level, rule: experiment.rule ?? NO_ANOMALY };
  const verdict = await simulator.judge(atLevel);
  if (!verdict.ok) return verdict;
  const play = await simulator.replay(atLevel, { furtherSteps: LAB_STEPS_MAX });
  return play.ok ? succeed({ play: play.value, verdict: verdict.value }) : play;
}

/** Begins with the order's own level, and reports after each. */
async function replayAll(
  order: Experiment,
  signal: AbortSignal,
  report: (replays: Replays) => void,
): Promise<void> {
  let replays: Replays = {};
  for (const level of new Set([order.level, ...allLevels])) {
    replays = { ...replays, [level]: await replayAt(order, level) };
    if (signal.aborted) return;
    report(replays);
  }
}

const isSameOrder = (a: Experiment, b: Experiment): boolean =>
  hasSameProgram(a, b) && a.rule === b.rule && a.schedule === b.schedule && a.setup === b.setup;

/** Empty until the order is finished. It counts as finished at every level once it is at one. */
export function useReplays({ experiment, wholePlay }: Played): Replays {
  const [order, setOrder] = useState<Experiment>();
  const [known, setKnown] = useState<{ readonly order: Experiment; readonly replays: Replays }>();
  const isKept = order !== undefined && isSameOrder(order, experiment);
  if (!isKept && (wholePlay.isOver || order !== undefined))
    setOrder(wholePlay.isOver ? experiment : undefined);
  useEffect(() => {
    if (order === undefined) return undefined;
    const left = new AbortController();
    void whileBusy(replayAll(order, left.signal, (replays) => setKnown({ order, replays })));
    return () => left.abort();
  }, [order]);
  return isKept && known?.order === order ? known.replays : {};
}

/** The breach of the rule in an order that is not finished, and so has no replays yet. */
export function useEarlyBreach({ experiment, wholePlay }: Played): Verdict | undefined {
  const [judged, setJudged] = useState<{
    readonly wholePlay: PlayResult;
    readonly verdict: Verdict;
  }>();
  const judge = useEffectEvent((schedule: string) =>
    simulator.judge({ ...experiment, schedule, rule: experiment.rule ?? NO_ANOMALY }),
  );
  useEffect(() => {
    if (wholePlay.isOver || wholePlay.accesses.length === 0) return undefined;
    let isLeft = false;
    void judge(linesOf(wholePlay).join('\n')).then((verdict) => {
      if (!isLeft && verdict.ok) setJudged({ wholePlay, verdict: verdict.value });
    });
    return () => {
      isLeft = true;
    };
  }, [wholePlay]);
  const verdict = judged?.wholePlay === wholePlay ? judged.verdict : undefined;
  // The judge finishes the order by the seed, which may break the rule in steps that nobody has taken.
  return verdict?.status === 'broken' && verdict.step <= wholePlay.steps.length
    ? verdict
    : undefined;
}

/** A search drops no message, and tries one crash at most. */
const hasUnsearchedFault = ({ mayCrash }: Experiment, { steps }: PlayResult): boolean =>
  steps.some(({ move }) => move.kind === 'drop') ||
  steps.filter(({ move }) => move.kind === 'crash').length > (mayCrash === true ? 1 : 0);

export function outcomesOf(
  experiment: Experiment,
  replays: Replays,
  search: LabSearch | undefined,
): Parameters<typeof LevelStrip>[0]['outcomes'] {
  const broken = Object.values(replays).flatMap((replay) =>
    replay.ok && replay.value.verdict.status === 'broken' ? [anomalyOf(replay.value.verdict)] : [],
  );
  const race = findsOf(search).find(
    (find) =>
      broken.includes(find.race?.anomaly ?? '') && hasSameProgram(find.experiment, experiment),
  );
  // A search that has missed the breach at every level says nothing about it.
  const isFound = Object.values(search?.levels ?? {}).some(
    ({ smallest }) => smallest !== undefined,
  );
  const hasOtherFaults = Object.values(replays).some(
    (replay) => replay.ok && hasUnsearchedFault(experiment, replay.value.play),
  );
  const searched = hasOtherFaults
    ? undefined
    : (race?.levels ?? (broken.length > 0 && isFound ? search?.levels : undefined));
  return Object.fromEntries(
    allLevels.map((level) => {
      const replay = replays[level];
      const failure =
        replay?.ok === false ? { text: 'not judged', title: replay.failure.detail } : undefined;
      return [
        level,
        replay?.ok
          ? outcomeOf(replay.value, experiment.rule !== undefined, searched?.[level])
          : failure,
      ];
    }),
  );
}
