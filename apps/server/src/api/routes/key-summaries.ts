/**
 * Keys as the rows of a list, and `POST /api/v1/key-summaries`, which gives those of chosen keys.
 */
import {
  expiryFactsOf,
  type KeySummary,
  siblingCountOf,
  summarizeKeysRoute,
  toVersionVector,
  valuePreviewOf,
} from '@stormglass/contract';
import { mapInSlices } from '@stormglass/control';
import {
  type Capsule,
  encodedBytes,
  etagOf,
  hasValue,
  type Key,
  valueOf,
  versionOf,
} from '@stormglass/core';
import { turns } from '@stormglass/node';
import { skipDamaged } from '@stormglass/runtime';
import type { Cluster } from '../../adapters/cluster/cluster.ts';
import { json } from '../../http/answer.ts';
import { bodyEndpoint, type Endpoint } from '../../http/endpoint.ts';
import type { ServerContext } from './server-context.ts';

const READ_AT_ONCE = { first: 8, max: 128, bytes: 8 * 1024 * 1024 };
const VALUE_BYTES_MAX = 16 * 1024;

const summaryOf = ([key, capsule]: readonly [Key, Capsule]): KeySummary => ({
  key,
  version: toVersionVector(versionOf(capsule)),
  kind: capsule.kind,
  etag: etagOf(capsule),
  bytes: encodedBytes(capsule),
  siblings: siblingCountOf(capsule),
  preview: valuePreviewOf(capsule),
  ...expiryFactsOf(capsule),
});

function summaryWithValue(entry: readonly [Key, Capsule]): KeySummary {
  const summary = summaryOf(entry);
  const text = summary.bytes <= VALUE_BYTES_MAX ? valueOf(entry[1]) : undefined;
  return text === undefined ? summary : { ...summary, value: JSON.parse(text) };
}

/** Leaves out keys that have gone meanwhile, or are damaged. Few large values are in memory together. */
export async function loadKeySummaries(
  { gateway }: Cluster,
  keys: readonly Key[],
  summarize = summaryOf,
): Promise<KeySummary[]> {
  const summaries: KeySummary[] = [];
  for (let [at, count] = [0, READ_AT_ONCE.first]; at < keys.length;) {
    const reads = keys.slice(at, at + count).map(async (key) => {
      const capsule = await gateway.get(key).catch(skipDamaged);
      return capsule !== undefined && hasValue(capsule) ? [[key, capsule] as const] : [];
    });
    const read = await mapInSlices(turns, (await Promise.all(reads)).flat(), summarize);
    summaries.push(...read);
    at += count;
    const bytes = read.reduce((sum, one) => sum + one.bytes, 1);
    const fitting = Math.ceil((count * READ_AT_ONCE.bytes) / bytes);
    count = Math.min(fitting, 4 * count, READ_AT_ONCE.max);
  }
  return summaries;
}

export const summariesRoute = ({ cluster, history }: ServerContext): Endpoint =>
  bodyEndpoint({
    ...summarizeKeysRoute,
    isReadOnly: true,
    tokenNeeds: 'read',
    tag: 'Keys',
    summary:
      'Selected keys in the same form as in the list of keys, with small values and the ' +
      'number of kept versions',
    description: 'Changes nothing.',
    answers: { 200: { description: 'The keys that have a value.' } },
    problems: ['unavailable'],
    handle: async (_input, { keys }) => {
      const [summaries] = await Promise.all([
        loadKeySummaries(cluster, keys, summaryWithValue),
        cluster.whenLogged(),
      ]);
      const counts = await history.reader()?.versionCounts(keys);
      return json(200, {
        keys: summaries.map((summary) => ({ ...summary, versions: counts?.get(summary.key) })),
      });
    },
  });
