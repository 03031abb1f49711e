/** Plays the steps one after the other. */
import { type Moment, waitedUsAt } from '@stormglass/contract';
import { useEffect, useEffectEvent, useState } from 'react';
import type { Moves } from './moves.ts';
import type { Scene } from './scene.ts';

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

export function usePlayer(
  { timeline: { steps, waits }, head }: Scene,
  moves: Moves,
  isRunning: boolean,
) {
  const [isPlaying, setPlaying] = useState(false);
  const { stepMs, ...speed } = useSpeed(speedNames);
  const next = steps[head.step + 1]?.[0];
  const foldedUs = ({ atUs, record }: Moment) => atUs - waitedUsAt(waits, record.at);
  const waitMs =
    next === undefined
      ? 0
      : (stepMs ?? Math.max(FRAME_MS, (foldedUs(next) - foldedUs(head)) / 1_000));
  const advance = useEffectEvent(() => {
    if (next === undefined) {
      setPlaying(false);
      if (isRunning) moves.toLive();
    } else if (stepMs === undefined) {
      const untilUs = Math.max(next.atUs, head.atUs + FRAME_MS * 1_000);
      moves.toStep(steps.findLastIndex(([first]) => first.atUs <= untilUs));
    } else {
      moves.by(1);
    }
  });
  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = setTimeout(() => advance(), waitMs);
    return () => clearTimeout(timer);
  }, [isPlaying, head.step, waitMs]);
  return {
    isPlaying,
    ...speed,
    pause: () => setPlaying(false),
    toggle: () => {
      if (!isPlaying && (next === undefined || head.record.kind === 'invocation.finished'))
        moves.toStep(0);
      setPlaying(!isPlaying);
    },
  };
}
