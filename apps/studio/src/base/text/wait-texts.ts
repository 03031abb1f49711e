/** The words for the waits of a suspended run. Pure. */
import type { OpenWait, WaitConsequence } from '@stormglass/contract';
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

const NAMED_MAX = 4;

/** `pay`, `pay and mail`, or `a, b, c and 5 more`. */
export function nodesText(nodes: readonly string[]): string {
  const named =
    nodes.length > NAMED_MAX
      ? [...nodes.slice(0, NAMED_MAX - 1), `${nodes.length - NAMED_MAX + 1} more`]
      : nodes;
  return [named.slice(0, -1).join(', '), named.at(-1)].filter(Boolean).join(' and ');
}

/** `pay runs, then mail. refund does not run.` */
export function consequenceText({ runs, mayRun, skips }: WaitConsequence): string {
  const [first, ...rest] = runs;
  return [
    first !== undefined && `${first} runs${rest.length > 0 ? `, then ${nodesText(rest)}` : ''}.`,
    mayRun.length > 0 && `${nodesText(mayRun)} may run.`,
    skips.length > 0 && `${nodesText(skips)} ${skips.length > 1 ? 'do' : 'does'} not run.`,
  ]
    .filter(Boolean)
    .join(' ');
}
