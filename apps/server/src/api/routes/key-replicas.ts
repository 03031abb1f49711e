/**
 * `/api/v1/key-replicas`: the storage nodes that take the writes of a key (docs/operating/replicas.md).
 */
import {
  deleteKeyReplicasRoute,
  getKeyReplicasRoute,
  type KeyReplicas,
  putKeyReplicasRoute,
  toVersionVector,
  valuePreviewOf,
} from '@stormglass/contract';
import { type Key, MAIN_SPACE, versionOf } from '@stormglass/core';
import { failureOfRefusal } from '@stormglass/runtime';
import type { Cluster } from '../../adapters/cluster/cluster.ts';
import { type HttpAnswer, json, refuse, refuseFailure } from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint } from '../../http/endpoint.ts';
import { problemFor } from '../../http/problem-document.ts';
import { withKeyInQuery } from './key-in-query.ts';
import { checkKey, missingKey } from './keys.ts';
import type { ServerContext } from './server-context.ts';

const common = {
  tag: 'Keys',
  answers: { 200: { description: 'The replicas, the owner first.' } },
  problems: ['key-not-found', 'unavailable'],
} as const;

function checkReplicaCount({ space, ring }: Cluster, count: number): HttpAnswer | undefined {
  const nodes = ring.nodes.length;
  if (count <= (space === MAIN_SPACE ? nodes : 1)) return undefined;
  const message =
    space === MAIN_SPACE
      ? `expected at most ${nodes}, the number of storage nodes (STORAGE_NODES), got ${count}.`
      : `expected 1, got ${count}. Only keys of the space main get replicas.`;
  const errors = [{ field: '/count', message }];
  return refuse(problemFor('invalid-request', `count: ${message}`, { errors }));
}

/** @param count fixes the number; `null` leaves it to the policy */
async function answerReplicas(
  cluster: Cluster,
  key: Key,
  count?: number | null,
): Promise<HttpAnswer> {
  const found = await cluster.gateway.replicas(key, count).catch(failureOfRefusal);
  if (found === undefined) return missingKey(key);
  if ('detail' in found) return refuseFailure(found);
  const { holders } = cluster.machines.view();
  return json(200, {
    key,
    tier: found.wasInMemory ? 'memory' : 'engine',
    why: found.why,
    count: found.count,
    replicas: found.holders.map(({ node, value }) => ({
      storage: node,
      machine: holders.get(node)?.machine,
      version: toVersionVector(versionOf(value)),
      preview: valuePreviewOf(value),
    })),
  } satisfies KeyReplicas);
}

export function keyReplicaRoutes({ cluster }: ServerContext): readonly Endpoint[] {
  const routes = [
    endpoint({
      ...common,
      ...getKeyReplicasRoute,
      tokenNeeds: 'read',
      summary: 'The replicas of a key, with the version that each has',
      handle: ({ param }) => checkKey(param('key')) ?? answerReplicas(cluster, param('key')),
    }),
    bodyEndpoint({
      ...common,
      ...putKeyReplicasRoute,
      tokenNeeds: 'deploy',
      summary: 'Set a fixed number of replicas for a key',
      description:
        'The number includes the owner, and applies until the key is deleted. Once the ' +
        'request returns, the replicas accept writes, or `why` explains why the value stays ' +
        'with its owner.',
      handle: ({ param }, { count }) =>
        checkKey(param('key')) ??
        checkReplicaCount(cluster, count) ??
        answerReplicas(cluster, param('key'), count),
    }),
    endpoint({
      ...common,
      ...deleteKeyReplicasRoute,
      tokenNeeds: 'deploy',
      summary: 'Let the server choose the number of replicas for a key',
      handle: ({ param }) => checkKey(param('key')) ?? answerReplicas(cluster, param('key'), null),
    }),
  ];
  return [...routes, ...routes.map(withKeyInQuery)];
}
