/** The warm-ups of an evaluation, as its page states them. */
import type { WarmedUp } from '../harness/context.ts';
import type { Table } from '../harness/benchmark.ts';
import { FIRST_CALLS } from '../harness/warm-up.ts';
import { figure, listOf } from './wording.ts';

const countOf = ({ calls, of = 'calls' }: WarmedUp): string => `${figure(calls)} ${of}`;

/** A sentence with the number of calls of each warm-up, or none. */
export const warmUpsText = (warmUps: readonly WarmedUp[] = []): string[] =>
  warmUps.length === 0
    ? []
    : [`The warm-up is the same for all that take turns: ${listOf(warmUps.map(countOf))}.`];

/** A table for each warm-up that has a first thousand: the wait of one client, or the rate of several. */
export const firstCallsTables = (warmUps: readonly WarmedUp[] = []): Table[] =>
  warmUps
    .filter(({ calls }) => calls >= FIRST_CALLS)
    .map(({ of = 'calls', clients, first }) => ({
      head: [`The first ${figure(FIRST_CALLS)} ${of}`, clients === 1 ? 'Mean ms' : 'In a second'],
      rows: first.map(({ name, calls, seconds }) => [
        name,
        figure(clients === 1 ? (1_000 * seconds) / calls : calls / seconds),
      ]),
    }));
