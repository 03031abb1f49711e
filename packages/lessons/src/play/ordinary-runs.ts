/**
 * Plays a program as a cluster would: random starts and delays, and nobody steers. This reaches the orders
 * of messages inside a step, which the search leaves alone.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import { playScripted, scheduleOf } from '@stormglass/simulator/scripted';
import { parseProgram } from './program.ts';
import { brokenRule, type SearchRule } from './search-program.ts';
import { factsOf } from './story-facts.ts';

/** Counts the seeds from 1 to `count` whose play breaks a `never` or an `always`. */
export async function countBrokenRuns(
  lines: readonly string[],
  rules: readonly SearchRule[],
  level: ConsistencyLevel,
  count: number,
): Promise<number> {
  const program = parseProgram(lines);
  const optional = program.optional.filter((step) => step.kind !== 'run');
  const schedule = scheduleOf([
    ...program.opening,
    ...[...program.runs.values()].flatMap(({ steps }) => steps),
    ...optional,
  ]);
  let broken = 0;
  for (let seed = 1; seed <= count; seed += 1) {
    const play = await playScripted(schedule, {
      level,
      unsteered: { seed: String(seed), after: program.after, optional },
    });
    if (brokenRule(rules, factsOf(schedule, play)) !== undefined) broken += 1;
  }
  return broken;
}
