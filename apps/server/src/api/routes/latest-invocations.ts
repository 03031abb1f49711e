/**
 * `GET /api/v1/invocations/latest`: the newest run of each DAG, for a list of DAGs.
 */
import { listLatestInvocationsRoute } from '@stormglass/contract';
import * as z from 'zod';
import { hasRunEnded, idOf } from '@stormglass/control';
import { json } from '../../http/answer.ts';
import { type Endpoint, queryEndpoint } from '../../http/endpoint.ts';
import type { ServerContext } from './server-context.ts';

const latestQuery = z.object({
  dag: z
    .string()
    .transform((text) => text.split(',').map((name) => name.trim()))
    .optional()
    .describe('Only these DAGs, with commas between their names.'),
});

export function latestInvocationsRoute({ catalog, history, runs }: ServerContext): Endpoint {
  return queryEndpoint({
    ...listLatestInvocationsRoute,
    tokenNeeds: 'read',
    tag: 'Invocations',
    summary: 'The newest invocation of each DAG',
    description: 'Without arguments and results. A DAG that has no kept invocation is left out.',
    query: latestQuery,
    hasFilters: true,
    isCompressed: true,
    answers: { 200: { description: 'One entry for each DAG.' } },
    problems: [],
    handle: async (_, { dag: names }) => {
      const dags = new Set(
        names?.flatMap((name) => catalog.dags.find(name) ?? []) ?? catalog.dags.all(),
      );
      const [latest, status] = await Promise.all([
        runs.latestOf(Array.from(dags, idOf)),
        history.status(),
      ]);
      const invocations = [...dags].flatMap((dag) => {
        const run = latest.get(idOf(dag));
        if (run === undefined) return [];
        return {
          invocation: run.id,
          dag: dag.name,
          status: run.status,
          startedAt: new Date(run.startedAtMs).toISOString(),
          durationMs: hasRunEnded(run) ? run.durationUs / 1_000 : undefined,
        };
      });
      return json(200, { invocations, history: status });
    },
  });
}
