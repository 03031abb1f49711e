/**
 * `POST /api/v1/forget`: deletes keys with their past, and the runs that touched them.
 */
import { forgetBody, forgotten } from '@stormglass/contract';
import { answerResult, json } from '../../http/answer.ts';
import { bodyEndpoint, type Endpoint } from '../../http/endpoint.ts';
import type { ServerContext } from './server-context.ts';

export const forgetRoute = ({ forgetter }: ServerContext): Endpoint =>
  bodyEndpoint({
    method: 'POST',
    path: '/api/v1/forget',
    needs: 'owner',
    action: 'Forgetting',
    tag: 'Keys',
    summary: 'Forget keys with their past, and runs',
    description:
      'It takes every ended run that has read or written one of the keys, with its family, its handler and the ' +
      'runs that it has started. A failed run in To do that has not touched the keys stays, and with `own` so does ' +
      'every run that only shares a starter. `kept` names them. It cannot be undone, and can be repeated. `dryRun` only counts.',
    body: forgetBody,
    answers: { 200: { description: 'No answer and no later backup has them.', schema: forgotten } },
    problems: ['unavailable'],
    handle: async (_input, body) =>
      answerResult(await forgetter.forget(body), (done) => json(200, done)),
  });
