/**
 * `POST /api/v1/invocations/move`: moves waiting runs to the newest versions.
 */
import { moveInvocationsRoute } from '@stormglass/contract';
import { notFound } from '@stormglass/control';
import { actorOf } from '../../access/sign-ins.ts';
import { json, refuseFailure } from '../../http/answer.ts';
import { bodyEndpoint, type Endpoint } from '../../http/endpoint.ts';
import { targetFilters } from './invocation-list.ts';
import type { ServerContext } from './server-context.ts';

export const moveRunsRoute = (context: ServerContext): Endpoint =>
  bodyEndpoint({
    ...moveInvocationsRoute,
    tokenNeeds: 'operate',
    tag: 'Invocations',
    summary: 'Move waiting invocations to the newest versions',
    description:
      'A moved run keeps its id, its keys, its links and its deadlines, and no handler starts. ' +
      'Each run is moved by itself, so the request can be repeated.',
    answers: { 200: { description: 'The compatible runs, and why the others are incompatible.' } },
    problems: ['dag-not-found'],
    handle: async ({ caller }, { ids, dag = '', renamed, dryRun: isDryRun }) => {
      const { runs, moves } = context;
      const targets = ids === undefined ? await targetFilters(context, { dag }) : [];
      // An empty answer must not hide a mistyped name.
      if (ids === undefined && (targets[0]?.ids.length ?? 0) === 0)
        return refuseFailure(notFound('dag', dag));
      const chosen = ids ?? (await runs.inProgress(targets)).map(({ id }) => id);
      return json(200, await moves.move(chosen, { renamed, isDryRun, actor: actorOf(caller) }));
    },
  });
