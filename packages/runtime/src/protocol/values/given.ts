/**
 * The outcomes with which a segment begins, by call path. A call whose outcome is given is not run. A
 * checkpoint is a map of the same kind, holding the outcomes that are still needed and the waits that are
 * still open.
 */
import { answerResultOf } from '@stormglass/core';
import * as z from 'zod';
import { outcomeWith } from '../../schemas/outcomes.ts';
import { failure } from './failure.ts';

/** A call that is in progress at a checkpoint stores its state under its path plus one of these suffixes. */
export const STATE = {
  retry: ':retry',
  round: ':round',
  into: ':into',
  list: ':list',
  outline: ':outline',
  done: ':done',
  results: ':results',
} as const;

const given = outcomeWith(failure);
export type Given = z.infer<typeof given>;
export type Waiting = Extract<Given, { status: 'waiting' }>;

export type GivenOutcomes = ReadonlyMap<string, Given>;
export const givenOutcomes: z.ZodType<GivenOutcomes> = z.map(z.string(), given);

/** Merges two maps. If both have an entry for a path, an entry that still has its value wins. */
export function joinGiven(
  a: GivenOutcomes | undefined,
  b: GivenOutcomes | undefined,
): GivenOutcomes | undefined {
  if (a === undefined || b === undefined || a === b) return a ?? b;
  const joined = new Map(a);
  for (const [path, outcome] of b)
    if (!joined.has(path) || textOf(outcome) !== undefined) joined.set(path, outcome);
  return joined;
}

/** The JSON text of a result or a question. */
export function textOf(outcome: Given | undefined): string | undefined {
  if (outcome?.status === 'waiting') return outcome.question;
  return outcome?.status === 'returned' ? outcome.value : undefined;
}

/**
 * The total length of all paths, values, questions and failures. A list's outline is not user data, so it is
 * not counted.
 */
export function lengthOfGiven(outcomes: GivenOutcomes): number {
  let length = 0;
  for (const [path, outcome] of outcomes) {
    if (path.endsWith(STATE.outline)) continue;
    length += path.length + (textOf(outcome)?.length ?? 0);
    if (outcome.status === 'waiting') length += outcome.prompt?.length ?? 0;
    if (outcome.status === 'failed') length += JSON.stringify(outcome.failure).length;
  }
  return length;
}

/** Parses the output of `keptGiven`. `undefined` if the outcomes were not kept. */
export const parseKeptGiven = (text: string): GivenOutcomes | undefined =>
  text === '' ? undefined : new Map(z.array(z.tuple([z.string(), given])).parse(JSON.parse(text)));

/** The outcome of a wait that ends with `value`, or that times out if `value` is `undefined`. */
export function endOfWait(
  { answer, question }: Pick<Waiting, 'answer' | 'question'>,
  value: string | undefined,
) {
  return {
    status: 'returned',
    value: answer === undefined ? (value ?? 'null') : answerResultOf(value, question),
    ...(value === undefined && { isTimedOut: true as const }),
  } as const;
}
