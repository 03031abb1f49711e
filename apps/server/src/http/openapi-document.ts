/**
 * The OpenAPI 3.1 document, made from the endpoints that the server routes by.
 */
import { problem, problemTypes } from '@stormglass/contract';
import type { ProblemType } from '@stormglass/core';
import * as z from 'zod';
import type { EndpointDescription } from './endpoint-description.ts';
import { refusesUnknownParameters } from './unknown-input.ts';

type JsonObject = Readonly<Record<string, unknown>>;

const TEXT_TYPES = new Map([
  ['/api/v1/lectures/{id}', 'text/markdown'],
  ['/api/v1/lessons/{id}', 'text/markdown'],
  ['/api/v1/lessons/{id}/solutions', 'text/plain'],
  ['/metrics', 'text/plain'],
]);

/** Removes `$schema`: an embedded schema uses the document's dialect. */
function schemaOf(schema: z.ZodType, io: 'input' | 'output'): JsonObject {
  const { $schema: _dialect, ...rest } = z.toJSONSchema(schema, { io, unrepresentable: 'any' });
  return rest;
}

function queryParameters(query: z.ZodType | undefined): readonly JsonObject[] {
  if (query === undefined) return [];
  const properties = schemaOf(query, 'input')['properties'];
  return Object.entries(properties ?? {}).map(([name, schema]) => ({
    name,
    in: 'query',
    required: false,
    schema,
  }));
}

function pathParameters(path: string): readonly JsonObject[] {
  return [...path.matchAll(/\{(?<name>\w+)\}/gu)].map((match) => ({
    name: match.groups?.['name'],
    in: 'path',
    required: true,
    schema: { type: 'string' },
  }));
}

const headerParameters = ({ headers = [] }: EndpointDescription): readonly JsonObject[] =>
  headers.map((header) => ({
    ...header,
    in: 'header',
    required: false,
    schema: { type: 'string' },
  }));

const both = (schema: JsonObject): JsonObject => ({
  'application/json': { schema },
  'application/msgpack': { schema },
});

function answersOf({ answer, answers, method, path }: EndpointDescription): JsonObject {
  const textType = method === 'GET' ? TEXT_TYPES.get(path) : undefined;
  return Object.fromEntries(
    Object.entries(answers).map(([status, { description, schema: own }]) => {
      const schema = own ?? (status.startsWith('2') ? answer : undefined);
      const typed = textType && { [textType]: { schema: { type: 'string' } } };
      const content =
        schema === undefined ? typed : { ...both(schemaOf(schema, 'output')), ...typed };
      return [status, content === undefined ? { description } : { description, content }];
    }),
  );
}

const PROBLEM_CONTENT = {
  'application/problem+json': { schema: { $ref: '#/components/schemas/Problem' } },
};

/** Problems share a body; an answer lists the slugs of its status. */
function problemAnswers(slugs: readonly ProblemType[]): JsonObject {
  const byStatus = Map.groupBy(slugs, (slug) => problemTypes[slug].status);
  return Object.fromEntries(
    [...byStatus].map(([status, types]) => [
      status,
      {
        description: types.map((type) => `\`${type}\`: ${problemTypes[type].title}.`).join(' '),
        content: PROBLEM_CONTENT,
      },
    ]),
  );
}

/** The problems that any operation can return, documented as its default response. */
const EVERYWHERE =
  'malformed-json, invalid-request, unsupported-media-type, body-too-large, ' +
  'storage-full, damaged-record, internal';

const SOURCE_CONTENT = {
  'text/javascript': { schema: { type: 'string' } },
  'text/typescript': { schema: { type: 'string' } },
  'text/x-python': { schema: { type: 'string' } },
};

const BYTES_BODY = {
  required: true,
  content: { 'application/octet-stream': { schema: { type: 'string', format: 'binary' } } },
};

const requestBodyOf = (
  body: z.ZodType,
  { takesSource, takesMarkdown }: EndpointDescription,
): JsonObject => ({
  // No body is the same as an empty object.
  required: !body.safeParse({}).success,
  content: {
    ...both(schemaOf(body, 'input')),
    ...(takesSource === true ? SOURCE_CONTENT : {}),
    ...(takesMarkdown === true && { 'text/markdown': { schema: { type: 'string' } } }),
  },
});

/** The method name in generated clients, such as `putDagsByName`. */
const operationIdOf = ({ method, path }: EndpointDescription): string =>
  method.toLowerCase() +
  path
    .replace('/api/v1', '')
    .replaceAll('{', 'by-')
    .replaceAll(/\W+(?<first>\w?)/gu, (_text, first: string) => first.toUpperCase());

const TOKEN_SCHEME = {
  type: 'http',
  scheme: 'bearer',
  description:
    'Needed where the server has `STORMGLASS_TOKEN`. Browsers get a cookie for it by signing in.',
};

function operationOf(endpoint: EndpointDescription): JsonObject {
  const { tag, summary, description, body } = endpoint;
  const needs = endpoint.spacesNeed ?? endpoint.needs ?? 'owner';
  const problems = new Set(endpoint.problems);
  if (needs !== 'nothing' && needs !== 'follow') problems.add('role-needed');
  const parameters = [
    ...pathParameters(endpoint.path),
    ...queryParameters(endpoint.query),
    ...headerParameters(endpoint),
  ];
  return {
    operationId: operationIdOf(endpoint),
    tags: [tag],
    summary,
    'x-needs': needs,
    'x-token-needs': needs === 'nothing' ? needs : (endpoint.tokenNeeds ?? 'owner'),
    'x-unknown-parameters': refusesUnknownParameters(endpoint) ? 'refused' : 'ignored',
    ...(description === undefined ? {} : { description }),
    ...(parameters.length === 0 ? {} : { parameters }),
    ...(body === undefined ? {} : { requestBody: requestBodyOf(body, endpoint) }),
    ...(endpoint.takesBytes === true && { requestBody: BYTES_BODY }),
    ...(endpoint.frames === undefined
      ? {}
      : {
          'x-websocket': {
            up: schemaOf(endpoint.frames.up, 'input'),
            down: schemaOf(endpoint.frames.down, 'output'),
          },
        }),
    responses: {
      ...answersOf(endpoint),
      ...problemAnswers([...problems]),
      default: { description: `A problem: ${EVERYWHERE}.`, content: PROBLEM_CONTENT },
    },
  };
}

export interface OpenApiDocument {
  readonly openapi: '3.1.0';
  readonly info: JsonObject;
  readonly paths: Readonly<Record<string, Readonly<Record<string, JsonObject>>>>;
  readonly security: readonly JsonObject[];
  readonly components: JsonObject;
}

const documentedPath = (path: string): string => path.replaceAll('...}', '}');

/** @param version the release that has these endpoints */
export function openApiDocument(
  endpoints: readonly EndpointDescription[],
  version: string,
): OpenApiDocument {
  const paths = new Map<string, Record<string, JsonObject>>();
  for (const endpoint of endpoints) {
    const path = documentedPath(endpoint.path);
    const operations = paths.get(path) ?? {};
    operations[endpoint.method.toLowerCase()] = operationOf({ ...endpoint, path });
    paths.set(path, operations);
  }
  return {
    openapi: '3.1.0',
    info: {
      title: 'Stormglass',
      version,
      description:
        'Functions, DAGs of functions, invocations, keys, and the cluster they run on. ' +
        'Bodies are JSON or MessagePack; in JSON a binary value is `{"$bytes": base64}`. Any ' +
        `request may also be answered with ${EVERYWHERE}. \`x-needs\` is the lowest role that ` +
        'may call an operation, and `x-token-needs` the lowest role for a named token. ' +
        '`x-unknown-parameters` says what happens to a query parameter that the operation ' +
        'does not list: writes, and lists with filters, refuse it with 400, unless its name ' +
        'begins with `_`. A write also refuses `If-Match` and `If-None-Match` unless it ' +
        'lists them; every `GET` evaluates them. The live stream is a WebSocket at ' +
        '`/api/v1/events`.',
    },
    paths: Object.fromEntries(paths),
    // The empty requirement is for servers without a token.
    security: [{ token: [] }, {}],
    components: {
      securitySchemes: { token: TOKEN_SCHEME },
      schemas: { Problem: schemaOf(problem, 'output') },
    },
  };
}
