/**
 * The publishes of a DAG: each change of its drawing, its functions or its triggers.
 */
import {
  getPublishRoute,
  listPublishesRoute,
  type PublishList,
  restorePublishRoute,
} from '@stormglass/contract';
import {
  differencesOf,
  findPublish,
  idOf,
  loadFunctionsOf,
  noSuchPublish,
  type Publish,
  publishesOf,
} from '@stormglass/control';
import type { Dag } from '@stormglass/core';
import * as z from 'zod';
import { actorOf } from '../../access/sign-ins.ts';
import { answerResult, json, refuse, refuseFailure } from '../../http/answer.ts';
import { bodyEndpoint, type Endpoint, queryEndpoint } from '../../http/endpoint.ts';
import { pageQuery } from '../../http/page-query.ts';
import { parseQuery } from '../../http/parse-query.ts';
import type { Resource } from './definitions.ts';
import { functionDetailOf } from './functions.ts';
import type { ServerContext } from './server-context.ts';
import { deletedQuery, isoTime, withNewest } from './versions.ts';

const restoreQuery = z.object({ dryRun: z.enum(['true', 'false']).optional() });

/** A page ends only between two versions of the DAG, so its cursor is a version. */
async function pageOf(
  context: ServerContext,
  newest: Dag,
  below: number,
  limit: number,
): Promise<PublishList> {
  await context.runs.whenReported();
  const counts = await context.history.reader()?.runCounts('dag', idOf(newest));
  const listed: Publish[] = [];
  let following: Publish | undefined;
  for await (const publish of publishesOf(context, newest)) {
    if (listed.length >= limit && publish.drawing !== listed.at(-1)?.drawing) {
      following = publish;
      break;
    }
    if (publish.drawing.versions[0] < below) listed.push(publish);
  }
  const versions = listed.map((publish, at) => {
    const [version, ...earlier] = publish.drawing.versions;
    return {
      id: publish.id,
      version,
      firstVersion: earlier.at(-1),
      savedAt: isoTime(publish.savedAtMs),
      actor: publish.actor,
      runs: publish.drawing.versions.reduce((sum, equal) => sum + (counts?.get(equal) ?? 0), 0),
      ...differencesOf(context, listed[at + 1] ?? following, publish),
    };
  });
  return { versions, cursor: following && String(following.drawing.versions[0] + 1) };
}

export const publishRoutes = (
  context: ServerContext,
  { definitions, tag, detailOf }: Resource<Dag>,
): readonly Endpoint[] => [
  queryEndpoint({
    ...listPublishesRoute,
    tokenNeeds: 'read',
    tag,
    summary: 'The changes of a DAG, its functions and its triggers, newest first',
    description:
      'What was saved together is one entry. A page may exceed `limit`, since it never divides a version of the DAG.',
    query: pageQuery.extend(deletedQuery.shape),
    answers: { 200: { description: 'One page.' } },
    problems: ['dag-not-found'],
    handle: ({ param }, { cursor = Infinity, limit, deleted }) =>
      withNewest(definitions, param('name'), deleted, async (newest, isDeleted) =>
        json(200, {
          ...(await pageOf(context, newest, cursor, limit)),
          deleted: isDeleted || undefined,
        }),
      ),
  }),
  queryEndpoint({
    ...getPublishRoute,
    tokenNeeds: 'read',
    tag,
    summary: 'A DAG with its functions and triggers, as a publish has left them',
    query: deletedQuery,
    answers: { 200: { description: 'That state.' } },
    problems: ['dag-not-found', 'version-not-found'],
    handle: ({ param }, { deleted }) =>
      withNewest(definitions, param('name'), deleted, async (newest) => {
        const publish = await findPublish(context, newest, param('id'));
        if (publish === undefined) return refuseFailure(noSuchPublish(newest.name, param('id')));
        return json(200, {
          dag: detailOf({ ...publish.drawing.oldest, name: newest.name }),
          functions: (await loadFunctionsOf(context, publish)).map(functionDetailOf),
          triggers: Array.from(publish.triggers, ([name, trigger]) => ({
            name,
            ...context.triggers.bodyOf(trigger),
          })),
        });
      }),
  }),
  bodyEndpoint({
    ...restorePublishRoute,
    tokenNeeds: 'deploy',
    tag,
    summary: 'Bring back a DAG with its functions and triggers, all or nothing',
    description:
      'Whatever differs is saved again, and triggers that the DAG did not have then are deleted. ' +
      'Sub-DAGs, keys and whether a trigger is paused stay. `dryRun` returns the result without changing anything.',
    query: restoreQuery,
    answers: { 200: { description: 'What happened to each name.' } },
    problems: [
      'dag-not-found',
      'version-not-found',
      'unknown-function',
      'unknown-dag',
      'unknown-parameter',
      'route-taken',
      'version-conflict',
      'unavailable',
    ],
    handle: async ({ caller, param, rawQuery }, { newest }) => {
      const parsed = parseQuery(restoreQuery, rawQuery);
      if (!parsed.ok) return refuse(parsed.problem);
      const options = { isDryRun: parsed.query.dryRun === 'true', actor: actorOf(caller) };
      const restored = await context.bundles.restore(param('name'), param('id'), newest, options);
      return answerResult(restored, (answer) => json(200, answer));
    },
  }),
];
