/**
 * Finds the keys that a program touches by playing it, fetches them, and repeats until no new key turns up.
 * The program chooses the keys, so this must never be called with code from a link or a file.
 */
import { type Client, getKeyReplicas, listIndexes, listKeys, queryKeys } from '@stormglass/client';
import type { KeyState } from '@stormglass/contract';
import type { Experiment, LabEntry, LabList } from '@stormglass/contract/lab';
import { parseQuery } from '@stormglass/core';
import {
  unwrapResponse,
  checkKeyCount,
  entryOfState,
  fetchStates,
  type Sources,
} from './sources.ts';
import { withReplicas } from './with-replicas.ts';

const ROUNDS_MAX = 64;
const DATA_MB_MAX = 8;
/** The keys that are fetched of each prefix that a function lists, and of each range that it queries. */
const LISTED_KEYS_MAX = 200;
/** Each key costs a request. */
const ASKED_REPLICAS_MAX = 16;
const STEPS_PER_ROUND = 1_200;
/** Other orders and levels may lead the functions to other keys. */
const VARIANTS: readonly Partial<Experiment>[] = [
  {},
  { schedule: '', seed: '2', level: 'lww' },
  { schedule: '', seed: '3', level: 'causal' },
];

interface DataOptions {
  /** Keys whose state the experiment already defines, even as absent. */
  readonly settled?: Iterable<string>;
  readonly accepts?: (state: KeyState) => boolean;
}

/** Adds the server's indexes. Which of them a function queries may depend on the interleaving. */
export async function withServerIndexes(
  client: Client,
  experiment: Experiment,
): Promise<Experiment> {
  const own = experiment.indexes ?? [];
  const added = (await unwrapResponse(listIndexes(client)))
    .filter(({ name }) => own.every((one) => one.name !== name))
    .map(({ name, prefix, fields }) => ({ name, prefix, fields }));
  return added.length === 0 ? experiment : { ...experiment, indexes: [...own, ...added] };
}

/** The keys that a list or a query would meet on the server, with the row behind a page. */
async function keysOfList(
  client: Client,
  { key: prefix, query, limit }: LabList,
): Promise<string[]> {
  if (query === undefined)
    return (await unwrapResponse(listKeys(client, { prefix, limit: LISTED_KEYS_MAX }))).keys.map(
      ({ key }) => key,
    );
  const { index, where, order, cursor } = query;
  const asked = parseQuery('query', {
    ...(index === undefined ? { prefix } : { index }),
    where,
    order,
    cursor,
    limit: Math.min(limit + 1, LISTED_KEYS_MAX),
  });
  return asked.ok
    ? (await unwrapResponse(queryKeys(client, asked.value))).rows.map(({ key }) => key)
    : [];
}

export async function withServerData(
  { client, play }: Sources,
  given: Experiment,
  { settled = [], accepts = () => true }: DataOptions = {},
): Promise<Experiment> {
  const known = new Set(settled);
  const start = await withServerIndexes(client, given);
  const asked = new Set<string>();
  const keysWith = async (list: LabList): Promise<string[]> => {
    const { key, query, limit } = list;
    const name = JSON.stringify([
      key,
      query && [query.index, query.where, query.order, query.cursor, limit],
    ]);
    if (asked.has(name)) return [];
    asked.add(name);
    return keysOfList(client, list);
  };
  const fetchFor = async (
    variant: number,
    data: LabEntry[],
    round: number,
  ): Promise<LabEntry[]> => {
    if (variant === VARIANTS.length) return data;
    const { accesses, lists = [] } = await play(
      { ...start, ...VARIANTS[variant], data },
      { furtherSteps: STEPS_PER_ROUND },
    );
    const listed = await Promise.all(lists.map(keysWith));
    const touched = [...accesses.map(({ key }) => key), ...listed.flat()];
    const keys = [...new Set(touched)].filter((key) => !known.has(key));
    for (const key of keys) known.add(key);
    checkKeyCount(known.size);
    const found = (
      await fetchStates(
        client,
        keys.map((key) => ({ key })),
      )
    ).filter(accepts);
    if (found.length === 0) return fetchFor(variant + 1, data, round);
    if (round === ROUNDS_MAX)
      throw new Error(
        `Each key leads it to another, as far as ${keys[0]}. The Lab follows ${ROUNDS_MAX} in a row.`,
      );
    const more = [...data, ...found.map(entryOfState)];
    if (JSON.stringify(more).length > DATA_MB_MAX * 1024 * 1024)
      throw new Error(`Its keys hold more than ${DATA_MB_MAX} MB, the most that the Lab takes.`);
    return fetchFor(variant, more, round + 1);
  };
  return { ...start, data: await fetchFor(0, start.data, 0) };
}

/**
 * The keys that the experiment's runs touch in the orders that {@link withServerData} tries, followed by
 * those that they list, and the prefixes of the lists.
 */
export async function touchedKeys({ play }: Sources, experiment: Experiment) {
  const plays = await Promise.all(
    VARIANTS.map((variant) =>
      play({ ...experiment, ...variant }, { furtherSteps: STEPS_PER_ROUND }),
    ),
  );
  const accessed = plays.flatMap(({ accesses }) => accesses.map(({ key }) => key));
  const lists = plays.flatMap((played) => played.lists ?? []);
  return {
    keys: [...new Set([...accessed, ...lists.flatMap(({ value }) => value)])],
    prefixes: [...new Set(lists.map(({ key }) => key))],
  };
}

/** Gives the keys that the runs write as many replicas as they have on the server. */
export async function withServerReplicas(
  { client, play }: Sources,
  experiment: Experiment,
): Promise<Experiment> {
  const { accesses } = await play(experiment, { furtherSteps: STEPS_PER_ROUND });
  const written = new Set(
    accesses.flatMap(({ operation, key }) =>
      operation === 'put' || operation === 'merge' ? key : [],
    ),
  );
  const keys = experiment.data.filter(({ key }) => written.has(key)).slice(0, ASKED_REPLICAS_MAX);
  const answers = await Promise.all(keys.map(({ key }) => getKeyReplicas(client, key)));
  const counts = answers.flatMap((answer) =>
    answer.ok ? [[answer.value.key, answer.value.replicas.length] as const] : [],
  );
  return { ...experiment, ...withReplicas(experiment, counts) };
}
