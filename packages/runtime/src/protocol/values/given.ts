/**
 * The outcomes that a segment begins with, by path: a call whose path is given is not made. A checkpoint is
 * the same map, with the outcomes that are still needed and the waits that are open.
 */
import { answerResultOf } from '@stormglass/core';
import * as z from 'zod';
import { outcomeWith } from '../../schemas/outcomes.ts';
import { failure } from './failure.ts';

/** A call that is in progress at a checkpoint has its state under its path, followed by one of these. */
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

/** If a path has two entries, the one that still has its value counts. */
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

/** The characters of all paths, values, questions and failures. The outline of a list is not the user's. */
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

/** `undefined` if the text of `keptGiven` lacks the outcomes. */
export const parseKeptGiven = (text: string): GivenOutcomes | undefined =>
  text === '' ? undefined : new Map(z.array(z.tuple([z.string(), given])).parse(JSON.parse(text)));

/** The outcome of a wait that ends with this value, or else times out. */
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
