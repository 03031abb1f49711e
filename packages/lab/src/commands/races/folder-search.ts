/**
 * `stormglass races` without arguments: plays each function and DAG of the folder against itself, and then
 * against those whose keys it meets. Inputs and data come from the saved tests and from the triggers.
 */
import {
  type Coverage,
  type Experiment,
  type RunTarget,
  targetName,
} from '@stormglass/contract/lab';
import { functionsCalledBy, ownMemberOf } from '@stormglass/core';
import { migrateExperiment } from '@stormglass/migrations';
import type { Folder } from './folder-program.ts';
import { checkedExperiment, mainTargetOf } from './race-plan.ts';
import { type NamedCall, type Question, type RaceProblem, Refusal } from './race-request.ts';
import type { RaceVerdict } from './race-verdict.ts';
import { targetPath, triggersOfTarget } from './run-levels.ts';

export interface Searched {
  readonly verdict: RaceVerdict;
  readonly coverages: readonly Coverage[];
}

/** The data and the responses of all saved tests. */
export type Surroundings = Pick<Experiment, 'data' | 'responses'>;

export type FolderAnswer = { readonly subject: string } & (
  | RaceVerdict
  | { readonly problem: RaceProblem }
  | { readonly verdict: 'no-verdict'; readonly untried: string; readonly lines: readonly string[] }
);

interface Candidate {
  readonly subject: string;
  readonly call: NamedCall;
}

const asRecord = (value: unknown): Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null ? { ...value } : {};

/** A function without `cloud` has no race, and a DAG's node is played in its DAG. */
function candidatesOf(folder: Folder, tests: readonly Experiment[]): Candidate[] {
  const savedRuns = tests.flatMap((test) => [
    { ...mainTargetOf(folder, test), arguments: test.arguments },
    ...test.runs.filter(({ dag }) => dag !== test.dag.name),
  ]);
  const examplesOf = (target: RunTarget): unknown[] => [
    ...savedRuns
      .filter((run) => targetPath(run) === targetPath(target))
      .map((run) => (target.dag ? run.arguments : ownMemberOf(run.arguments, targetName(run)))),
    ...triggersOfTarget(folder, target).map((trigger) => trigger.arguments),
  ];
  const usesCloud = (name: string): boolean => {
    const { source = '', files = {} } = folder.functions.get(name) ?? {};
    return [source, ...Object.values(files)].some((text) => /\bcloud/u.test(text));
  };
  const nodes = new Set([...folder.dags.values()].flatMap(functionsCalledBy));
  const targets: RunTarget[] = [
    ...[...folder.functions.keys()]
      .filter((name) => usesCloud(name))
      .filter((name) => !nodes.has(name) || examplesOf({ function: name }).length > 0)
      .map((name) => ({ function: name })),
    ...[...folder.dags]
      .filter(([, dag]) => [...functionsCalledBy(dag)].some((name) => usesCloud(name)))
      .map(([dag]) => ({ dag })),
  ];
  return targets.map((target) => ({
    subject: targetPath(target),
    call: {
      kinds: [target.dag === undefined ? 'function' : 'dag'],
      name: targetName(target),
      arguments: asRecord(examplesOf(target).find((values) => values !== undefined)),
    },
  }));
}

const writtenBy = ({ coverages }: Searched): string[] =>
  coverages.flatMap(({ writtenKeys }) => writtenKeys);

/** Whether the first writes a key that the second reads, lists or writes. */
function disturbs(writer: Searched, other: Searched): boolean {
  const used = [...writtenBy(other), ...other.coverages.flatMap(({ readKeys = [] }) => readKeys)];
  return writtenBy(writer).some((key) =>
    used.some((one) => (one.endsWith('…') ? key.startsWith(one.slice(0, -1)) : key === one)),
  );
}

function answerOfRefusal(subject: string, error: unknown): FolderAnswer {
  if (!(error instanceof Refusal)) throw error;
  const { problem } = error;
  if (problem.type !== 'unplayable') return { subject, problem };
  const hint = problem.lacksArgument
    ? ` Save an example: stormglass races ${subject} '{…}' --save test/${subject.split('/')[1]}.race.json`
    : '';
  const lines = [`Not tried: ${problem.detail}${hint}`];
  return { subject, verdict: 'no-verdict', untried: problem.detail, lines };
}

export async function searchFolder(
  folder: Folder,
  saved: readonly Question[],
  search: (question: Question, surroundings: Surroundings) => Promise<Searched>,
): Promise<FolderAnswer[]> {
  const tests = saved.flatMap((question) =>
    question.kind === 'file'
      ? checkedExperiment(migrateExperiment(question.experiment), question.file)
      : [],
  );
  const surroundings = {
    data: tests.flatMap(({ data }) => data),
    responses: tests.flatMap(({ responses = [] }) => responses),
  };
  const answers: FolderAnswer[] = [];
  const tried = async (subject: string, main: NamedCall, ...rivals: NamedCall[]) =>
    search({ kind: 'call', main, rivals }, surroundings).catch((error: unknown) => {
      answers.push(answerOfRefusal(subject, error));
      return undefined;
    });
  const alone: (Candidate & Searched)[] = [];
  for (const candidate of candidatesOf(folder, tests)) {
    const searched = await tried(candidate.subject, candidate.call);
    if (searched !== undefined) alone.push({ ...candidate, ...searched });
  }
  const pairs = alone.flatMap((one, at) =>
    alone
      .slice(at + 1)
      .filter((other) => disturbs(one, other) || disturbs(other, one))
      .map((other) => [one, other] as const),
  );
  const ofPairs: (Searched & { readonly subject: string })[] = [];
  for (const [one, other] of pairs) {
    const subject = `${one.subject} and ${other.subject}`;
    const searched = await tried(subject, one.call, other.call);
    if (searched !== undefined) ofPairs.push({ subject, ...searched });
  }
  const writers = new Set(
    [...alone, ...ofPairs].flatMap(({ coverages }) =>
      coverages.flatMap((one) => one.writers ?? []),
    ),
  );
  // Two runs that only read cannot race, so a reader's verdict is that against its writers.
  const judged = alone.filter(
    (one) => writers.has(one.call.name) || !pairs.some((pair) => pair.includes(one)),
  );
  return [
    ...answers,
    ...[...judged, ...ofPairs].map(({ subject, verdict }) => ({ subject, ...verdict })),
  ];
}
