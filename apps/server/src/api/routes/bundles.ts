/**
 * Bundles: a DAG or the whole space as one document, and bringing one in.
 */
import {
  expiryFactsOf,
  getBundleRoute,
  getDagBundleRoute,
  importBundleRoute,
  listProjectsRoute,
  type Problem,
  rollBackRoute,
} from '@stormglass/contract';
import {
  bundledDag,
  bundledFunction,
  bundledTrigger,
  byName,
  isRecord,
  secretsNamedBy,
} from '@stormglass/control';
import { migrateBundle } from '@stormglass/migrations';
import * as z from 'zod';
import {
  answerResult,
  type HttpAnswer,
  json,
  jsonText,
  refuse,
  refuseFailure,
} from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint, queryEndpoint } from '../../http/endpoint.ts';
import { jsonChunks, streamedList } from '../../http/json-chunks.ts';
import { parseQuery } from '../../http/parse-query.ts';
import { EACH_ITEM } from '../../http/read-body.ts';
import { valueInSlices } from '../../http/value-in-slices.ts';
import { originalOfDag } from '../../spaces/originals.ts';
import { scanKeys } from '../../spaces/scan-keys.ts';
import { loadIndexes } from './queries.ts';
import type { ServerContext } from './server-context.ts';
import { mayInstallPackages } from '../../access/role-needed.ts';
import { actorOf } from '../../access/sign-ins.ts';

const tag = 'Bundles';
const flag = z.enum(['true', 'false']).optional();
const importQuery = z.object({ dryRun: flag });

async function* keyTexts({ cluster }: ServerContext): AsyncGenerator<string> {
  for await (const [key, capsule] of scanKeys(cluster.gateway, '')) {
    const value = await valueInSlices(capsule);
    if (value === undefined) continue;
    const head = JSON.stringify({ key, kind: capsule.kind, ...expiryFactsOf(capsule) });
    yield `${head.slice(0, -1)},"value":${value}}`;
  }
}

/** Unlike a download, this can be sent as MessagePack too. */
async function whole(fields: object): Promise<HttpAnswer> {
  const pieces: string[] = [];
  for await (const piece of jsonChunks({ stormglass: 2, ...fields })) pieces.push(piece);
  return jsonText(200, pieces);
}

const spaceBundleRoute = (context: ServerContext): Endpoint =>
  queryEndpoint({
    ...getBundleRoute,
    tokenNeeds: 'read',
    tag,
    summary: 'The functions, DAGs, triggers and indexes of the space, and the names of its secrets',
    description:
      '`data=true` adds the keys, each with the value that a read would return. They are ' +
      'read one after the other; only a backup is a consistent snapshot.',
    query: z.object({ data: flag }),
    hasFilters: true,
    answers: { 200: { description: 'The bundle.' } },
    problems: ['unavailable'],
    handle: async (_, { data }) => {
      const { catalog, triggers, secrets } = context;
      const indexes = await loadIndexes(context);
      const fields = {
        functions: streamedList(byName(catalog.functions.all()).map((fn) => bundledFunction(fn))),
        dags: streamedList(byName(catalog.dags.all()).map((one) => bundledDag(one))),
        triggers: streamedList(triggers.all().map((one) => bundledTrigger(triggers, one))),
        indexes:
          indexes.length > 0
            ? indexes.map(({ name, prefix, fields: paths }) => ({ name, prefix, fields: paths }))
            : undefined,
        secrets: secrets.all().map(({ name }) => name),
      };
      if (data !== 'true') return whole(fields);
      const chunks = jsonChunks({ stormglass: 2, ...fields, data: keyTexts(context) });
      return { kind: 'download', fileName: 'stormglass.bundle.json', chunks };
    },
  });

const dagBundleRoute = (context: ServerContext): Endpoint =>
  endpoint({
    ...getDagBundleRoute,
    tokenNeeds: 'read',
    tag,
    summary: 'One DAG with everything that it runs, and the arguments of its newest run',
    answers: { 200: { description: 'The bundle.' } },
    problems: ['dag-not-found'],
    handle: async ({ param }) => {
      const found = await originalOfDag(context, param('name'), { withInvoked: true });
      if (!found.ok) return refuseFailure(found.failure);
      const { dag, subDags, functions, arguments: args = {} } = found.value;
      const secrets = secretsNamedBy(functions);
      return whole({
        dag: bundledDag(dag),
        dags:
          subDags.length > 0
            ? streamedList(byName(subDags).map((one) => bundledDag(one)))
            : undefined,
        functions: streamedList(byName(functions).map((fn) => bundledFunction(fn))),
        arguments: args,
        secrets: secrets.length > 0 ? secrets : undefined,
      });
    },
  });

/** Adds the function, DAG or trigger that has the first wrong field. */
function withOwner(problem: Problem, body: unknown): Problem {
  const [, kind, index] =
    /^\/(function|dag|trigger)(?:s\/(\d+))?(?:\/|$)/u.exec(problem.errors?.[0]?.field ?? '') ?? [];
  if (kind === undefined || !isRecord(body)) return problem;
  const list = body[`${kind}s`];
  const item: unknown =
    index === undefined ? body[kind] : Array.isArray(list) && list[Number(index)];
  const name = isRecord(item) && item['name'];
  return typeof name === 'string' ? { ...problem, [kind]: name.slice(0, 200) } : problem;
}

function importRoute({ bundles }: ServerContext): Endpoint {
  const route = bodyEndpoint({
    ...importBundleRoute,
    tokenNeeds: 'deploy',
    tag,
    summary: 'Import a bundle, all or nothing',
    description:
      'Nothing is deleted without `prune`, and unchanged content does not create a new ' +
      'version. Different content needs `onConflict`, and only `replace` overwrites keys. A ' +
      'problem names its `function`, `dag` or `trigger`. `dryRun` returns the result without ' +
      'changing anything. If a tag in `ifMatch` is not current, the answer is 412.',
    query: importQuery,
    migrate: migrateBundle,
    valuePath: ['data', EACH_ITEM, 'value'],
    ignoredFields: ['arguments'],
    answers: { 200: { description: 'What happened to each name.' } },
    problems: [
      'names-taken',
      'name-taken',
      'index-building',
      'invalid-name',
      'syntax-error',
      'unsupported-signature',
      'unsupported-module',
      'unsupported-language',
      'package-not-found',
      'dag-empty',
      'dag-cycle',
      'unknown-function',
      'unknown-dag',
      'unknown-node',
      'unknown-parameter',
      'duplicate-node',
      'parameter-bound-twice',
      'invalid-condition',
      'route-taken',
      'ineffective-declaration',
      'function-in-use',
      'dag-in-use',
      'version-conflict',
      'value-too-large',
      'unavailable',
    ],
    handle: async ({ caller, rawQuery }, body) => {
      const parsed = parseQuery(importQuery, rawQuery);
      if (!parsed.ok) return refuse(parsed.problem);
      const isDryRun = parsed.query.dryRun === 'true';
      const mayInstall = mayInstallPackages(caller);
      const taken = await bundles.take(body, { isDryRun, mayInstall, actor: actorOf(caller) });
      return answerResult(taken, (answer) => json(200, answer));
    },
  });
  return {
    ...route,
    run: async (request) => {
      const answer = await route.run(request);
      return answer.kind === 'problem' ? refuse(withOwner(answer.problem, request.body)) : answer;
    },
  };
}

const rollbackRoute = ({ bundles }: ServerContext): Endpoint =>
  queryEndpoint({
    ...rollBackRoute,
    tokenNeeds: 'deploy',
    tag,
    summary: 'Roll back the last deploy, all or nothing',
    description:
      'The functions, DAGs and triggers of the last bundle with `deploy` return to their ' +
      'state before that deploy. Their indexes are rebuilt if they were deleted. Keys are ' +
      'not changed. `dryRun` returns the result without changing anything.',
    query: importQuery.extend({
      project: z
        .string()
        .max(214)
        .optional()
        .describe(
          'Selects the last deploy of this project. If empty, selects the last deploy that ' +
            'named no project.',
        ),
      folder: z
        .string()
        .max(64)
        .optional()
        .describe('Refuses the rollback if it would undo what another `folder` has deployed.'),
    }),
    answers: { 200: { description: 'What happened to each name.' } },
    problems: [
      'version-not-found',
      'names-taken',
      'index-building',
      'function-in-use',
      'dag-in-use',
      'unknown-function',
      'unknown-dag',
      'unknown-parameter',
      'route-taken',
      'version-conflict',
      'unavailable',
    ],
    handle: async ({ caller }, { dryRun, project, folder }) =>
      answerResult(
        await bundles.rollBack(
          { isDryRun: dryRun === 'true', actor: actorOf(caller) },
          project,
          folder,
        ),
        (answer) => json(200, answer),
      ),
  });

const projectsRoute = ({ bundles }: ServerContext): Endpoint =>
  endpoint({
    ...listProjectsRoute,
    tokenNeeds: 'read',
    tag,
    summary: 'The projects that have deployed the functions, DAGs and triggers of the space',
    description:
      'Each project lists the names that it was the last to deploy. An `exclusive` project ' +
      'also lists the names that it shares with another project.',
    answers: { 200: { description: 'Sorted by name.' } },
    problems: ['unavailable'],
    handle: async () => json(200, { projects: await bundles.projects() }),
  });

export const bundleRoutes = (context: ServerContext): readonly Endpoint[] => [
  spaceBundleRoute(context),
  dagBundleRoute(context),
  importRoute(context),
  rollbackRoute(context),
  projectsRoute(context),
];
