/**
 * Judges a program by playing its ways, the shortest story first.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import { type Line, playScripted, scheduleOf } from '@stormglass/simulator/scripted';
import type { StoryFacts } from '../story/played-story.ts';
import type { SearchProgress, SearchResult } from '../story/search-result.ts';
import { listWays } from './list-ways.ts';
import { parseProgram } from './program.ts';
import { factsOf } from './story-facts.ts';

export interface SearchRule {
  readonly kind: 'never' | 'always' | 'sometimes';
  /** The whole line of the rule. */
  readonly text: string;
  readonly isTrue: (facts: StoryFacts) => boolean;
}

export interface SearchOptions {
  /** Called before each way. The search yields to the event loop only if this returns a promise that does. */
  readonly onProgress?: ((progress: SearchProgress) => unknown) | undefined;
  /** An `AbortSignal`. */
  readonly signal?: { throwIfAborted(): void } | undefined;
  /** The clock of the time budget; default `Date.now`. */
  readonly nowMs?: (() => number) | undefined;
}

const WAYS_MAX = 2_000;
const DURATION_MS_MAX = 20_000;
const TOO_MANY_WAYS = 'This has too many ways: the search tries at most 2,000. Use fewer lines.';
const TOO_SLOW = 'The search did not end within 20 seconds. Use fewer lines.';

export const brokenRule = (
  rules: readonly SearchRule[],
  facts: StoryFacts,
): SearchRule | undefined =>
  rules.find(({ kind, isTrue }) => kind !== 'sometimes' && isTrue(facts) === (kind === 'never'));

export async function playWay(
  lines: readonly Line[],
  level: ConsistencyLevel,
): Promise<StoryFacts> {
  const schedule = scheduleOf(lines);
  return factsOf(schedule, await playScripted(schedule, { level }));
}

/** Rejects with a `ScheduleError` if a line cannot be read or played. */
export async function searchProgram(
  lines: readonly string[],
  rules: readonly SearchRule[],
  level: ConsistencyLevel,
  // oxlint-disable-next-line no-restricted-globals -- the budget is real time, and no play depends on it
  { onProgress, signal, nowMs = Date.now }: SearchOptions = {},
): Promise<SearchResult> {
  const deadlineMs = nowMs() + DURATION_MS_MAX;
  const program = parseProgram(lines);
  const { ways, isComplete } = listWays(program);
  const after = (played: number): SearchProgress => ({ ways: played, waysTotal: ways.length });
  let unmet = rules.filter(({ kind }) => kind === 'sometimes');
  for (const [index, way] of ways.entries()) {
    if (index === WAYS_MAX)
      return { ...after(index), verdict: 'over-budget', reason: TOO_MANY_WAYS };
    if (nowMs() > deadlineMs) return { ...after(index), verdict: 'over-budget', reason: TOO_SLOW };
    await onProgress?.(after(index));
    signal?.throwIfAborted();
    const story = [...program.opening, ...way];
    const facts = await playWay(story, level);
    const rule = brokenRule(rules, facts)?.text;
    if (rule !== undefined)
      return {
        ...after(index + 1),
        verdict: 'broken',
        rule,
        schedule: story.map(({ text }) => text),
      };
    unmet = unmet.filter(({ isTrue }) => !isTrue(facts));
  }
  const all = after(ways.length);
  if (!isComplete) return { ...all, verdict: 'over-budget', reason: TOO_MANY_WAYS };
  return unmet[0] === undefined
    ? { ...all, verdict: 'holds' }
    : { ...all, verdict: 'never-happens', rule: unmet[0].text };
}
