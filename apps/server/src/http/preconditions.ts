/**
 * Conditional requests: `If-Match` and `If-None-Match`.
 */
import { hash } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import { type Failure, type Precondition, versionConflict } from '@stormglass/core';
import { jsonText, type HttpAnswer } from './answer.ts';
import { asMsgpack, etagHeader, etagIn, inAnyFormat, tagsIn, WEAK } from './entity-tags.ts';
import { prefersMsgpack } from './header-list.ts';
import { problemOf } from './problem-document.ts';

interface Conditional {
  readonly headers: IncomingHttpHeaders;
}

const ifNoneMatchHeader = {
  name: 'If-None-Match',
  description: '`*`: refused with 412 if it exists.',
};

export const preconditionHeaders = [
  {
    name: 'If-Match',
    description: 'The `ETag` that you read: refused with 412 if it has changed since.',
  },
  ifNoneMatchHeader,
];

/** For the writes of a resource that has no tag. */
export const existenceHeaders = [
  { name: 'If-Match', description: '`*`: refused with 412 if it does not exist.' },
  ifNoneMatchHeader,
];

/** For the read of a resource that has a tag. */
export const revalidationHeader = {
  name: 'If-None-Match',
  description: 'The `ETag` that you have: answered with 304 if it is the current one.',
};
export const NOT_MODIFIED = { 304: { description: 'It has the tag in `If-None-Match`.' } };

export function preconditionOf({ headers }: Conditional): Precondition | undefined {
  const ifMatch = inAnyFormat(tagsIn(headers['if-match'], 'strong'));
  const ifNoneMatch = inAnyFormat(tagsIn(headers['if-none-match'], 'weak'));
  return (ifMatch ?? ifNoneMatch) === undefined ? undefined : { ifMatch, ifNoneMatch };
}

export const tagged = (
  status: number,
  resource: { readonly etag?: string | undefined },
): HttpAnswer => jsonText(status, JSON.stringify(resource), etagHeader(resource.etag));

/**
 * An answer that pages ask for again and again. A browser then gets 304 until it changes.
 * @param identity the text on which the tag depends, if a part of the answer does not count as a change
 */
export const revalidated = (text: string, identity = text): HttpAnswer =>
  jsonText(200, text, {
    ...etagHeader(hash('sha1', identity)),
    'cache-control': 'private, no-cache',
  });

/** Whether a GET has this tag in `If-None-Match`, and so needs no body. */
export const holdsTag = (headers: IncomingHttpHeaders, etag: string): boolean =>
  conditionalRead(headers, jsonText(200, '', etagHeader(etag))).kind === 'not-modified';

const WEAKENED =
  'The tag in If-Match is weak (W/), and a weak tag never matches. A proxy that compresses answers changes ' +
  'the header ETag in this way. Nothing was changed; send the field "etag" of the answer instead.';

/** @param current what a GET of the resource answers now; its text is spliced in, as it may be long */
export function conflictAnswer(
  request: Conditional,
  failure: Failure,
  current: HttpAnswer | undefined,
): HttpAnswer {
  const { text, headers } = current?.kind === 'json' ? current : { text: 'null', headers: {} };
  const { ifMatch = '*' } = preconditionOf(request) ?? {};
  const isWeakened = ifMatch !== '*' && ifMatch.includes(`${WEAK}${etagIn(headers)}`);
  const problem = problemOf(isWeakened ? { ...failure, detail: WEAKENED } : failure);
  const spliced = [`${JSON.stringify(problem).slice(0, -1)},"current":`, text, '}'].flat();
  return { kind: 'json', status: problem.status, text: spliced, headers, isProblem: true };
}

/** No header can name this tag, because tags are split at commas. */
const UNTAGGED = ',';

/**
 * The failure to report if a precondition does not hold for a resource without a tag, which only `*` matches.
 * @param subject begins the sentence: "The lesson ferry"
 */
export function existenceConflict(
  request: Conditional,
  exists: boolean,
  subject: string,
): Failure | undefined {
  const precondition = preconditionOf(request) ?? {};
  if (exists && Array.isArray(precondition.ifMatch)) {
    const detail = `${subject} has no tag, so If-Match takes only *. Nothing was changed.`;
    return { type: 'version-conflict', detail };
  }
  return versionConflict(precondition, exists ? UNTAGGED : undefined, subject);
}

/** Turns the answer to a GET or HEAD into 412 or 304, where the request's preconditions call for that. */
export function conditionalRead(headers: IncomingHttpHeaders, answer: HttpAnswer): HttpAnswer {
  if ((headers['if-match'] ?? headers['if-none-match']) === undefined) return answer;
  if (answer.kind === 'problem' || ('status' in answer && answer.status !== 200)) return answer;
  const json = answer.kind === 'json' ? answer : undefined;
  const etag = etagIn(json?.headers);
  const ifMatch = preconditionOf({ headers })?.ifMatch ?? '*';
  if (ifMatch !== '*' && (etag === undefined || !ifMatch.includes(etag))) {
    const what = etag === undefined ? 'has no tag' : 'now has a different tag';
    const detail = `The resource at this address ${what}. Send the request without If-Match.`;
    return conflictAnswer({ headers }, { type: 'version-conflict', detail }, json);
  }
  const held = tagsIn(headers['if-none-match'], 'weak') ?? [];
  const sent = prefersMsgpack(headers.accept) ? asMsgpack(json?.headers) : json?.headers;
  const isHeld =
    held === '*' || (json?.isAlwaysSent !== true && held.some((tag) => tag === etagIn(sent)));
  return isHeld ? { kind: 'not-modified', headers: sent } : answer;
}
