/**
 * `/healthz`: the process answers. `/readyz`: it can run functions. `/metrics`: Prometheus.
 */
import { getHealthRoute, getMetricsRoute, getReadinessRoute } from '@stormglass/contract';
import { upgradeOf } from '@stormglass/control';
import { healthOfCluster } from '../../adapters/cluster/cluster.ts';
import { gaugesOf } from '../../adapters/cluster/gauges.ts';
import { statusOfMachine } from '../../adapters/cluster/machine-calls.ts';
import { whyAbsent } from '../../adapters/cluster/readiness.ts';
import { releaseOf } from '../../adapters/cluster/release.ts';
import { withoutDetails } from '../../data/conditions.ts';
import { json, refuse } from '../../http/answer.ts';
import { endpoint, type Endpoint } from '../../http/endpoint.ts';
import { problemFor } from '../../http/problem-document.ts';
import { METRICS_TYPE } from '../../adapters/metrics/metrics.ts';
import type { ServerContext } from './server-context.ts';
import { MAIN_SPACE } from '@stormglass/core';
import { AttentionMetrics } from '../../adapters/metrics/attention-metrics.ts';

const tag = 'Health';
const OWN_REPORT = { on: 'any', needsLease: false } as const;

export function healthRoutes({
  invocations,
  cluster,
  metrics,
  runs,
  signIns,
}: ServerContext): readonly Endpoint[] {
  const attention = new AttentionMetrics({
    ...cluster.ports,
    listRuns: () => (invocations.accepted.isLeading ? runs.groups.members() : undefined),
  });
  return [
    endpoint({
      ...getHealthRoute,
      ...OWN_REPORT,
      needs: 'nothing',
      tag,
      summary: 'The process answers',
      answers: { 200: { description: 'Alive.' } },
      problems: [],
      handle: () => json(200, { status: 'ok' }),
    }),
    endpoint({
      ...getReadinessRoute,
      ...OWN_REPORT,
      needs: 'nothing',
      tag,
      summary: 'At least one worker accepts work, and the data folder is in place',
      answers: {
        200: { description: 'Ready; `degraded` with the `conditions` that need attention.' },
      },
      problems: ['unavailable'],
      handle: async ({ headers }) => {
        await gaugesOf(cluster)?.read(true);
        const { workers, conditions: found, damagedRecords } = await healthOfCluster(cluster);
        // This route needs no token.
        const isInMain = signIns.personOf(headers)?.space === MAIN_SPACE;
        const conditions = isInMain ? found : found && withoutDetails(found);
        const degradation = conditions && { conditions, damagedRecords };
        const absence = whyAbsent(cluster.machines);
        if (absence !== undefined) return refuse(problemFor('unavailable', absence, degradation));
        const missing = conditions?.find(({ type }) => type === 'data-missing');
        if (missing === undefined && workers.some(({ state }) => state === 'running')) {
          return json(200, {
            status: degradation === undefined ? 'ok' : 'degraded',
            ...degradation,
          });
        }
        const cause = missing ?? conditions?.find(({ type }) => type === 'worker-start-failed');
        const detail =
          cause?.detail ??
          `None of ${workers.length} workers is running yet. Try again in a moment.`;
        return refuse(problemFor('unavailable', detail, degradation));
      },
    }),
    endpoint({
      ...getMetricsRoute,
      tokenNeeds: 'read',
      ...OWN_REPORT,
      tag,
      summary: 'Metrics for Prometheus',
      answers: { 200: { description: 'In its text format.' } },
      problems: [],
      handle: async () => {
        const status = await statusOfMachine(cluster, cluster.space);
        const text = await metrics.read(
          { ...status, version: releaseOf(), ...upgradeOf(cluster.machines.view()) },
          invocations.load,
          cluster,
        );
        return {
          kind: 'text',
          status: 200,
          text: text + (await attention.read()),
          type: METRICS_TYPE,
        };
      },
    }),
  ];
}
