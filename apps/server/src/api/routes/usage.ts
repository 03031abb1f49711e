/**
 * `GET /api/v1/usage`: the keys and bytes below a prefix. No sum is kept for a prefix, so the keys are read.
 */
import { getUsageRoute, type KeyUsage } from '@stormglass/contract';
import { encodedBytes, type Key, KEY_LENGTH_MAX } from '@stormglass/core';
import * as z from 'zod';
import { json } from '../../http/answer.ts';
import { type Endpoint, queryEndpoint } from '../../http/endpoint.ts';
import { cursorOf, keyOf, keyPageQuery } from '../../http/key-page-query.ts';
import { scanKeys } from '../../spaces/scan-keys.ts';
import type { ServerContext } from './server-context.ts';

const COUNTING_MS_MAX = 5_000;
const GROUPS_MAX = 1_000;

function groupOf(key: Key, prefix: string): string {
  const end = key.slice(prefix.length).search(/[:/]/u);
  return end === -1 ? key : key.slice(0, prefix.length + end + 1);
}

export const usageRoute = ({ cluster, nowMs }: ServerContext): Endpoint =>
  queryEndpoint({
    ...getUsageRoute,
    tokenNeeds: 'read',
    on: 'any',
    tag: 'Keys',
    summary: 'The keys and bytes below a prefix, grouped up to the next `:` or `/`',
    description:
      'It reads the keys, for five seconds at most. An answer with a `cursor` has only a part of them.',
    query: z.object({
      prefix: z.string().max(KEY_LENGTH_MAX).default(''),
      cursor: keyPageQuery.shape.cursor,
    }),
    hasFilters: true,
    answers: { 200: { description: 'The sums.' } },
    problems: ['unavailable'],
    handle: async (_input, { prefix, cursor }) => {
      const untilMs = nowMs() + COUNTING_MS_MAX;
      const usage: KeyUsage = { keys: 0, bytes: 0, groups: [] };
      const groups = new Map<string, KeyUsage['groups'][number]>();
      const after = cursor === undefined ? undefined : keyOf(cursor);
      for await (const [key, capsule] of scanKeys(cluster.gateway, prefix, after)) {
        const name = groupOf(key, prefix);
        const group = groups.get(name) ?? { prefix: name, keys: 0, bytes: 0 };
        groups.set(name, group);
        const bytes = encodedBytes(capsule);
        for (const sum of [usage, group]) {
          sum.keys += 1;
          sum.bytes += bytes;
        }
        if (nowMs() < untilMs) continue;
        usage.cursor = cursorOf(key);
        break;
      }
      const largest = [...groups.values()].toSorted((a, b) => b.bytes - a.bytes);
      const omitted = largest.splice(GROUPS_MAX).length || undefined;
      return json(200, { ...usage, groups: largest, omitted });
    },
  });
