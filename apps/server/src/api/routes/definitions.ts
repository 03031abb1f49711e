/**
 * The routes that DAGs and functions have in common: reading, deleting and renaming.
 */
import type { BodyRoute, Route } from '@stormglass/contract';
import { type Definition, type Definitions, notFound, NOUNS } from '@stormglass/control';
import type { Failure, Precondition } from '@stormglass/core';
import { NO_CONTENT, refuseFailure, type HttpAnswer } from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint, type EndpointInput } from '../../http/endpoint.ts';
import { etagHeader } from '../../http/entity-tags.ts';
import {
  conflictAnswer,
  NOT_MODIFIED,
  preconditionHeaders,
  preconditionOf,
  revalidationHeader,
} from '../../http/preconditions.ts';
import type { ServerContext } from './server-context.ts';
import { actorOf } from '../../access/sign-ins.ts';

export interface Resource<T extends Definition> {
  readonly definitions: Definitions<T>;
  readonly routes: Readonly<Record<'get' | 'delete' | 'versions' | 'version', Route>> & {
    readonly rename: BodyRoute<string, unknown, { name: string }, unknown>;
  };
  readonly tag: string;
  readonly detailOf: (definition: T) => { readonly etag?: string | undefined };
}

function read<T extends Definition>(
  { definitions, detailOf }: Resource<T>,
  name: string,
): HttpAnswer {
  const newest = definitions.find(name);
  if (newest === undefined)
    return refuseFailure(definitions.damageOf(name) ?? notFound(definitions.kind, name));
  const detail = detailOf(newest);
  // A rename keeps the tag, so the tag does not tell which name a copy from a former address has.
  const isFormerName = newest.name !== name;
  const caching = { 'cache-control': isFormerName ? 'no-store' : 'private, no-cache' };
  return {
    kind: 'json',
    status: 200,
    text: JSON.stringify(detail),
    headers: { ...etagHeader(detail.etag), ...caching },
    isAlwaysSent: isFormerName,
  };
}

export const refuseWrite = <T extends Definition>(
  resource: Resource<T>,
  input: EndpointInput,
  name: string,
  failure: Failure,
): HttpAnswer =>
  failure.type === 'version-conflict'
    ? conflictAnswer(input, failure, read(resource, name))
    : refuseFailure(failure);

/** A PUT to a former name creates a new definition. With `If-Match` it updates the renamed one instead. */
export function targetOfPut<T extends Definition>(
  { definitions }: Resource<T>,
  input: EndpointInput,
): { readonly name: string; readonly precondition: Precondition | undefined } {
  const precondition = preconditionOf(input);
  const name = input.param('name');
  const meant = precondition?.ifMatch === undefined ? undefined : definitions.find(name);
  return { name: meant?.name ?? name, precondition };
}

export function definitionRoutes<T extends Definition>(
  context: ServerContext,
  resource: Resource<T>,
): readonly Endpoint[] {
  const { catalog } = context;
  const { definitions, routes, tag } = resource;
  const { kind } = definitions;
  return [
    endpoint({
      ...routes.get,
      tokenNeeds: 'read',
      tag,
      summary: `One ${NOUNS[kind]}`,
      headers: [revalidationHeader],
      answers: {
        200: { description: 'Its newest version, with `ETag`.' },
        ...NOT_MODIFIED,
      },
      problems: [`${kind}-not-found`],
      handle: ({ param }) => read(resource, param('name')),
    }),
    endpoint({
      ...routes.delete,
      tokenNeeds: 'deploy',
      tag,
      summary:
        kind === 'dag'
          ? 'Delete a DAG that no trigger uses'
          : 'Delete a function that no DAG or trigger uses',
      description: 'Its versions stay, and can be restored.',
      headers: preconditionHeaders,
      answers: { 204: { description: 'Deleted.' } },
      problems: [`${kind}-not-found`, 'version-conflict', `${kind}-in-use`],
      handle: async (input) => {
        const name = input.param('name');
        const removed = await catalog.remove(kind, name, preconditionOf(input));
        return removed.ok ? NO_CONTENT : refuseWrite(resource, input, name, removed.failure);
      },
    }),
    bodyEndpoint({
      ...routes.rename,
      tokenNeeds: 'deploy',
      tag,
      summary: `Rename a ${NOUNS[kind]}`,
      description:
        'It keeps its versions and runs. The old name refers to it until another definition ' +
        'takes that name.',
      headers: preconditionHeaders,
      answers: { 200: { description: 'Renamed.' } },
      problems: [`${kind}-not-found`, 'invalid-name', 'name-taken', 'version-conflict'],
      handle: async (input, { name }) => {
        const from = input.param('name');
        const renamed = await catalog.rename(
          kind,
          from,
          name,
          preconditionOf(input),
          actorOf(input.caller),
        );
        return renamed.ok
          ? read(resource, name)
          : refuseWrite(resource, input, from, renamed.failure);
      },
    }),
  ];
}
