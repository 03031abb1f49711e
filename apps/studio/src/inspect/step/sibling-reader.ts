/** Finds a traced run that read the puts of two runs as siblings, so that Step can show their join. */
import { type ApiResult, type Client, listInvocations } from '@stormglass/client';
import type { Timeline, VersionVector } from '@stormglass/contract';
import { isSameVector, verdictOf } from '../../base/clock-glyph/vector-order.ts';

/** Each stored state costs one search. */
const STATES_MAX = 4;
const READERS_MAX = 20;

type Listed = readonly { readonly version: VersionVector }[] | undefined;

const lastPutOf = ({ byKey }: Timeline, key: string): VersionVector | undefined =>
  byKey
    .get(key)
    ?.findLast(
      ({ isOwn, record }) => isOwn && record.kind === 'cache.write' && record.operation === 'put',
    )?.version;

/** The versions of the two runs' last puts of the key; `undefined` unless they are concurrent. */
export function concurrentPutsOf(timelines: readonly Timeline[], key: string) {
  const puts = timelines
    .map((timeline) => lastPutOf(timeline, key))
    .filter((put) => put !== undefined);
  return puts.length === 2 && verdictOf(puts) === 'concurrent' ? puts : undefined;
}

const hasAll = (values: Listed, puts: readonly VersionVector[]): boolean =>
  puts.every((put) => values?.some(({ version }) => isSameVector(version, put)));

export const readsAll = (
  { byKey }: Timeline,
  key: string,
  puts: readonly VersionVector[],
): boolean =>
  byKey
    .get(key)
    ?.some(
      ({ isOwn, record }) => isOwn && record.kind === 'cache.read' && hasAll(record.values, puts),
    ) === true;

/** The earliest reader of the state with the fewest other siblings; `null` if no traced run read both. */
export async function findSiblingReader(
  client: Client,
  timelines: readonly Timeline[],
  key: string,
  puts: readonly VersionVector[],
): Promise<ApiResult<string | null>> {
  const states = timelines
    .flatMap(({ byKey }) => byKey.get(key) ?? [])
    .flatMap(({ record }) =>
      (record.kind === 'storage.merged' || record.kind === 'cache.read') &&
      hasAll(record.values, puts)
        ? record
        : [],
    )
    .toSorted((a, b) => (a.values?.length ?? 0) - (b.values?.length ?? 0));
  for (const etag of [...new Set(states.flatMap((state) => state.etag ?? []))].slice(
    0,
    STATES_MAX,
  )) {
    const page = await listInvocations(client, { read: `${key}@${etag}`, limit: READERS_MAX });
    if (!page.ok) return page;
    const reader = page.value.invocations.findLast(({ status }) => status === 'succeeded');
    if (reader !== undefined) return { ok: true, value: reader.invocation };
  }
  return { ok: true, value: null };
}
