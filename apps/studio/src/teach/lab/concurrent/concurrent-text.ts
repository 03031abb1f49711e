/** The sentences of Concurrent runs. Pure. */
import { type ConsistencyLevel, levelTraits, type Result } from '@stormglass/core';
import type { LevelOutcome } from '../../../base/step-picture/LevelStrip.tsx';
import type { Sentence } from '../../../base/text/event-sentence.ts';
import { countText } from '../../../base/text/format-amount.ts';
import { levelWords } from '../../../base/text/levels.ts';
import { shortValue } from '../../../base/text/short-value.ts';
import type { CrowdSummary } from './concurrent-runs.ts';

export const valueText = (value: unknown): string => shortValue(JSON.stringify(value) ?? 'absent');

interface Side {
  readonly level: ConsistencyLevel;
  readonly summary: CrowdSummary;
}

/** For the strip. */
export function crowdOutcome(played: Result<CrowdSummary>): LevelOutcome {
  if (!played.ok) return { text: 'not played', title: played.failure.detail };
  const { lostUpdates, restarted, endings } = played.value;
  if (lostUpdates > 0) return { text: `${lostUpdates} lost`, tone: 'bad' };
  if (endings.some(({ status }) => status !== 'succeeded')) return { text: 'not all succeed' };
  return { text: restarted > 0 ? `${restarted} start again` : 'none lost', tone: 'good' };
}

/** Names the first shared key that ends differently, or else counts the lost updates. */
export function crowdHeadline(count: number, left: Side, right: Side): Sentence {
  const head = `${count} concurrent runs: `;
  const [leftWords, rightWords] = [levelWords(left.level), levelWords(right.level)];
  for (const { key, value } of left.summary.keys) {
    const there = right.summary.keys.find((held) => held.key === key);
    if (there === undefined || JSON.stringify(there.value) === JSON.stringify(value)) continue;
    const values = ` ends as ${valueText(value)} at ${leftWords}, and as ${valueText(there.value)} at ${rightWords}.`;
    return [head, { key }, values];
  }
  const [here, there] = [left.summary.lostUpdates, right.summary.lostUpdates];
  return here + there === 0
    ? [`${head}no update is lost at either level.`]
    : [`${head}${countText(here, 'lost update')} at ${leftWords}, and ${there} at ${rightWords}.`];
}

export function crowdStory({ level, summary }: Side): Sentence {
  const { clash, restarted, endings } = summary;
  if (clash !== undefined) {
    const ending = levelTraits[level].isCausal
      ? 'None had seen the others’ writes, so all of them are kept.'
      : 'The last write replaces the others.';
    const state = { key: `${clash.key} = ${valueText(clash.value)}` };
    return [`${clash.runs} runs read `, state, `, and each put it. ${ending}`];
  }
  if (endings.every(({ status }) => status !== 'succeeded')) return ['No run has succeeded.'];
  const again = `${countText(restarted, 'run')} could not commit at first, and started again. `;
  return [`${restarted === 0 ? '' : again}No two runs put a key from the same version of it.`];
}
