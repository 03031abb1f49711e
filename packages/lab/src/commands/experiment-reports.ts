/**
 * The parts of `npm run simulate` that work on an experiment of the Lab: replay and search.
 */
import {
  conclusionOf,
  type Experiment,
  experiment as savedExperiment,
  grainText,
  scopeLines,
  setupSentences,
  judgedSchedule,
  levelText,
  oddsText,
  searchCaveats,
  searchResult,
  type SearchResult,
  searchText,
  triedText,
  type Verdict,
  verdictText,
} from '@stormglass/contract/lab';
import { allLevels, type ConsistencyLevel, printable } from '@stormglass/core';
import { migrateExperiment } from '@stormglass/migrations';
import { bundleLab } from './bundle-lab.ts';
import { callInIsolate } from './call-in-isolate.ts';
import type { LabCall } from './isolated/isolated-lab.ts';

interface ReportOptions {
  /** Whether the experiment's interleavings are searched, instead of playing its schedule. */
  readonly isSearch: boolean;
  /** The others override the experiment. */
  readonly hasChosenLevels: boolean;
  readonly levels: readonly ConsistencyLevel[];
  readonly grain: Experiment['grain'] | undefined;
  readonly mayCrash: boolean | undefined;
}

const EXIT_CODES = {
  holds: 0,
  'not-found': 0,
  broken: 1,
  unjudged: 2,
  failed: 2,
  searching: 2,
  'nothing-concurrent': 2,
} as const;

/** The file may be a stranger's, so its text must not control the terminal. */
const print = (lines: readonly string[]) =>
  process.stdout.write(`${lines.map(printable).join('\n')}\n`);

let bundling: Promise<string> | undefined;

async function call(labCall: LabCall): Promise<unknown> {
  const answer = await callInIsolate(await (bundling ??= bundleLab()), labCall);
  if (!answer.ok) throw new Error(answer.failure.detail);
  return answer.value;
}

const stepLine = (index: number, text: string): string => `${`${index + 1}`.padStart(4)}  ${text}`;

const witnessLines = ({ witnesses }: Verdict): string[] =>
  witnesses.map(
    ({ label, key, value }) =>
      `  ${label}${key === undefined ? '' : ` ${key}`}: ${JSON.stringify(value) ?? 'nothing'}`,
  );

async function replay(experiment: Experiment): Promise<number> {
  const { steps, unfinishedReason, verdict } = judgedSchedule.parse(
    await call({ name: 'replay', experiment }),
  );
  print([
    `At ${experiment.level}:`,
    ...setupSentences(experiment.setup),
    ...steps.map(({ line, status, reason }, index) =>
      stepLine(index, status === 'played' ? line : `${line}  (${status}: ${reason})`),
    ),
    ...(unfinishedReason === undefined ? [] : [`A run did not succeed: ${unfinishedReason}`]),
  ]);
  const nodes = new Set([
    ...[experiment.dag, ...experiment.dags].flatMap((dag) => dag.nodes.map(({ id }) => id)),
    ...experiment.functions.map(({ name }) => name),
  ]);
  const stale = steps.find(
    ({ move, status }) => status === 'skipped' && 'node' in move && !nodes.has(move.node),
  );
  if (stale !== undefined) {
    print([`The schedule names a node that the experiment does not have: ${stale.line}`]);
    return EXIT_CODES.unjudged;
  }
  if (verdict === undefined)
    return unfinishedReason === undefined ? EXIT_CODES.holds : EXIT_CODES.broken;
  print([
    verdictText(verdict),
    ...witnessLines(verdict),
    ...verdict.missing.map((path) => `  There is no ${path}.`),
  ]);
  return EXIT_CODES[verdict.status];
}

function searchLines(result: SearchResult): string[] {
  const { smallest, grain, status } = result;
  const head = [
    searchText(result),
    `${triedText(result)}. ${grainText[grain]}.`,
    ...searchCaveats(result),
    ...scopeLines(result).map(({ label, items }) => `${label}: ${items.join('; ')}.`),
  ];
  if (smallest === undefined) {
    const isCoarse = grain === 'call' && status !== 'failed';
    return isCoarse ? [...head, 'To try races inside a call, add --grain access.'] : head;
  }
  const stair = smallest.stair.slice(1).map((odds, index) => {
    const mark = index + 1 === smallest.decidedStep ? '  <- decided here' : '';
    return stepLine(index, `${oddsText(odds).padEnd(18)}${smallest.lines[index]}${mark}`);
  });
  return [...head, ...setupSentences(smallest.setup), ...stair, ...witnessLines(smallest.verdict)];
}

/** Like the Lab, searches the other levels briefly. They do not change the exit code. */
async function search(experiment: Experiment, isAtAllLevels: boolean): Promise<number> {
  const own = searchResult.parse(await call({ name: 'search', experiment, options: {} }));
  print([`At ${own.level}: ${levelText(own)}`, ...searchLines(own)]);
  const others =
    isAtAllLevels && own.status !== 'failed'
      ? allLevels.filter((level) => level !== own.level)
      : [];
  for (const level of others) {
    const other = await call({
      name: 'search',
      experiment: { ...experiment, level },
      options: { isBrief: true },
    });
    print([`At ${level}: ${levelText(searchResult.parse(other))}`]);
  }
  return EXIT_CODES[conclusionOf(own)];
}

/** Returns the exit code. Rejects with an error that names the cause if the experiment cannot be played. */
export async function reportExperiment(data: unknown, options: ReportOptions): Promise<number> {
  const parsed = savedExperiment.safeParse(migrateExperiment(data));
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    throw new Error(`${issue?.path.join('.')}: ${issue?.message}`);
  }
  const saved = parsed.data;
  const { hasChosenLevels, isSearch, grain = saved.grain, mayCrash = saved.mayCrash } = options;
  print([
    saved.rule === undefined ? 'No rule: every run must succeed.' : `Rule: ${saved.rule.title}`,
  ]);
  let exitCode = 0;
  for (const level of hasChosenLevels ? options.levels : [saved.level]) {
    const experiment = { ...saved, level, grain, mayCrash };
    exitCode = Math.max(
      exitCode,
      await (isSearch ? search(experiment, !hasChosenLevels) : replay(experiment)),
    );
  }
  return exitCode;
}
