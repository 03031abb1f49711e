/**
 * `/api/v1/tokens`: named tokens with roles.
 */
import { createTokenRoute, deleteTokenRoute, listTokensRoute } from '@stormglass/contract';
import { answerResult, NO_CONTENT, privateJson, refuse } from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint } from '../../http/endpoint.ts';
import { problemFor } from '../../http/problem-document.ts';
import type { ServerContext } from './server-context.ts';

const common = { tag: 'Signing in', action: 'Managing tokens' } as const;

const NO_OWNER =
  'This server has no token, so everybody who can reach it is its owner, and a role would ' +
  'protect nothing. Start it with STORMGLASS_TOKEN first.';

export const tokenRoutes = ({
  signIns: { hasToken, tokens },
}: ServerContext): readonly Endpoint[] => [
  bodyEndpoint({
    ...common,
    ...createTokenRoute,
    summary: 'Create a named token',
    description: 'The token works as a bearer token and at sign-in, for the space `main`.',
    answers: {
      201: { description: 'The `secret` is returned only in this response.' },
    },
    problems: ['name-taken', 'unavailable'],
    handle: async (_input, body) =>
      hasToken
        ? answerResult(await tokens.create(body), (created) => privateJson(201, created))
        : refuse(problemFor('invalid-request', NO_OWNER)),
  }),
  endpoint({
    ...common,
    ...listTokensRoute,
    summary: 'List the named tokens',
    answers: { 200: { description: 'By name, without their secrets.' } },
    problems: [],
    handle: () => privateJson(200, { tokens: tokens.list() }),
  }),
  endpoint({
    ...common,
    ...deleteTokenRoute,
    summary: 'End a named token, with its cookies and its open connections',
    answers: { 204: { description: 'No machine accepts the token any more.' } },
    problems: ['token-not-found'],
    handle: async ({ param }) => answerResult(await tokens.remove(param('name')), () => NO_CONTENT),
  }),
];
