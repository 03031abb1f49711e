/**
 * `/api/v1/api-keys`: the credentials for HTTP endpoints and Lambda Invoke.
 */
import { createApiKeyRoute, deleteApiKeyRoute, listApiKeysRoute } from '@stormglass/contract';
import { mapInSlices } from '@stormglass/control';
import { turns } from '@stormglass/node';
import { answerResult, jsonWithList, NO_CONTENT, privateJson } from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint } from '../../http/endpoint.ts';
import type { ServerContext } from './server-context.ts';

const tag = 'Triggers';

export const apiKeyRoutes = ({ apiKeys, endpoints }: ServerContext): readonly Endpoint[] => [
  bodyEndpoint({
    ...createApiKeyRoute,
    tokenNeeds: 'deploy',
    tag,
    summary: 'Create an API key',
    description:
      'The key gives access to the HTTP endpoints of its `triggers` and to its `functions` ' +
      'through Lambda Invoke, but not to this API. Creating the first key opens ' +
      '`ENDPOINTS_PORT`.',
    answers: { 201: { description: 'The `secret` is returned only in this response.' } },
    problems: ['trigger-not-found', 'unknown-function', 'unavailable'],
    handle: async ({ headers }, body) =>
      answerResult(await apiKeys.create(body), ({ key, secret }) =>
        privateJson(201, { ...apiKeys.detailOf(key, () => endpoints.urlOf(headers)), secret }),
      ),
  }),
  endpoint({
    ...listApiKeysRoute,
    tokenNeeds: 'read',
    tag,
    summary: 'List the API keys',
    answers: { 200: { description: 'Oldest first, without their secrets.' } },
    problems: [],
    handle: async ({ headers }) => {
      const details = await mapInSlices(turns, apiKeys.all(), (key) =>
        apiKeys.detailOf(key, () => endpoints.urlOf(headers)),
      );
      return jsonWithList(200, {}, 'apiKeys', details);
    },
  }),
  endpoint({
    ...deleteApiKeyRoute,
    tokenNeeds: 'deploy',
    tag,
    summary: 'Revoke an API key',
    answers: { 204: { description: 'No machine accepts the key any more.' } },
    problems: ['api-key-not-found'],
    handle: async ({ param }) => answerResult(await apiKeys.remove(param('id')), () => NO_CONTENT),
  }),
];
