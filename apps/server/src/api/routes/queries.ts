/**
 * `/api/v1/indexes`, `/api/v1/query` and `/api/v1/count`. Storage has the indexes, so every machine answers.
 */
import {
  countKeysRoute,
  deleteIndexRoute,
  getIndexRoute,
  listIndexesRoute,
  type PersonDetail,
  putIndexRoute,
  queryKeysRoute,
} from '@stormglass/contract';
import {
  refusalOfDeclarations,
  invalidName,
  maskLinks,
  warningsOfIndex,
} from '@stormglass/control';
import { turns } from '@stormglass/node';
import {
  type DeclarationWarning,
  indexNotFound,
  NAME_PATTERN,
  pageTexts,
  parseQuery,
  type QueryAnswer,
  type QueryMethod,
  type Result,
} from '@stormglass/core';
import { migrateBody } from '@stormglass/migrations';
import type { IndexState } from '@stormglass/runtime';
import { checkTokenRole } from '../../access/role-needed.ts';
import {
  answerResult,
  type HttpAnswer,
  json,
  jsonText,
  NO_CONTENT,
  refuse,
  refuseFailure,
} from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint } from '../../http/endpoint.ts';
import { valueInSlices } from '../../http/value-in-slices.ts';
import type { ServerContext } from './server-context.ts';

const tag = 'Queries';
const QUERY_PROBLEMS = ['index-not-found', 'index-building', 'unavailable'] as const;

export const loadIndexes = async ({
  cluster,
}: Pick<ServerContext, 'cluster'>): Promise<readonly IndexState[]> =>
  cluster.gateway.indexes.list();

async function describe(
  context: ServerContext,
  name: string,
  status = 200,
  warnings: readonly DeclarationWarning[] = [],
): Promise<HttpAnswer> {
  const index = (await loadIndexes(context)).find((candidate) => candidate.name === name);
  return index === undefined
    ? refuseFailure(indexNotFound(name))
    : json(status, { ...index, ...(warnings.length > 0 && { warnings }) });
}

async function ask(
  { cluster }: ServerContext,
  method: QueryMethod,
  body: unknown,
): Promise<Result<QueryAnswer>> {
  const query = parseQuery(method, body);
  return query.ok ? cluster.gateway.query(method, query.value, valueInSlices) : query;
}

/**
 * The refusal of `read`, if a query or its answer has a resume link where no mask helps. A bound or a cursor
 * could be compared with the stored link until it is guessed, and a cursor holds its row's fields.
 */
function checkLink(caller: PersonDetail, cursor: unknown, where?: unknown): HttpAnswer | undefined {
  if (caller.tokenRole !== 'read') return undefined;
  const position = typeof cursor === 'string' ? Buffer.from(cursor, 'base64url').toString() : '';
  const text = JSON.stringify([position, where]);
  if (maskLinks(text) === text) return undefined;
  const refusal = checkTokenRole(
    caller,
    'operate',
    'A query that compares or pages by resume links',
  );
  return refusal && refuse(refusal);
}

const indexRoutes = (context: ServerContext): readonly Endpoint[] => [
  endpoint({
    ...listIndexesRoute,
    tokenNeeds: 'read',
    on: 'any',
    tag,
    summary: 'List the indexes',
    answers: { 200: { description: 'By name.' } },
    problems: ['unavailable'],
    handle: async () => json(200, { indexes: await loadIndexes(context) }),
  }),
  endpoint({
    ...getIndexRoute,
    tokenNeeds: 'read',
    on: 'any',
    tag,
    summary: 'An index, and whether it is ready',
    answers: { 200: { description: 'The index.' } },
    problems: ['index-not-found', 'unavailable'],
    handle: ({ param }) => describe(context, param('name')),
  }),
  bodyEndpoint({
    ...putIndexRoute,
    tokenNeeds: 'deploy',
    on: 'any',
    tag,
    summary: 'Declare an index',
    description: 'The index is built in the background, and cannot be changed.',
    migrate: migrateBody,
    answers: {
      200: { description: 'The index already existed.' },
      201: { description: 'The new index.' },
    },
    problems: ['invalid-name', 'name-taken', 'ineffective-declaration', 'unavailable'],
    handle: async ({ param }, { prefix, fields }) => {
      const { cluster } = context;
      const name = param('name');
      if (!NAME_PATTERN.test(name)) return refuseFailure(invalidName(name));
      const index = { name, prefix, fields };
      const refusal = await refusalOfDeclarations(turns, context, { indexes: [index] });
      if (refusal !== undefined) return refuseFailure(refusal);
      const stored = (await cluster.gateway.indexes.list()).find((one) => one.name === name);
      const created = await cluster.gateway.indexes.create([index]);
      if (!created.ok) return refuseFailure(created.failure);
      return describe(
        context,
        name,
        created.value.length > 0 ? 201 : 200,
        await warningsOfIndex(cluster, index, stored),
      );
    },
  }),
  endpoint({
    ...deleteIndexRoute,
    tokenNeeds: 'deploy',
    on: 'any',
    tag,
    summary: 'Delete an index',
    answers: { 204: { description: 'Queries can no longer use the index. The keys are kept.' } },
    problems: ['index-not-found', 'unavailable'],
    handle: async ({ param }) => {
      const { cluster } = context;
      return answerResult(await cluster.gateway.indexes.delete(param('name')), () => NO_CONTENT);
    },
  }),
];

export const queryRoutes = (context: ServerContext): readonly Endpoint[] => [
  ...indexRoutes(context),
  bodyEndpoint({
    ...queryKeysRoute,
    tokenNeeds: 'read',
    on: 'any',
    isReadOnly: true,
    tag,
    summary: 'Keys and their values in the order of an index, or of their names, in pages',
    description: 'A page is full, unless it is the last or has reached 8 MB.',
    answers: { 200: { description: 'One page.' } },
    problems: QUERY_PROBLEMS,
    handle: async ({ caller }, body) =>
      checkLink(caller, body.cursor, body.where) ??
      answerResult(
        await ask(context, 'query', body),
        (page) => checkLink(caller, page.cursor) ?? jsonText(200, pageTexts(page)),
      ),
  }),
  bodyEndpoint({
    ...countKeysRoute,
    tokenNeeds: 'read',
    on: 'any',
    isReadOnly: true,
    tag,
    summary: 'The number of rows of a query',
    description: 'The query scans every entry that it counts, and stops at `limit`.',
    answers: { 200: { description: 'The count.' } },
    problems: QUERY_PROBLEMS,
    handle: async ({ caller }, body) =>
      checkLink(caller, undefined, body.where) ??
      answerResult(await ask(context, 'count', body), ({ count }) => json(200, { count })),
  }),
];
