/**
 * Masks resume links in all that a token with the role `read` gets. Whoever has such a link can resume a run,
 * and functions put links into logs, results, requests and keys.
 */
import type { Problem } from '@stormglass/contract';
import { maskLinks } from '@stormglass/control';
import type { HttpAnswer } from '../../http/answer.ts';
import type { Endpoint } from '../../http/endpoint.ts';

/** A chunk has whole values, so no link lies across two. */
async function* maskedChunks(chunks: AsyncIterable<string>): AsyncGenerator<string> {
  for await (const chunk of chunks) yield maskLinks(chunk);
}

function masked(answer: HttpAnswer): HttpAnswer {
  if (answer.kind === 'json') return { ...answer, text: maskLinks([answer.text].flat().join('')) };
  if (answer.kind === 'download') return { ...answer, chunks: maskedChunks(answer.chunks) };
  if (answer.kind !== 'problem') return answer;
  const problem: Problem = JSON.parse(maskLinks(JSON.stringify(answer.problem)));
  return { ...answer, problem };
}

export const withMaskedLinks = (route: Endpoint): Endpoint =>
  route.tokenNeeds === 'read'
    ? {
        ...route,
        run: (request) =>
          request.caller?.tokenRole === 'read'
            ? Promise.resolve(route.run(request)).then((answer) => masked(answer))
            : route.run(request),
      }
    : route;
