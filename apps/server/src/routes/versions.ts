/**
 * The routes that DAGs and functions have in common: their versions, and renaming.
 */
import { renameBody, versionList, type VersionList } from '@stormglass/core';
import type * as z from 'zod';
import { notFound, NOUNS } from '../catalog/catalog.ts';
import { idOf, referenceTo, type Definition, type Definitions } from '../catalog/definitions.ts';
import { json, refuse, refuseFailure, type Answer } from '../http/answer.ts';
import { bodyEndpoint, endpoint, queryEndpoint, type Endpoint } from '../http/endpoint.ts';
import { pageQuery } from '../http/page-query.ts';
import { problemFor, shown } from '../http/problem-document.ts';
import type { ServerContext } from '../server-context.ts';

interface Resource<T extends Definition> {
  readonly definitions: Definitions<T>;
  readonly path: string;
  readonly tag: string;
  readonly schema: z.ZodType;
  readonly detailOf: (definition: T) => object;
}

export function versionRoutes<T extends Definition>(
  { catalog, history }: ServerContext,
  { definitions, path, tag, schema, detailOf }: Resource<T>,
): readonly Endpoint[] {
  const { kind } = definitions;
  const withNewest = (
    name: string,
    then: (newest: T) => Answer | Promise<Answer>,
  ): Answer | Promise<Answer> => {
    const newest = definitions.find(name);
    return newest === undefined ? refuseFailure(notFound(kind, name)) : then(newest);
  };
  return [
    bodyEndpoint({
      method: 'PATCH',
      path,
      tag,
      summary: `Rename a ${NOUNS[kind]}`,
      description:
        'Its versions and runs go along. The old name leads to it until another one takes that.',
      body: renameBody,
      answers: { 200: { description: 'Renamed.', schema } },
      problems: [`${kind}-not-found`, 'invalid-name', 'name-taken'],
      handle: async ({ param }, { name }) => {
        const renamed = await catalog.rename(kind, param('name'), name);
        return renamed.ok
          ? withNewest(name, (newest) => json(200, detailOf(newest)))
          : refuseFailure(renamed.failure);
      },
    }),
    queryEndpoint({
      method: 'GET',
      path: `${path}/versions`,
      tag,
      summary: `The versions of a ${NOUNS[kind]}, newest first`,
      query: pageQuery,
      answers: { 200: { description: 'One page.', schema: versionList } },
      problems: [`${kind}-not-found`],
      handle: ({ param }, { cursor = Infinity, limit }) =>
        withNewest(param('name'), async (newest) => {
          const counts = await history.reader()?.runCounts(kind, idOf(newest));
          const versions: VersionList['versions'] = [];
          for await (const { version, savedAtMs } of definitions.versionsBelow(newest, cursor)) {
            if (versions.length === limit)
              return json(200, { versions, cursor: String(version + 1) });
            const savedAt = savedAtMs === undefined ? undefined : new Date(savedAtMs).toISOString();
            versions.push({ version, savedAt, runs: counts?.get(version) ?? 0 });
          }
          return json(200, { versions });
        }),
    }),
    endpoint({
      method: 'GET',
      path: `${path}/versions/{version}`,
      tag,
      summary: `A ${NOUNS[kind]} as it was; PUT it to restore it`,
      answers: { 200: { description: 'That version.', schema } },
      problems: [`${kind}-not-found`, 'version-not-found'],
      handle: ({ param }) =>
        withNewest(param('name'), async (newest) => {
          const { name } = newest;
          const old = await definitions.version({
            ...referenceTo(newest),
            version: Number(param('version')),
          });
          if (old !== undefined) return json(200, detailOf({ ...old, name }));
          const detail = `${name} has no version ${shown(param('version'))}; its newest is ${newest.version}.`;
          return refuse(problemFor('version-not-found', detail, { [kind]: name }));
        }),
    }),
  ];
}
