/** The words for the waits of a suspended run. Pure. */
import type { OpenWait } from '@stormglass/contract';
import { PAUSE } from '@stormglass/core';
import { ageText, countText, durationText } from './format-amount.ts';

/** A run that `cloud.start` has started for later is suspended without a wait. */
export function waitingText(waits: readonly OpenWait[]): string {
  const [first] = waits;
  if (first === undefined) return 'waits for its start';
  const others = waits.length > 1 ? ` and ${countText(waits.length - 1, 'other')}` : '';
  return `waits at ${first.node}${others}`;
}

export function timeLeftText({ until }: OpenWait, nowMs: number): string {
  const seconds = Math.ceil((Date.parse(until) - nowMs) / 1_000);
  if (seconds <= 0) return 'due now';
  if (seconds < 100) return `${seconds} s left`;
  return `${seconds < 3_600 ? ageText(seconds * 1_000) : durationText(seconds * 1_000_000)} left`;
}

export const isPause = ({ node }: OpenWait): boolean => node.endsWith(PAUSE);

export const promptOf = (wait: OpenWait): string | undefined =>
  isPause(wait) ? 'A pause before the next round.' : wait.prompt;
