/**
 * Answers the questions of `stormglass races` about a folder (docs/reference/cli.md#races).
 */
import { mockResponse } from '@stormglass/contract';
import { blindSpot, type BlindSpot } from '@stormglass/contract/lab';
import { allLevels, isKey } from '@stormglass/core';
import { callInIsolate } from '../call-in-isolate.ts';
import type { RaceFindings } from '../isolated/find-races.ts';
import { type BuildFunction, Folder, type FolderBundle } from './folder-program.ts';
import {
  type FolderAnswer,
  type Searched,
  searchFolder,
  type Surroundings,
} from './folder-search.ts';
import { type Overrides, buildPairings, planOf } from './race-plan.ts';
import {
  BUDGET_MAX,
  type Question,
  type RaceOptions,
  type RaceProblem,
  type RaceRequest,
  Refusal,
  unplayable,
  unreadable,
  wrongUsage,
} from './race-request.ts';
import { type RaceVerdict, verdictOf } from './race-verdict.ts';

export type { BuildFunction, RaceRequest };

/** For each rival. Most searches reach their limit of orders long before. */
const RACE_SEARCH_MS_MAX = 300_000;
/** Node's timers fire immediately if their delay is longer. */
const TIMER_MS_MAX = 2 ** 31 - 1;

interface RacePorts {
  /** The bundle of the Lab's engine. */
  readonly lab: string;
  readonly build: BuildFunction;
  readonly nowMs: number;
  readonly onProgress: (text: string) => void;
}

type Refused = { readonly problem: RaceProblem };

/** An answer for each question, or the refusal of all. */
type RaceAnswer = { readonly answers: readonly (RaceVerdict | Refused | FolderAnswer)[] } | Refused;

function responsesOf({ responses }: RaceOptions): Overrides['responses'] {
  if (responses === undefined) return undefined;
  const parsed = mockResponse.array().safeParse(responses.list);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const place = issue?.path.length === 0 ? '' : ` at ${issue?.path.join('.')}`;
  throw unreadable(
    `${responses.file} is not a list like [{"url": "https://…", "body": …}]${place}: ${issue?.message}.`,
  );
}

function overridesOf(options: RaceOptions, nowMs: number): Overrides {
  const { data, rule } = options;
  const level = allLevels.find((candidate) => candidate === options.level);
  if (level === undefined && options.level !== undefined)
    throw wrongUsage(`--level takes one of ${allLevels.join(', ')}, not '${options.level}'.`);
  if (data.some(({ key }) => !isKey(key))) throw wrongUsage('A key of --key is too long.');
  return { data: [...data], level, rule, responses: responsesOf(options), nowMs };
}

function budgetOf({ budget = '1' }: RaceOptions): number {
  const factor = Number(budget);
  if (factor >= 1 && factor <= BUDGET_MAX) return factor;
  throw wrongUsage(
    `--budget takes the factor by which the search may grow, from 1 to ${BUDGET_MAX}, not '${budget}'.`,
  );
}

const allowedOf = ({ allow }: RaceOptions): BlindSpot[] =>
  allow.map((name) => {
    const spot = blindSpot.options.find((option) => option === name);
    if (spot !== undefined) return spot;
    throw wrongUsage(`--allow takes some of ${blindSpot.options.join(', ')}, not '${name}'.`);
  });

/** @param surroundings present if the search is one of the whole folder's */
async function search(
  folder: Folder,
  question: Question,
  options: RaceOptions,
  { lab, nowMs, onProgress }: RacePorts,
  surroundings?: Surroundings,
): Promise<Searched> {
  const given = overridesOf(options, nowMs);
  const data = new Map([...(surroundings?.data ?? []), ...given.data].map((one) => [one.key, one]));
  const responses = given.responses ?? surroundings?.responses;
  const plan = planOf(folder, question, { ...given, data: [...data.values()], responses });
  const budget = budgetOf(options);
  const subject = question.kind === 'file' ? question.file : question.main.name;
  // Only a run shows which names the code calls. Each round adds some of the folder's, so the rounds end.
  for (;;) {
    onProgress(`${subject}: building`);
    const pairings = await buildPairings(folder, plan);
    const limitMs = budget * RACE_SEARCH_MS_MAX * pairings.length;
    const { spareCallees, functions } = plan.program;
    const paths = folder.pathsOf([...functions.values()]);
    const called = await callInIsolate<RaceFindings>(
      lab,
      {
        name: 'races',
        search: { pairings, rule: plan.rule, paths, spareCallees, limitMs, budget },
      },
      {
        timeoutMs: Math.min(2 * limitMs, TIMER_MS_MAX),
        onProgress: (text) => onProgress(`${subject}: ${text}`),
      },
    );
    if (!called.ok) throw unplayable(called.failure.detail);
    const findings = called.value;
    if (findings.kind === 'searched') {
      const givenKeys = surroundings ? undefined : options.data.map(({ key }) => key);
      const allowed = allowedOf(options);
      const { isStrict } = options;
      return {
        verdict: verdictOf({
          plan,
          pairings,
          findings,
          givenKeys,
          allowed,
          isStrict,
          budget,
          folder,
        }),
        coverages: findings.trials.flatMap(({ result }) => result?.coverage ?? []),
      };
    }
    for (const name of findings.callees) plan.program.addCallee(name);
  }
}

function refusedBy(error: unknown): Refused {
  if (error instanceof Refusal) return { problem: error.problem };
  throw error;
}

export async function answerRaces(
  request: RaceRequest,
  bundle: FolderBundle,
  ports: RacePorts,
): Promise<RaceAnswer> {
  try {
    // A wrong option is refused before any search.
    overridesOf(request, ports.nowMs);
    budgetOf(request);
    allowedOf(request);
  } catch (error) {
    return refusedBy(error);
  }
  const folder = new Folder(bundle, request.entries, ports.build);
  const answers: (RaceVerdict | Refused)[] = [];
  for (const question of request.questions)
    answers.push(
      await search(folder, question, request, ports).then(({ verdict }) => verdict, refusedBy),
    );
  if (request.searchesFolder !== true) return { answers };
  return searchFolder(folder, request.questions, (question, surroundings) =>
    search(folder, question, request, ports, surroundings),
  ).then((ofFolder) => ({ answers: [...answers, ...ofFolder] }), refusedBy);
}
