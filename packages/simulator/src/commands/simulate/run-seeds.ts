/**
 * Sweeps seeds on all cores, or traces one.
 */
import { must } from '@stormglass/core';
import { drawSweptScenario } from '../../workload/swept-scenario.ts';
import { ProgressLine } from './progress-line.ts';
import { reportPromises } from './promise-report.ts';
import { printTrace, shrinkAndReport } from './schedule-reports.ts';
import { checksOf } from './seed-checks.ts';
import type { SweepOptions } from './sweep-options.ts';
import { brokenSeedText, levelSummary, SHOWN_SEEDS_MAX } from './sweep-summary.ts';
import { SweepThreads } from './sweep-threads.ts';
import { addTally, emptyTally } from './tally.ts';

/** Prints each failing seed when it is found, since a long sweep may be interrupted. */
async function sweepLevel(
  part: Parameters<SweepThreads['run']>[0],
  options: SweepOptions,
  threads: SweepThreads,
): ReturnType<SweepThreads['run']> {
  const { level, untilMs } = part;
  const { machines, hasReplicas } = options;
  const startedMs = performance.now();
  const line = new ProgressLine(process.stderr, startedMs);
  const secondsSince = (): number => (performance.now() - startedMs) / 1_000;
  let shown = 0;
  const swept = await threads.run(part, ({ schedules: done, broken }) => {
    for (const result of broken.slice(shown, SHOWN_SEEDS_MAX)) {
      line.clear();
      process.stdout.write(brokenSeedText(level, result, machines, hasReplicas));
    }
    shown = broken.length;
    const perSecond = done / secondsSince();
    const inTime = done + Math.round((perSecond * Math.max(0, untilMs - Date.now())) / 1_000);
    const total = Math.min(options.schedules, inTime);
    line.show({ label: level, done, total, perSecond, broken: shown }, performance.now());
  });
  line.clear();
  process.stdout.write(levelSummary(level, swept.tally, secondsSince()));
  const [first] = swept.tally.broken;
  if (options.isShrunk && first !== undefined) {
    const seed = `${first.seed}`;
    const scenario = drawSweptScenario(seed, level, machines, hasReplicas);
    await shrinkAndReport(`${level}-${seed}`, { seed, scenario });
  }
  return swept;
}

/** Whether no seed broke a rule, and the seeds have met the promises. */
async function sweep(options: SweepOptions): Promise<boolean> {
  const { levels, minutes = Infinity } = options;
  const threads = new SweepThreads(options);
  const startedMs = Date.now();
  const sum = emptyTally();
  let { firstSeed } = options;
  for (const [index, level] of levels.entries()) {
    const untilMs = startedMs + (minutes * 60_000 * (index + 1)) / levels.length;
    const { tally, nextSeed } = await sweepLevel({ level, firstSeed, untilMs }, options, threads);
    addTally(sum, tally);
    if (options.minutes !== undefined) firstSeed = nextSeed;
  }
  await threads.close();
  const { text, isComplete } = reportPromises(sum, options);
  process.stdout.write(text);
  process.stdout.write(
    `${sum.schedules} schedules from seed ${options.firstSeed} on; ${sum.broken.length} broke a rule\n`,
  );
  return sum.broken.length === 0 && isComplete;
}

/** Whether no rule was broken. */
export function runSeeds(options: SweepOptions): Promise<boolean> {
  const { tracedSeed: seed, levels } = options;
  if (seed === undefined) return sweep(options);
  const level = must(levels[0], 'there is a level');
  const scenario = drawSweptScenario(seed, level, options.machines, options.hasReplicas);
  return printTrace({ seed, scenario }, checksOf(Number(seed), options));
}
