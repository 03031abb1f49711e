/** Plays the steps one after the other. */
import { type Timeline, waitedUsAt } from '@stormglass/contract';
import { useEffect, useEffectEvent, useState } from 'react';
import { type Stop, timeOf } from './two-runs.ts';

/** Milliseconds per step; `undefined` plays in recorded time. */
const speeds = new Map([
  ['½ step/s', 2_000],
  ['1 step/s', 1_000],
  ['2 steps/s', 500],
  ['5 steps/s', 200],
  ['as it was', undefined],
]);
const speedNames = [...speeds.keys()];
export const steadySpeedNames = speedNames.filter((name) => speeds.get(name) !== undefined);
const FRAME_MS = 16;

export function useSpeed(names: readonly string[]) {
  const [speed, setSpeed] = useState('1 step/s');
  return {
    speeds: names,
    speed,
    setSpeed,
    stepMs: speeds.get(speed),
    changeSpeed: (by: 1 | -1) => setSpeed(names[names.indexOf(speed) + by] ?? speed),
  };
}

/** The microseconds of each step, without the time of waits; or those of the stops of two runs. */
export const timesOf = ({ steps, waits }: Timeline, stops: readonly Stop[] | undefined) =>
  stops?.map(({ side, moment }) => timeOf(side, moment)) ??
  steps.map(([{ atUs, record }]) => atUs - waitedUsAt(waits, record.at));

interface Played {
  readonly times: readonly number[];
  readonly at: number;
  /** The run has its answer here, so playing begins again. */
  readonly isOver: boolean;
  readonly toStep: (index: number) => void;
  readonly onEnd: () => void;
}

export function usePlayer({ times, at, isOver, toStep, onEnd }: Played) {
  const [isPlaying, setPlaying] = useState(false);
  const { stepMs, ...speed } = useSpeed(speedNames);
  const [nowUs = 0, nextUs] = [times[at], times[at + 1]];
  const waitMs =
    nextUs === undefined ? 0 : (stepMs ?? Math.max(FRAME_MS, (nextUs - nowUs) / 1_000));
  const advance = useEffectEvent(() => {
    if (nextUs === undefined) {
      setPlaying(false);
      onEnd();
      return;
    }
    const untilUs = Math.max(nextUs, nowUs + FRAME_MS * 1_000);
    toStep(stepMs === undefined ? times.findLastIndex((us) => us <= untilUs) : at + 1);
  });
  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = setTimeout(() => advance(), waitMs);
    return () => clearTimeout(timer);
  }, [isPlaying, at, waitMs]);
  return {
    isPlaying,
    ...speed,
    pause: () => setPlaying(false),
    toggle: () => {
      if (!isPlaying && (nextUs === undefined || isOver)) toStep(0);
      setPlaying(!isPlaying);
    },
  };
}
