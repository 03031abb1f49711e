/**
 * `GET /api/v1/key-prefixes`. It skips the rest of each large prefix, so it costs a page of names for each.
 */
import { listKeyPrefixesRoute } from '@stormglass/contract';
import { KEY_PAGE_SIZE_MAX } from '@stormglass/core';
import { json } from '../../http/answer.ts';
import { endpoint, type Endpoint } from '../../http/endpoint.ts';
import type { ServerContext } from './server-context.ts';

const PREFIXES_MAX = 100;
const PAGES_MAX = 30;

const prefixOf = (key: string): string | undefined => /^[^:/]*[:/]/u.exec(key)?.[0];

export const prefixesRoute = ({ cluster }: ServerContext): Endpoint =>
  endpoint({
    ...listKeyPrefixesRoute,
    on: 'any',
    tokenNeeds: 'read',
    tag: 'Keys',
    summary: 'The prefixes of the keys, up to their first `:` or `/`',
    answers: { 200: { description: `The first ${PREFIXES_MAX}.` } },
    problems: ['unavailable'],
    handle: async () => {
      const counts = new Map<string | undefined, number>();
      const skipped = new Set<string>();
      let after: string | undefined;
      let pages = 0;
      do {
        const { keys, complete } = await cluster.gateway.names({
          prefix: '',
          after,
          limit: KEY_PAGE_SIZE_MAX,
        });
        for (const prefix of keys.map(prefixOf)) counts.set(prefix, (counts.get(prefix) ?? 0) + 1);
        pages += 1;
        after = complete ? undefined : keys.at(-1);
        const last = prefixOf(after ?? '');
        if (after === undefined || last === undefined) continue;
        skipped.add(last);
        if (after < `${last}\uFFFF`) after = `${last}\uFFFF`;
      } while (after !== undefined && pages < PAGES_MAX && counts.size <= PREFIXES_MAX);
      const prefixes = [...counts].flatMap(([prefix, keys]) =>
        prefix === undefined ? [] : { prefix, keys: skipped.has(prefix) ? undefined : keys },
      );
      const isCut = prefixes.splice(PREFIXES_MAX).length > 0 || after !== undefined;
      return json(200, {
        prefixes,
        others: counts.get(undefined) ?? 0,
        incomplete: isCut || undefined,
      });
    },
  });
