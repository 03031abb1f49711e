/**
 * Judges a program by playing its interleavings, the shortest story first.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import { type Line, playScripted, scheduleOf } from '@stormglass/simulator/scripted';
import type { StoryFacts } from '../story/played-story.ts';
import {
  type SearchProgress,
  type SearchResult,
  INTERLEAVINGS_MAX,
} from '../story/search-result.ts';
import { type CacheStep, withCacheSteps } from './cache-states.ts';
import { cacheInterleavings, type Plan, statedInterleavings } from './plan-search.ts';
import { parseProgram } from './program.ts';
import { factsOf } from './story-facts.ts';

export interface SearchRule {
  readonly kind: 'never' | 'always' | 'sometimes';
  /** The whole line of the rule. */
  readonly text: string;
  readonly isTrue: (facts: StoryFacts) => boolean;
}

/** The facts of the stories played so far. Searches that share it play no story twice. */
export type PlayedInterleavings = Map<string, StoryFacts>;

export interface SearchOptions {
  /**
   * Called before each interleaving. The search yields to the event loop only if this returns a promise that
   * does.
   */
  readonly onProgress?: ((progress: SearchProgress) => unknown) | undefined;
  /** An `AbortSignal`. */
  readonly signal?: { throwIfAborted(): void } | undefined;
  /**
   * The only limit, so that a slow or busy machine gives the same result.
   * Default: {@link INTERLEAVINGS_MAX}.
   */
  readonly interleavingsMax?: number | undefined;
  readonly played?: PlayedInterleavings | undefined;
}

/** The cache steps and variants that a search tries beyond the program's own interleavings. */
export interface SearchScope {
  readonly mayAdd: (step: CacheStep) => boolean;
  readonly variants: readonly {
    readonly title: string;
    readonly lines: readonly string[];
    readonly rules: readonly SearchRule[];
  }[];
}

interface Case extends Plan {
  readonly rules: readonly SearchRule[];
  /** Empty for the program itself. */
  readonly name: { readonly variant?: string };
}

const PLAYED_INTERLEAVINGS_KEPT = 50_000;

export const brokenRule = (
  rules: readonly SearchRule[],
  facts: StoryFacts,
): SearchRule | undefined =>
  rules.find(({ kind, isTrue }) => kind !== 'sometimes' && isTrue(facts) === (kind === 'never'));

export async function playInterleaving(
  lines: readonly Line[],
  level: ConsistencyLevel,
  played: PlayedInterleavings = new Map(),
): Promise<StoryFacts> {
  const name = [level, ...lines.map(({ text }) => text)].join('\n');
  const known = played.get(name);
  if (known !== undefined) return known;
  const schedule = scheduleOf(lines);
  const facts = factsOf(schedule, await playScripted(schedule, { level }));
  if (played.size >= PLAYED_INTERLEAVINGS_KEPT) played.clear();
  played.set(name, facts);
  return facts;
}

function casesOf(
  lines: readonly string[],
  rules: readonly SearchRule[],
  scope: SearchScope | undefined,
): readonly Case[] {
  const program = parseProgram(lines);
  const stated = statedInterleavings(program);
  if (scope === undefined) return [{ ...stated, rules, name: {} }];
  const varied = cacheInterleavings(program, scope.mayAdd);
  return [
    {
      interleavings: [
        ...stated.interleavings,
        ...varied.interleavings.filter(({ added }) => added.length > 0),
      ],
      isComplete: stated.isComplete && varied.isComplete,
      rules,
      name: {},
    },
    ...scope.variants.map((variant) => ({
      ...cacheInterleavings(parseProgram(variant.lines), scope.mayAdd),
      rules: variant.rules,
      name: { variant: variant.title },
    })),
  ];
}

/** Rejects with a `ScheduleError` if a line cannot be read or played. */
export async function searchProgram(
  lines: readonly string[],
  rules: readonly SearchRule[],
  level: ConsistencyLevel,
  options: SearchOptions & { readonly scope?: SearchScope } = {},
): Promise<SearchResult> {
  const { onProgress, signal, interleavingsMax = INTERLEAVINGS_MAX, played, scope } = options;
  const cases = casesOf(lines, rules, scope);
  const waysTotal = cases.reduce((sum, { interleavings }) => sum + interleavings.length, 0);
  let ways = 0;
  for (const each of cases) {
    let unmet = each.rules.filter(({ kind }) => kind === 'sometimes');
    for (const interleaving of each.interleavings) {
      if (ways >= interleavingsMax) return { ways, waysTotal, verdict: 'over-budget' };
      await onProgress?.({ ways, waysTotal });
      signal?.throwIfAborted();
      const story = withCacheSteps(interleaving.story, interleaving.added);
      const facts = await playInterleaving(story, level, played);
      ways += 1;
      const rule = brokenRule(each.rules, facts)?.text;
      if (rule !== undefined) {
        const schedule = story.map(({ text }) => text);
        return { ways, waysTotal, verdict: 'broken', rule, schedule, ...each.name };
      }
      // Updates do arrive, but what should happen must not depend on a stale copy.
      if (interleaving.added.every(({ kind }) => kind === 'push'))
        unmet = unmet.filter(({ isTrue }) => !isTrue(facts));
    }
    if (each.isComplete && unmet[0] !== undefined)
      return { ways, waysTotal, verdict: 'never-happens', rule: unmet[0].text, ...each.name };
  }
  const isComplete = cases.every((each) => each.isComplete);
  return { ways, waysTotal, verdict: isComplete ? 'holds' : 'over-budget' };
}
