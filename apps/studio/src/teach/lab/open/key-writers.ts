/** The history of an experiment's keys: who has written them, and what they held before. */
import { type Client, getKeyHistory, listInvocations, summarizeKeys } from '@stormglass/client';
import type { KeyHistory, KeyVersion } from '@stormglass/contract';
import { type LabEntry, type RunTarget, targetTitle } from '@stormglass/contract/lab';
import { entryOfState, fetchStates } from './sources.ts';

/** Each key costs a request. */
export const HISTORY_KEYS_MAX = 32;

/** Leaves out the absent keys that no run has written. Their history is a 404, which a browser logs. */
async function keysWithHistory(
  client: Client,
  keys: readonly string[],
): Promise<readonly string[]> {
  const present = await summarizeKeys(client, keys);
  if (!present.ok) return keys;
  const kept = keys.map(async (key) => {
    if (present.value.keys.some((summary) => summary.key === key)) return [key];
    const runs = await listInvocations(client, { wrote: key, limit: 1 });
    const isUnwritten =
      runs.ok && runs.value.invocations.length === 0 && runs.value.cursor === undefined;
    return isUnwritten ? [] : [key];
  });
  return (await Promise.all(kept)).flat();
}

export async function fetchHistories(client: Client, keys: readonly string[]) {
  if (keys.length === 0) return [];
  const known = await keysWithHistory(client, keys.slice(0, HISTORY_KEYS_MAX));
  const answers = await Promise.all(known.map((key) => getKeyHistory(client, key)));
  return answers.flatMap((answer) => {
    if (answer.ok) return [answer.value];
    if (answer.problem.type === 'key-not-found') return [];
    throw new Error(answer.problem.detail);
  });
}

function writerOf({ dag, function: alone }: KeyVersion): RunTarget | undefined {
  if (dag !== undefined) return { dag };
  return alone === undefined ? undefined : { function: alone };
}

export interface Writer {
  readonly target: RunTarget;
  /** For each key its newest run that wrote it, the latest first. */
  readonly invocations: readonly string[];
  readonly keys: readonly string[];
}

/** The DAGs and functions that wrote the keys, the latest first. */
export function writersOf(histories: readonly KeyHistory[]): Writer[] {
  const writes = histories
    .flatMap(({ key, versions }) =>
      versions.flatMap((version) => {
        const [target, { invocation, at }] = [writerOf(version), version];
        return target && invocation !== undefined ? [{ target, invocation, at, key }] : [];
      }),
    )
    .toSorted((a, b) => b.at.localeCompare(a.at));
  return [...Map.groupBy(writes, ({ target }) => targetTitle(target)).values()].flatMap((own) =>
    own.slice(0, 1).map(({ target }) => {
      const newest = own.filter((one) => one === own.find(({ key }) => key === one.key));
      return {
        target,
        invocations: [...new Set(newest.map(({ invocation }) => invocation))],
        keys: newest.map(({ key }) => key),
      };
    }),
  );
}

/**
 * The states that the writer's last change of each key replaced; an entry without a value is absent. Played
 * on today's data, its run would often change nothing: the plan is set already, or the last seat is sold.
 */
export async function statesBefore(
  client: Client,
  histories: readonly KeyHistory[],
  { target }: Writer,
  data: readonly LabEntry[],
): Promise<LabEntry[]> {
  const isOwn = (version: KeyVersion) =>
    targetTitle(writerOf(version) ?? {}) === targetTitle(target);
  const states = histories.map(async ({ key, versions, cursor }): Promise<LabEntry[]> => {
    const index = versions.findIndex((version) => isOwn(version));
    if (index === -1) return [];
    const before = versions
      .slice(index)
      .find(({ preview }, at) => at > 0 && preview !== versions[index]?.preview);
    if (before === undefined) return cursor === undefined ? [{ key }] : [];
    if (before.siblings === 0) return [{ key }];
    const kind = data.find((entry) => entry.key === key)?.kind;
    if (before.value !== undefined) return [{ key, kind, value: before.value }];
    return (await fetchStates(client, [{ key, etag: before.etag }])).map(entryOfState);
  });
  return (await Promise.all(states)).flat();
}
