/**
 * `npm run simulate -- --seed S --schedules N --level L`: draws N scenarios from the seeds S, S+1,
 * …, runs each on the simulated cluster, and says which seeds break a rule. The first seed of a
 * level that does is shrunk and kept in a file; `--replay FILE` runs such a file. `--trace SEED` prints
 * what happens in one schedule. `--minutes N` sweeps new seeds for that long.
 */
import { sweepOptionsFrom } from '../../packages/simulator/src/commands/simulate/sweep-options.ts';

// Each part is imported when it is wanted, so that a sweep loads neither the bundler nor the isolates.
const options = sweepOptionsFrom(process.argv.slice(2));
if (options === undefined) process.exitCode = 2;
else if (options.isPolicy) {
  const { reportPolicies } =
    await import('../bench/evaluations/simulated/policies/policy-report.ts');
  await reportPolicies();
} else if (options.replay === undefined) {
  const { runSeeds } = await import('../../packages/simulator/src/commands/simulate/run-seeds.ts');
  process.exitCode = (await runSeeds(options)) ? 0 : 1;
} else {
  const { replayFile } = await import('./replay-file.ts');
  process.exitCode = await replayFile(options.replay, options);
}
