/**
 * `/api/v1/cluster/scaling`: objectives, and how many machines the cluster wants.
 */
import { getScalingHistoryRoute, getScalingRoute, putScalingRoute } from '@stormglass/contract';
import type { Autoscaler } from '@stormglass/control';
import { json, refuseFailure } from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint } from '../../http/endpoint.ts';

const tag = 'Cluster';

export const scalingRoutes = (autoscaler: Autoscaler): readonly Endpoint[] => [
  endpoint({
    ...getScalingRoute,
    tokenNeeds: 'read',
    tag,
    summary: 'How many machines the cluster wants and why, and whether its objectives are met',
    answers: { 200: { description: 'The current state.' } },
    problems: ['unavailable'],
    handle: async () => json(200, await autoscaler.status()),
  }),
  bodyEndpoint({
    ...putScalingRoute,
    tag,
    summary: "Set the cluster's objective and the limits of its machines, or pause scaling",
    description:
      'A field that is left out keeps its value. `"objective": null` removes the objective.',
    answers: { 200: { description: 'The state with these settings.' } },
    problems: ['unavailable'],
    handle: async (_input, body) => {
      const changed = await autoscaler.configure(body);
      return changed.ok ? json(200, changed.value) : refuseFailure(changed.failure);
    },
  }),
  endpoint({
    ...getScalingHistoryRoute,
    tokenNeeds: 'read',
    tag,
    summary: 'Load, latency and decisions over the last hours',
    isCompressed: true,
    answers: { 200: { description: 'Oldest first.' } },
    problems: ['unavailable'],
    handle: () => json(200, autoscaler.history()),
  }),
];
