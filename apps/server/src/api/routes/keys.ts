/**
 * `/api/v1/keys`. A key may contain any characters, slashes included, percent-encoded or not.
 */
import type { IncomingHttpHeaders } from 'node:http';
import {
  deleteKeyRoute,
  getKeyHistoryRoute,
  getKeyRoute,
  type KeySummary,
  listKeysRoute,
  putKeyRoute,
  sharesOf,
  toVersionVector,
  toVersionVectors,
} from '@stormglass/contract';
import {
  type Capsule,
  containing,
  dependenciesOf,
  etagOf,
  isDeleted,
  fail,
  isKey,
  type Key,
  KEY_LENGTH_MAX,
  KEY_PAGE_SIZE_MAX,
  type Result,
  siblingsOf,
  succeed,
  valueExpiryMs,
  versionOf,
} from '@stormglass/core';
import { failureOfRefusal, type KeyWrite } from '@stormglass/runtime';
import * as z from 'zod';
import type { Cluster } from '../../adapters/cluster/cluster.ts';
import {
  answerResult,
  type HttpAnswer,
  json,
  jsonText,
  refuse,
  refuseFailure,
} from '../../http/answer.ts';
import {
  bodyEndpoint,
  endpoint,
  type Endpoint,
  type EndpointInput,
  queryEndpoint,
} from '../../http/endpoint.ts';
import { etagHeader } from '../../http/entity-tags.ts';
import {
  idempotencyHeader,
  IDEMPOTENT_REPLAYED,
  requestIdentityOf,
} from '../../http/idempotency-key.ts';
import { cursorOf, keyOf, keyPageQuery } from '../../http/key-page-query.ts';
import { pageQuery } from '../../http/page-query.ts';
import {
  conflictAnswer,
  holdsTag,
  NOT_MODIFIED,
  revalidated,
  preconditionHeaders,
  preconditionOf,
  revalidationHeader,
} from '../../http/preconditions.ts';
import { problemFor } from '../../http/problem-document.ts';
import { valueInSlices } from '../../http/value-in-slices.ts';
import { historyOfKey } from './key-history.ts';
import { withKeyInQuery } from './key-in-query.ts';
import { prefixesRoute } from './key-prefixes.ts';
import { loadKeySummaries, summariesRoute } from './key-summaries.ts';
import type { ServerContext } from './server-context.ts';

const tag = 'Keys';
const SEARCH_MS_MAX = 500;

const ONCE =
  'With `Idempotency-Key` the same request, sent again within 24 hours, writes once and gets ' +
  'the same answer; a replayed answer has the header `idempotent-replayed: true`.';
const ONCE_PROBLEMS = [
  'invalid-idempotency-key',
  'idempotency-key-reused',
  'answer-not-kept',
] as const;

const listQuery = keyPageQuery.extend({
  prefix: z.string().max(KEY_LENGTH_MAX).default(''),
});

const readQuery = z.object({
  replica: z
    .literal('any')
    .optional()
    .describe('Does not wait for replicas, so the value may be 100 ms old.'),
});

const expiryField = (dueMs: number | undefined): string =>
  dueMs === undefined ? '' : `,"expiresAt":"${new Date(dueMs).toISOString()}"`;

function sharesField(capsule: Capsule): string {
  const shares = sharesOf(capsule);
  return shares === undefined ? '' : `,"shares":${JSON.stringify(shares)}`;
}

/** Values are spliced in as the text they are stored as. */
function detailText(key: Key, capsule: Capsule, value: string): readonly string[] {
  const siblings = siblingsOf(capsule).flatMap((write, index) => [
    `${index === 0 ? '' : ','}{"value":`,
    write.value ?? 'null',
    `,"writer":${JSON.stringify(write.writer)},"timestamp":${write.timestamp}`,
    `${expiryField(write.expiresAtMs)}}`,
  ]);
  return [
    `{"key":${JSON.stringify(key)},"value":`,
    value,
    ',"siblings":[',
    ...siblings,
    `],"version":${JSON.stringify(toVersionVector(versionOf(capsule)))},` +
      `"dependencies":${JSON.stringify(toVersionVectors(dependenciesOf(capsule)))},` +
      `"etag":"${etagOf(capsule)}","kind":"${capsule.kind}"${sharesField(capsule)}${expiryField(valueExpiryMs(capsule))}}`,
  ];
}

export const missingKey = (key: Key): HttpAnswer =>
  refuse(problemFor('key-not-found', `The key ${JSON.stringify(key)} has no value.`, { key }));

const getKey = (
  { gateway }: Cluster,
  key: Key,
  replica?: 'any',
): Promise<Result<Capsule | undefined>> =>
  gateway.get(key, replica).then(succeed, (error: unknown) => fail(failureOfRefusal(error)));

/** The tag follows the value. A browser's cache would show an outdated `version` and `dependencies`. */
const NOT_CACHED = { 'cache-control': 'no-store' };

/** @param headers of a GET, which may have the value already */
async function readKey(
  { cluster }: ServerContext,
  key: Key,
  replica?: 'any',
  headers: IncomingHttpHeaders = {},
): Promise<HttpAnswer> {
  const found = await getKey(cluster, key, replica);
  if (!found.ok) return refuseFailure(found.failure);
  const capsule = found.value;
  if (capsule === undefined || isDeleted(capsule)) return missingKey(key);
  const etag = etagOf(capsule);
  const head = { ...etagHeader(etag), ...NOT_CACHED };
  // This answer becomes a 304, so its text is not made.
  if (holdsTag(headers, etag)) return jsonText(200, '', head);
  const text = await valueInSlices(capsule);
  return text === undefined ? missingKey(key) : jsonText(200, detailText(key, capsule, text), head);
}

/** With an `Idempotency-Key` the write happens once, and retries get the same answer. */
async function writeKey(
  context: ServerContext,
  input: EndpointInput,
  { method, key, ...write }: KeyWrite & { readonly method: 'PUT' | 'DELETE' },
): Promise<HttpAnswer> {
  const identity = requestIdentityOf(input, `${method} /api/v1/keys/${key}`);
  if (!identity.ok) return refuseFailure(identity.failure);
  const done = await context.cluster.gateway.write(
    { key, ...write, precondition: preconditionOf(input) },
    identity.value,
  );
  if (!done.ok && done.failure.type === 'version-conflict') {
    return conflictAnswer(input, done.failure, await readKey(context, key));
  }
  return answerResult(done, ({ version, etag, isReplayed }) =>
    jsonText(200, JSON.stringify({ key, version, etag }), {
      ...etagHeader(etag),
      ...(isReplayed ? IDEMPOTENT_REPLAYED : {}),
    }),
  );
}

export function checkKey(key: Key): HttpAnswer | undefined {
  if (isKey(key)) return undefined;
  const message = `A key must have 1 to ${KEY_LENGTH_MAX} well-formed characters, but this key has ${key.length}.`;
  const errors = [{ field: '/key', message }];
  return refuse(problemFor('invalid-request', `${message} Use a shorter one.`, { errors }));
}

function listRoute({ cluster, nowMs }: ServerContext): Endpoint {
  return queryEndpoint({
    ...listKeysRoute,
    tokenNeeds: 'read',
    on: 'any',
    tag,
    summary: 'Keys with a prefix, in order, in pages',
    description:
      '`contains` keeps the keys whose name contains this string, ignoring case; such a page ' +
      'may end early.',
    query: listQuery,
    hasFilters: true,
    isCompressed: true,
    answers: { 200: { description: 'One page.' } },
    problems: ['unavailable'],
    handle: async (_input, { prefix, contains, cursor, limit }) => {
      const keys: KeySummary[] = [];
      const matchesSearch = containing(contains);
      const untilMs = contains === '' ? Infinity : nowMs() + SEARCH_MS_MAX;
      let after = cursor === undefined ? undefined : keyOf(cursor);
      do {
        const page = await cluster.gateway.names({
          prefix,
          after,
          limit: contains === '' ? limit - keys.length : KEY_PAGE_SIZE_MAX,
        });
        const matching = page.keys.filter(matchesSearch);
        const taken = matching.slice(0, limit - keys.length);
        keys.push(...(await loadKeySummaries(cluster, taken)));
        if (taken.length < matching.length) after = taken.at(-1);
        else after = page.complete ? undefined : page.keys.at(-1);
      } while (after !== undefined && keys.length < limit && nowMs() < untilMs);
      return json(200, { keys, cursor: after === undefined ? undefined : cursorOf(after) });
    },
  });
}

const HISTORY_SUFFIX = '/history';

/** Keys may contain slashes, so one route serves both `{key}` and `{key}/history`. */
function readRoutes(context: ServerContext): readonly Endpoint[] {
  const { cluster } = context;
  const value = queryEndpoint({
    ...getKeyRoute,
    tokenNeeds: 'read',
    on: 'any',
    needsController: (request) => request.path.endsWith(HISTORY_SUFFIX),
    tag,
    summary: 'The value of a key, its siblings and its version',
    headers: [revalidationHeader],
    query: readQuery,
    answers: { 200: { description: 'The key.' }, ...NOT_MODIFIED },
    problems: ['key-not-found', 'unavailable'],
    handle: ({ param, headers }, { replica }) =>
      checkKey(param('key')) ?? readKey(context, param('key'), replica, headers),
  });
  const versions = queryEndpoint({
    ...getKeyHistoryRoute,
    tokenNeeds: 'read',
    isRouted: false,
    tag,
    summary: 'The versions of a key, newest first, with their writers and reads',
    description:
      'If a key whose name ends in `/history` exists, this address reads that key unless ' +
      '`limit` is given.',
    headers: [revalidationHeader],
    query: pageQuery,
    answers: { 200: { description: 'One page.' }, ...NOT_MODIFIED },
    problems: ['key-not-found', 'unavailable'],
    handle: async ({ param }, page) => {
      const key = param('key').slice(0, -HISTORY_SUFFIX.length);
      const refused = checkKey(key);
      if (refused !== undefined) return refused;
      const found = await getKey(cluster, key);
      if (!found.ok) return refuseFailure(found.failure);
      const capsule = found.value;
      const history = await historyOfKey(context, key, capsule, page);
      const isUnknown =
        history.versions.length === 0 && (page.cursor ?? history.cursor) === undefined;
      if (isUnknown) return missingKey(key);
      const text = JSON.stringify(history);
      // A version that the history lacks has the time of the request.
      const [newest] = history.versions;
      return revalidated(text, newest?.unrecorded === true ? text.replace(newest.at, '') : text);
    },
  });
  const run: Endpoint['run'] = async (request) => {
    const [address = '', query] = request.url.split('?');
    if (!/^\/api\/v1(?:\/spaces\/[^/]+)?\/keys\/.+\/history$/u.test(address))
      return value.run(request);
    const parameters = new URLSearchParams(query);
    if (parameters.has('limit') || parameters.has('cursor')) return versions.run(request);
    const stored = await value.run(request);
    if (stored.kind !== 'problem') return stored;
    const found = await versions.run(request);
    return found.kind === 'problem' ? stored : found;
  };
  return [{ ...value, run }, versions, withKeyInQuery(value), withKeyInQuery(versions)];
}

function putRoute(context: ServerContext): Endpoint {
  return bodyEndpoint({
    ...putKeyRoute,
    tokenNeeds: 'deploy',
    on: 'any',
    tag,
    summary: 'Write a key',
    description:
      'When the request returns, the value is durable. With `ttlMs` this version is deleted ' +
      `after that many milliseconds, or else at \`expiresAt\`; a newer version is kept. ${ONCE}`,
    headers: [idempotencyHeader, ...preconditionHeaders],
    valuePath: ['value'],
    ignoredFields: ['siblings', 'dependencies'],
    answers: { 200: { description: 'The version after the write.' } },
    problems: [
      'lattice-mismatch',
      'value-too-large',
      'version-conflict',
      ...ONCE_PROBLEMS,
      'unavailable',
    ],
    handle: (input, body) => {
      const key = input.param('key');
      const refused = checkKey(key);
      if (refused !== undefined) return refused;
      const { value, ttlMs, expiresAt } = body;
      if (value === undefined) {
        const message = 'expected {"value": …}, got no value. Use DELETE to delete a key.';
        const errors = [{ field: '/value', message }];
        return refuse(problemFor('invalid-request', `value: ${message}`, { errors }));
      }
      const text = typeof value === 'string' ? value : JSON.stringify(value);
      const expiresAtMs =
        ttlMs === undefined && expiresAt !== undefined ? Date.parse(expiresAt) : undefined;
      return writeKey(context, input, { method: 'PUT', key, value: text, ttlMs, expiresAtMs });
    },
  });
}

export function keyRoutes(context: ServerContext): readonly Endpoint[] {
  const writes = [
    putRoute(context),
    endpoint({
      ...deleteKeyRoute,
      tokenNeeds: 'deploy',
      on: 'any',
      tag,
      summary: 'Delete a key',
      description: `Writes a tombstone, ordered like any other write. ${ONCE}`,
      headers: [idempotencyHeader, ...preconditionHeaders],
      answers: { 200: { description: 'The version after the delete.' } },
      problems: ['version-conflict', ...ONCE_PROBLEMS, 'unavailable'],
      handle: (input) => {
        const key = input.param('key');
        return checkKey(key) ?? writeKey(context, input, { method: 'DELETE', key, value: null });
      },
    }),
  ];
  return [
    listRoute(context),
    prefixesRoute(context),
    summariesRoute(context),
    ...readRoutes(context),
    ...writes,
    ...writes.map(withKeyInQuery),
  ];
}
