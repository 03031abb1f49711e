/**
 * The command line of `npm run simulate`.
 */
import { randomInt } from 'node:crypto';
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import type { Grain } from '@stormglass/contract/lab';
import { allLevels, type ConsistencyLevel, MACHINES_MAX } from '@stormglass/core';

export interface SweepOptions {
  readonly firstSeed: number;
  /** For each level; `Infinity` if only the time limits the sweep. */
  readonly schedules: number;
  /** The time for all levels together. Each then gets seeds of its own. */
  readonly minutes: number | undefined;
  readonly levels: readonly ConsistencyLevel[];
  readonly threads: number;
  /** The machines of every schedule, or 0 for a single server; by default each seed decides. */
  readonly machines: number | undefined;
  /** Whether every schedule promotes and recalls its keys, or none; by default each seed decides. */
  readonly hasReplicas: boolean | undefined;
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
  --seed 1            the first seed; with --minutes, default a new one
  --schedules 200     how many at each level, one a seed
  --minutes N         sweep for this long instead, and shrink nothing
  --level L           may be repeated; default all: ${allLevels.join(', ')}
  --machines N        every schedule has N machines on an engine (1 to ${MACHINES_MAX - 2}),
                      or with 0 a single server; default: every eighth seed has two to four
  --replicas          every schedule gives its keys replicas, and recalls them
  --no-replicas       no key gets replicas; default: the seed decides
  --threads N         default one a core
  --twice             run each seed twice and compare the histories; otherwise every 64th
  --strict            parse each message of each schedule with its schema; otherwise of every 64th
  --no-shrink         leave the first schedule that breaks a rule as long as it is
  --trace SEED        print what happens in the schedule of one seed, at the first level
  --replay FILE       run the schedule in a file instead, or play and judge a test that the Lab saved
  --search            with --replay: search the ways of that test for one that breaks its rule
  --grain G           with --search: a step is a whole call, or one access
  --crash             with --search: one worker may crash
  --policy            compare the scaling policy with the published one, and write policy.svg
`;

const NEW_SEEDS_MAX = 1e12;

const isLevel = (text: string): text is ConsistencyLevel =>
  allLevels.some((level) => level === text);

/** Prints the usage and returns `undefined` if an option's value is invalid. */
export function sweepOptionsFrom(commandLine: readonly string[]): SweepOptions | undefined {
  const { values } = parseArgs({
    args: [...commandLine],
    options: {
      seed: { type: 'string' },
      schedules: { type: 'string' },
      minutes: { type: 'string' },
      level: { type: 'string', multiple: true },
      threads: { type: 'string', default: `${availableParallelism()}` },
      machines: { type: 'string' },
      replicas: { type: 'boolean', default: false },
      'no-replicas': { type: 'boolean', default: false },
      twice: { type: 'boolean', default: false },
      strict: { type: 'boolean', default: false },
      'no-shrink': { type: 'boolean', default: false },
      trace: { type: 'string' },
      replay: { type: 'string' },
      search: { type: 'boolean', default: false },
      grain: { type: 'string' },
      crash: { type: 'boolean' },
      policy: { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  });
  const minutes = values.minutes === undefined ? undefined : Number(values.minutes);
  const isTimed = minutes !== undefined;
  const firstSeed = countOf(values.seed ?? `${isTimed ? randomInt(NEW_SEEDS_MAX) : 1}`);
  const schedules =
    isTimed && values.schedules === undefined ? Infinity : countOf(values.schedules ?? '200');
  const threads = countOf(values.threads);
  const machines =
    values.machines === undefined ? undefined : (countOf(values.machines) ?? Infinity);
  const { level: names = [...allLevels] } = values;
  const levels = names.filter(isLevel);
  const isLevels = levels.length === names.length;
  const grain = (['call', 'access'] as const).find((name) => name === values.grain);
  const isSearchValid = values.search
    ? values.replay !== undefined
    : (values.grain ?? values.crash) === undefined;
  if (
    values.help ||
    firstSeed === undefined ||
    schedules === undefined ||
    threads === undefined ||
    threads === 0 ||
    (isTimed && !(Number.isFinite(minutes) && minutes > 0)) ||
    (values.replicas && values['no-replicas']) ||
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
    minutes,
    levels,
    threads,
    machines,
    hasReplicas: values.replicas || values['no-replicas'] ? values.replicas : undefined,
    isTwice: values.twice,
    isStrict: values.strict,
    isShrunk: !values['no-shrink'] && !isTimed,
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
