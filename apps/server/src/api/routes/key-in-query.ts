/**
 * `/api/v1/key?name=`: the operations on one key, for keys that a browser or a proxy would change in a path.
 */
import { pathWithoutKey } from '@stormglass/contract';
import * as z from 'zod';
import { refuse } from '../../http/answer.ts';
import type { Endpoint } from '../../http/endpoint.ts';
import { parseQuery } from '../../http/parse-query.ts';

const KEY_IN_PATH = '/{key...}';

const nameQuery = z.object({ name: z.string().describe('The key.') });

/** The twin of an endpoint whose path names a key. */
export function withKeyInQuery(inPath: Endpoint): Endpoint {
  const [, suffix = ''] = inPath.path.split(KEY_IN_PATH);
  return {
    ...inPath,
    path: pathWithoutKey(inPath.path),
    isRouted: true,
    summary: `${inPath.summary} (key in the query)`,
    description:
      `The same as \`${inPath.path.replace('...', '')}\`. Use it for keys with slashes, dots or ` +
      'percent signs, which proxies change in a path.',
    query: inPath.query instanceof z.ZodObject ? inPath.query.extend(nameQuery.shape) : nameQuery,
    run: (request) => {
      const parsed = parseQuery(nameQuery, request.query);
      if (!parsed.ok) return refuse(parsed.problem);
      request.params = { key: parsed.query.name + suffix };
      return inPath.run(request);
    },
  };
}
