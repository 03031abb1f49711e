/**
 * Refuses the parts of a request that its operation would ignore, where that would mislead: `?dryRun=true`
 * on a delete, a misspelt filter, a precondition that nothing evaluates.
 */
import type { Problem } from '@stormglass/contract';
import { shown } from '@stormglass/control';
import type { FastifyRequest } from 'fastify';
import type { EndpointDescription } from './endpoint-description.ts';
import { FIELDS_NAMED_MAX, pointer, problemFor } from './problem-document.ts';

const PRECONDITIONS = ['If-Match', 'If-None-Match'];

const namesIn = (value: unknown): readonly string[] =>
  typeof value === 'object' && value !== null ? Object.keys(value) : [];

/** True for writes, and for lists that have filters. */
export const refusesUnknownParameters = (endpoint: EndpointDescription): boolean =>
  endpoint.method === 'GET' ? endpoint.hasFilters === true : endpoint.isReadOnly !== true;

function parameterProblem(
  { method, path, query }: EndpointDescription,
  unknown: readonly string[],
): Problem {
  const parameters = Object.keys(query?.shape ?? {});
  const named = unknown.slice(0, FIELDS_NAMED_MAX);
  const detail = [
    `There is no query parameter ${named.map(shown).join(' or ')} here;`,
    `this operation takes ${parameters.length === 0 ? 'none' : parameters.join(', ')}.`,
    ...(method === 'GET' ? [] : ['Nothing was changed.']),
    ...(path.includes('{key') ? ['Write a ? that is part of the key as %3F.'] : []),
  ];
  const message = 'there is no such query parameter';
  const errors = named.map((name) => ({ field: pointer([name]), message }));
  return problemFor('invalid-request', detail.join(' '), { errors, parameters });
}

function bodyProblem(fields: readonly string[]): Problem {
  const named = fields.slice(0, FIELDS_NAMED_MAX);
  const detail = `This operation takes no body, so it has no field ${shown(named[0])}. Nothing was changed.`;
  const errors = named.map((name) => ({
    field: pointer([name]),
    message: 'there is no such field',
  }));
  return problemFor('invalid-request', detail, { errors });
}

/** Derives the check of an operation's requests from its description. */
export function unknownInputCheck(
  endpoint: EndpointDescription,
): (request: FastifyRequest) => Problem | undefined {
  const { method, query, body, headers = [] } = endpoint;
  const checksQuery = refusesUnknownParameters(endpoint);
  // Names that begin with `_` are left to clients, which use them to get past caches.
  const isUnknown = (name: string): boolean =>
    !name.startsWith('_') && !Object.hasOwn(query?.shape ?? {}, name);
  const unevaluated =
    method === 'GET'
      ? []
      : PRECONDITIONS.filter((name) => !headers.some((header) => header.name === name));
  return (request) => {
    const unknown = checksQuery ? namesIn(request.query).filter(isUnknown) : [];
    if (unknown.length > 0) return parameterProblem(endpoint, unknown);
    const fields = body === undefined && endpoint.takesBytes !== true ? namesIn(request.body) : [];
    if (fields.length > 0) return bodyProblem(fields);
    const header = unevaluated.find((name) => request.headers[name.toLowerCase()] !== undefined);
    if (header === undefined) return undefined;
    const detail = `This operation cannot be made conditional. Nothing was changed; send it without ${header}.`;
    return problemFor('invalid-request', detail);
  };
}
