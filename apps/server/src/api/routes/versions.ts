/**
 * The versions of DAGs and functions, also of deleted ones.
 */
import { getFunctionArtifactRoute, listDeletedRoute, type VersionList } from '@stormglass/contract';
import {
  type Definition,
  type DefinitionKind,
  type Definitions,
  foldEqual,
  idOf,
  notFound,
  NOUNS,
  referenceTo,
  shown,
} from '@stormglass/control';
import { compareTexts, type FunctionDefinition } from '@stormglass/core';
import { turns } from '@stormglass/node';
import * as z from 'zod';
import { type HttpAnswer, json, refuse, refuseFailure } from '../../http/answer.ts';
import { type Endpoint, queryEndpoint } from '../../http/endpoint.ts';
import { pageQuery } from '../../http/page-query.ts';
import { problemFor } from '../../http/problem-document.ts';
import type { Resource } from './definitions.ts';
import type { ServerContext } from './server-context.ts';

export const deletedQuery = z.object({
  deleted: z
    .string()
    .optional()
    .describe('An `id` from `/api/v1/deleted`, for a definition whose name has since been reused.'),
});

export const isoTime = (ms: number | undefined): string | undefined =>
  ms === undefined ? undefined : new Date(ms).toISOString();

/** A name that nothing has stands for the deleted definition that had it last. */
export async function withNewest<T extends Definition>(
  definitions: Definitions<T>,
  name: string,
  deletedId: string | undefined,
  then: (newest: T, isDeleted: boolean) => Promise<HttpAnswer>,
): Promise<HttpAnswer> {
  if (deletedId === undefined) {
    const live = definitions.find(name);
    if (live !== undefined) return then(live, false);
    const damage = definitions.damageOf(name);
    if (damage !== undefined) return refuseFailure(damage);
  }
  const last = await definitions.findDeleted(name, deletedId);
  if (last !== undefined) return then(last, true);
  const { kind } = definitions;
  if (deletedId === undefined) return refuseFailure(notFound(kind, name));
  const detail = `No deleted ${NOUNS[kind]} has the id ${shown(deletedId)}. It may have been restored.`;
  return refuseFailure({ ...notFound(kind, name), detail });
}

function noSuchVersion(
  kind: DefinitionKind,
  { name, version }: Definition,
  asked: string,
): HttpAnswer {
  const detail = `${name} has no version ${shown(asked)}; its newest is ${version}.`;
  return refuse(problemFor('version-not-found', detail, { [kind]: name }));
}

export const artifactRoute = ({ definitions, tag }: Resource<FunctionDefinition>): Endpoint =>
  queryEndpoint({
    ...getFunctionArtifactRoute,
    tokenNeeds: 'read',
    tag,
    summary: 'The code that runs for a function with imports',
    description: 'A function that imports nothing runs as it is written, and has no artifact.',
    query: deletedQuery.extend({
      version: z.string().optional().describe('The newest by default.'),
    }),
    isCompressed: true,
    answers: { 200: { description: 'The code in the form that a Lab experiment includes.' } },
    problems: ['function-not-found', 'version-not-found', 'not-found'],
    handle: ({ param }, { deleted, version }) =>
      withNewest(definitions, param('name'), deleted, async (newest, isDeleted) => {
        const { name } = newest;
        if (isDeleted && (deleted ?? version) === undefined)
          return refuseFailure(notFound('function', name));
        const found = await definitions.version({
          ...referenceTo(newest),
          version: Number(version ?? newest.version),
        });
        if (found === undefined) return noSuchVersion('function', newest, version ?? '');
        if (found.artifact !== undefined) return json(200, found.artifact);
        const detail = `${name} imports nothing, so it runs as it is written and has no artifact.`;
        return refuse(problemFor('not-found', detail, { function: name }));
      }),
  });

export function versionRoutes<T extends Definition>(
  { history, runs }: ServerContext,
  { definitions, routes, tag, detailOf }: Resource<T>,
): readonly Endpoint[] {
  const { kind } = definitions;
  return [
    queryEndpoint({
      ...routes.versions,
      tokenNeeds: 'read',
      tag,
      summary: `The versions of a ${NOUNS[kind]}, newest first`,
      description:
        'Works even after a delete. Consecutive identical versions form one entry, from ' +
        '`firstVersion` to `version`.',
      query: pageQuery.extend(deletedQuery.shape),
      answers: { 200: { description: 'One page.' } },
      problems: [`${kind}-not-found`],
      handle: ({ param }, { cursor = Infinity, limit, deleted }) =>
        withNewest(definitions, param('name'), deleted, async (newest, isDeleted) => {
          await runs.whenReported();
          const counts = await history.reader()?.runCounts(kind, idOf(newest));
          const page: VersionList = { versions: [], deleted: isDeleted || undefined };
          for await (const equal of foldEqual(turns, definitions.versionsBelow(newest, cursor))) {
            const [version, ...earlier] = equal.versions;
            if (page.versions.length === limit)
              return json(200, { ...page, cursor: String(version + 1) });
            page.versions.push({
              version,
              firstVersion: earlier.at(-1),
              savedAt: isoTime(equal.savedAtMs),
              actor: equal.actor,
              runs: equal.versions.reduce(
                (sum, equalVersion) => sum + (counts?.get(equalVersion) ?? 0),
                0,
              ),
            });
          }
          return json(200, page);
        }),
    }),
    queryEndpoint({
      ...routes.version,
      tokenNeeds: 'read',
      tag,
      summary: `A ${NOUNS[kind]} as it was; PUT it to restore it`,
      description:
        'A deleted definition is restored with its versions and runs if the `PUT` has this `etag`.',
      query: deletedQuery,
      answers: { 200: { description: 'That version.' } },
      problems: [`${kind}-not-found`, 'version-not-found'],
      handle: ({ param }, { deleted }) =>
        withNewest(definitions, param('name'), deleted, async (newest) => {
          const { name } = newest;
          const old = await definitions.version({
            ...referenceTo(newest),
            version: Number(param('version')),
          });
          return old === undefined
            ? noSuchVersion(kind, newest, param('version'))
            : json(200, detailOf({ ...old, name }));
        }),
    }),
  ];
}

export const deletedRoute = ({ catalog }: ServerContext): Endpoint =>
  queryEndpoint({
    ...listDeletedRoute,
    tokenNeeds: 'read',
    tag: 'DAGs',
    summary: 'The deleted DAGs and functions that can be restored, by name',
    query: pageQuery,
    answers: { 200: { description: 'One page.' } },
    problems: [],
    handle: async (_input, { cursor = 0, limit }) => {
      const byKind = await Promise.all(
        [catalog.dags, catalog.functions].map(async (definitions) =>
          (await definitions.deleted()).map((last) => ({ kind: definitions.kind, ...last })),
        ),
      );
      const all = byKind.flat().toSorted((a, b) => compareTexts(a.name, b.name));
      const end = cursor + limit;
      return json(200, {
        deleted: all
          .slice(cursor, end)
          .map(({ savedAtMs, ...last }) => ({ ...last, savedAt: isoTime(savedAtMs) })),
        cursor: end < all.length ? String(end) : undefined,
      });
    },
  });
