/**
 * Conditional requests: `ETag`, `If-Match` and `If-None-Match`.
 */
import type { EntityTags, Failure, Precondition } from '@stormglass/core';
import { jsonText, type HttpAnswer } from './answer.ts';
import type { EndpointInput } from './endpoint.ts';
import { problemOf } from './problem-document.ts';

export const preconditionHeaders = [
  {
    name: 'If-Match',
    description: 'The `ETag` that you read: refused with 412 if it has changed since.',
  },
  { name: 'If-None-Match', description: '`*`: refused with 412 if it exists.' },
];

/** Accepts tags without quotes, as copied from the `etag` field. A malformed tag matches nothing. */
function tagsOf(header: string | undefined, comparison: 'strong' | 'weak'): EntityTags | undefined {
  if (header === undefined || header === '*') return header;
  return header.split(',').map((member) => {
    const tag = comparison === 'weak' ? member.trim().replace(/^W\//u, '') : member.trim();
    return tag.replace(/^"(?<opaque>.*)"$/u, '$<opaque>');
  });
}

export function preconditionOf({ header }: EndpointInput): Precondition | undefined {
  const ifMatch = tagsOf(header('if-match'), 'strong');
  const ifNoneMatch = tagsOf(header('if-none-match'), 'weak');
  return (ifMatch ?? ifNoneMatch) === undefined ? undefined : { ifMatch, ifNoneMatch };
}

export const etagHeader = (etag: string | undefined): Readonly<Record<string, string>> =>
  etag === undefined ? {} : { etag: `"${etag}"` };

export const tagged = (
  status: number,
  resource: { readonly etag?: string | undefined },
): HttpAnswer => jsonText(status, JSON.stringify(resource), etagHeader(resource.etag));

/** @param current what a GET of the resource answers now; its text is spliced in, as it may be long */
export function conflictAnswer(failure: Failure, current: HttpAnswer): HttpAnswer {
  const problem = problemOf(failure);
  const { text, headers } = current.kind === 'json' ? current : { text: 'null', headers: {} };
  const spliced = [`${JSON.stringify(problem).slice(0, -1)},"current":`, text, '}'].flat();
  return { kind: 'json', status: problem.status, text: spliced, headers, isProblem: true };
}
