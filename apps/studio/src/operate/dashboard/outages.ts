/** The words and times of an outage: the silence of a machine, and its cost for callers. Pure. */
import type { Outage } from '@stormglass/contract';
import { countText } from '../../base/text/format-amount.ts';
import type { Period } from './time-axis.ts';

export const secondsText = (ms: number): string => `${(Math.max(0, ms) / 1_000).toFixed(1)}\u00A0s`;

/** From the machine's last sign of life until others had all that it held, or until now. */
export const silenceOf = ({ silentAt, movedAt }: Outage, nowMs: number): Period => ({
  fromMs: Date.parse(silentAt),
  toMs: movedAt === undefined ? nowMs : Date.parse(movedAt),
});

/** Such as `2 calls waited up to 9.7 s, 1 failed`. Empty if no call is known to have met the outage. */
export function costText({ waiting, waited, failed, longestMs }: Outage): string {
  const parts = [
    { count: waiting, words: waiting === 1 ? 'is waiting' : 'are waiting' },
    { count: waited, words: `waited ${waited === 1 ? '' : 'up to '}${secondsText(longestMs)}` },
    { count: failed, words: 'failed' },
  ].filter(({ count }) => count > 0);
  const texts = parts.map(
    ({ count, words }, at) =>
      `${at === 0 ? countText(count, 'call') : count.toLocaleString('en')} ${words}`,
  );
  return texts.join(', ');
}

export const NO_COST = 'No call waited or failed';

export function outageHeadline(outage: Outage, nowMs: number): string {
  const { machine, silentAt, lostAt, movedAt } = outage;
  const seconds = Math.max(1, Math.round((nowMs - Date.parse(silentAt)) / 1_000));
  const outcomeText = lostAt === undefined ? `has been silent for ${seconds}\u00A0s` : 'was lost';
  const cost = costText(outage) || (movedAt === undefined ? '' : NO_COST);
  return [`${machine} ${outcomeText}`, cost].filter(Boolean).join('. ');
}

/** The state of the take-over, as a sentence without its full stop. */
export function takeOverText(outage: Outage): string {
  const { machine, wasController, movedAt } = outage;
  const held = wasController ? 'keys and the controller' : 'keys';
  if (movedAt === undefined) return `${machine}’s ${held} move when its lease has run out`;
  const { fromMs, toMs } = silenceOf(outage, 0);
  return `${machine}’s ${held} were away for ${secondsText(toMs - fromMs)}`;
}

const BEFORE_MS = 10_000;
const AFTER_MS = 20_000;
const STEP_MS = 30_000;

/** The time around an outage. It grows only in steps, so that the picture stands still. */
export function periodAround(outage: Outage, nowMs: number): Period {
  const silence = silenceOf(outage, nowMs);
  const fromMs = silence.fromMs - BEFORE_MS;
  const steps = Math.ceil((silence.toMs + AFTER_MS - fromMs) / STEP_MS);
  return { fromMs, toMs: fromMs + Math.max(2, steps) * STEP_MS };
}
