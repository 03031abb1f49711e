/**
 * `npm run simulate -- --seed S --schedules N --level L`: draws N scenarios from the seeds S, S+1,
 * …, runs each on the simulated cluster, and says which seeds break a rule. The first seed of a
 * level that does is shrunk and kept in a file; `--replay FILE` runs such a file. `--trace SEED` prints
 * what happens in one schedule.
 */
import { type ConsistencyLevel, must } from '@stormglass/core';
import { drawSweptScenario } from '../workload/machines-workload.ts';
import { ProgressLine } from './simulate/progress-line.ts';
import { printTrace, shrinkAndReport } from './simulate/schedule-reports.ts';
import { sweepOptionsFrom, type SweepOptions } from './simulate/sweep-options.ts';
import { brokenSeedText, levelSummary, SHOWN_SEEDS_MAX } from './simulate/sweep-summary.ts';
import { SweepThreads } from './simulate/sweep-threads.ts';

/** Whether no seed broke a rule. */
async function sweepLevel(
  level: ConsistencyLevel,
  options: SweepOptions,
  threads: SweepThreads,
): Promise<boolean> {
  const startedMs = performance.now();
  const line = new ProgressLine(process.stderr, startedMs);
  const secondsSince = (): number => (performance.now() - startedMs) / 1_000;
  const tally = await threads.run(level, ({ schedules, broken }) =>
    line.show(
      {
        label: level,
        done: schedules,
        total: options.schedules,
        perSecond: schedules / secondsSince(),
        broken: broken.length,
      },
      performance.now(),
    ),
  );
  line.clear();
  for (const broken of tally.broken.slice(0, SHOWN_SEEDS_MAX)) {
    process.stdout.write(brokenSeedText(level, broken, options.machines, options.hasReplicas));
  }
  process.stdout.write(levelSummary(level, tally, secondsSince()));
  const [first] = tally.broken;
  if (options.isShrunk && first !== undefined) {
    const seed = `${first.seed}`;
    await shrinkAndReport(`${level}-${seed}`, {
      seed,
      scenario: drawSweptScenario(seed, level, options.machines, options.hasReplicas),
    });
  }
  return tally.broken.length === 0;
}

async function sweep(options: SweepOptions): Promise<boolean> {
  const threads = new SweepThreads(options);
  let isClean = true;
  for (const level of options.levels) {
    isClean = (await sweepLevel(level, options, threads)) && isClean;
  }
  await threads.close();
  return isClean;
}

/** Whether no rule was broken. */
function run(options: SweepOptions): Promise<boolean> {
  const { tracedSeed: seed, levels } = options;
  if (seed === undefined) return sweep(options);
  const level = must(levels[0], 'there is a level');
  return printTrace({
    seed,
    scenario: drawSweptScenario(seed, level, options.machines, options.hasReplicas),
  });
}

const options = sweepOptionsFrom(process.argv.slice(2));
if (options === undefined) process.exitCode = 2;
else if (options.isPolicy) await (await import('./simulate/policy-report.ts')).reportPolicies();
else if (options.replay === undefined) process.exitCode = (await run(options)) ? 0 : 1;
else {
  // Imported here, so that a sweep loads neither the bundler nor the isolates.
  const { replayFile } = await import('./simulate/replay-file.ts');
  process.exitCode = await replayFile(options.replay, options);
}
