/**
 * The command line of `npm run simulate`.
 */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import type { Grain } from '@stormglass/contract/lab';
import { type ConsistencyLevel, consistencyLevels, MACHINES_MAX } from '@stormglass/core';

export interface SweepOptions {
  readonly firstSeed: number;
  readonly schedules: number;
  readonly levels: readonly ConsistencyLevel[];
  readonly threads: number;
  /** The machines of every schedule, or 0 for a single server; by default each seed decides. */
  readonly machines: number | undefined;
  /** Whether every schedule promotes and recalls its keys. */
  readonly hasReplicas: boolean;
  readonly isTwice: boolean;
  /** Whether every message of every schedule is parsed with its schema. */
  readonly isStrict: boolean;
  /** Trace this seed at the first level instead of sweeping. */
  readonly tracedSeed: string | undefined;
  /** Whether the first seed of a level that breaks a rule is made smaller. */
  readonly isShrunk: boolean;
  /** A file with a schedule, to run instead of seeds. */
  readonly replay: string | undefined;
  /** Whether the file is an experiment whose ways are searched. */
  readonly isSearch: boolean;
  /** Whether the scaling policies are compared, instead of anything else. */
  readonly isPolicy: boolean;
  /** These three override the experiment. */
  readonly hasChosenLevels: boolean;
  readonly grain: Grain | undefined;
  readonly mayCrash: boolean | undefined;
}

const USAGE = `Usage: npm run simulate -- [options]
  --seed 1            the first seed
  --schedules 200     how many, one a seed
  --level L           may be repeated; default all: ${consistencyLevels.join(', ')}
  --machines N        every schedule has N machines on an engine (1 to ${MACHINES_MAX - 2}),
                      or with 0 a single server; default: every eighth seed has two to four
  --replicas          every schedule gives its keys replicas, and recalls them
  --threads N         default one a core
  --twice             run each seed twice and compare the histories
  --strict            parse each message of each schedule with its schema; otherwise of every 64th
  --no-shrink         leave the first schedule that breaks a rule as long as it is
  --trace SEED        print what happens in the schedule of one seed, at the first level
  --replay FILE       run the schedule in a file instead, or play and judge a test that the Lab saved
  --search            with --replay: search the ways of that test for one that breaks its rule
  --grain G           with --search: a step is a whole call, or one access
  --crash             with --search: one worker may crash
  --policy            compare the scaling policy with the published one, and write policy.svg
`;

const isLevel = (text: string): text is ConsistencyLevel =>
  consistencyLevels.some((level) => level === text);

/** Prints the usage and returns `undefined` if an option's value is invalid. */
export function sweepOptionsFrom(commandLine: readonly string[]): SweepOptions | undefined {
  const { values } = parseArgs({
    args: [...commandLine],
    options: {
      seed: { type: 'string', default: '1' },
      schedules: { type: 'string', default: '200' },
      level: { type: 'string', multiple: true },
      threads: { type: 'string', default: `${availableParallelism()}` },
      machines: { type: 'string' },
      replicas: { type: 'boolean', default: false },
      twice: { type: 'boolean', default: false },
      strict: { type: 'boolean', default: false },
      'no-shrink': { type: 'boolean', default: false },
      trace: { type: 'string' },
      replay: { type: 'string' },
      search: { type: 'boolean', default: false },
      grain: { type: 'string' },
      crash: { type: 'boolean' },
      policy: { type: 'boolean', default: false },
    },
  });
  const [firstSeed, schedules, threads] = [values.seed, values.schedules, values.threads].map(
    countOf,
  );
  const machines =
    values.machines === undefined ? undefined : (countOf(values.machines) ?? Infinity);
  const { level: names = [...consistencyLevels] } = values;
  const levels = names.filter(isLevel);
  const isLevels = levels.length === names.length;
  const grain = (['call', 'access'] as const).find((name) => name === values.grain);
  const isSearchValid = values.search
    ? values.replay !== undefined
    : (values.grain ?? values.crash) === undefined;
  if (
    firstSeed === undefined ||
    schedules === undefined ||
    threads === undefined ||
    threads === 0 ||
    // Two more may join.
    (machines ?? 0) > MACHINES_MAX - 2 ||
    !isLevels ||
    !isSearchValid ||
    grain !== values.grain
  ) {
    process.stderr.write(USAGE);
    return undefined;
  }
  return {
    firstSeed,
    schedules,
    levels,
    threads,
    machines,
    hasReplicas: values.replicas,
    isTwice: values.twice,
    isStrict: values.strict,
    isShrunk: !values['no-shrink'],
    tracedSeed: values.trace,
    replay: values.replay,
    isSearch: values.search,
    isPolicy: values.policy,
    hasChosenLevels: values.level !== undefined,
    grain,
    mayCrash: values.crash,
  };
}

function countOf(text: string): number | undefined {
  const count = Number(text);
  return Number.isSafeInteger(count) && count >= 0 ? count : undefined;
}
