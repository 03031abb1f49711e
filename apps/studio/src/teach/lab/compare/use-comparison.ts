/** The comparison of the open order at two levels, and the moves that need one. */
import { scheduleLines } from '@stormglass/contract/lab';
import { oneAtATime } from '@stormglass/core';
import { useEffect, useEffectEvent, useMemo, useRef } from 'react';
import { whileBusy } from '../../../base/ui/busy.ts';
import { changeExperiment, changeView, labStore, openInterleaving } from '../lab-store.ts';
import { messageOf } from '../open/sources.ts';
import { shownLines } from '../play-cache.ts';
import { isCurrent } from '../play/play-actions.ts';
import type { Played } from '../play/use-played.ts';
import { compare, compareToEnd, type Comparison, comparisonOf, sideOf } from './comparison.ts';
import { mainDifference } from './differences.ts';
import { reorder } from './reorder.ts';

/** A held key moves a step again and again, each time from where the last move has left it. */
const inTurn = oneAtATime();

export function useComparison(
  { experiment, wholePlay, other }: Played,
  onNote: (text: string) => void,
) {
  const comparison = useMemo<Comparison | undefined>(
    () =>
      other &&
      comparisonOf(experiment, [
        sideOf(other.level, other.wholePlay),
        sideOf(experiment.level, wholePlay),
      ]),
    [experiment, wholePlay, other],
  );
  const report = (error: unknown) => onNote(messageOf(error));

  // Two levels open at their main difference, of an order that the seed finishes if need be.
  const isOpening = other !== undefined && experiment.view.comparedStep === undefined;
  const open = useEffectEvent(async () => {
    const found =
      wholePlay.isOver && other?.wholePlay.isOver
        ? comparison
        : await compareToEnd(experiment).catch(report);
    if (found === undefined || !isCurrent(experiment)) return;
    const lines = scheduleLines(found.experiment.schedule);
    const step = mainDifference(found.differences)?.step ?? lines.length;
    openInterleaving(lines, { step, comparedStep: step });
  });
  useEffect(() => {
    if (isOpening) void whileBusy(open());
  }, [isOpening, experiment]);

  /** The first move branches off. Later ones change that branch. */
  const moved = useRef<string>(undefined);
  async function move(by: number, from?: number): Promise<void> {
    const now = labStore.getState().open?.experiment;
    if (now === undefined) return;
    const step = from ?? shownLines(now).length;
    if (step === 0) return;
    const compared =
      now.view.mode === 'compare' ? now : { ...now, view: { otherLevel: now.level } };
    const result = await reorder(await compare(compared), step, step + by);
    if (typeof result === 'string') return onNote(result);
    if (!isCurrent(now)) return;
    const { schedule } = result.experiment;
    if (moved.current === now.schedule) changeExperiment({ schedule });
    moved.current = schedule;
    openInterleaving(scheduleLines(schedule), { step: step + by });
  }
  return {
    comparison,
    move: (by: number, from?: number) => void whileBusy(inTurn(() => move(by, from)).catch(report)),
    nextDifference: () => {
      const { differences = [] } = comparison ?? {};
      const next =
        differences.find(({ step }) => step > shownLines(experiment).length) ?? differences[0];
      if (next !== undefined) changeView({ step: next.step });
    },
  };
}
