/**
 * `POST /api/v1/forget`: deletes keys with their past, and the runs that touched them.
 */
import { forgetKeysRoute } from '@stormglass/contract';
import { answerResult, json } from '../../http/answer.ts';
import { bodyEndpoint, type Endpoint } from '../../http/endpoint.ts';
import type { ServerContext } from './server-context.ts';

export const forgetRoute = ({ forgetter }: ServerContext): Endpoint =>
  bodyEndpoint({
    ...forgetKeysRoute,
    needs: 'owner',
    action: 'Forgetting',
    tag: 'Keys',
    summary: 'Forget keys with their history, and runs',
    description:
      'Forgets every finished run that read or wrote one of the keys, together with its ' +
      'retries, its handler and the runs that it started. A failed run in To do that did not ' +
      'touch the keys is kept. With `own`, so is every run that was merely started by the ' +
      'same run. `kept` lists them. The request cannot be undone, but is safe to repeat. ' +
      '`dryRun` only counts.',
    answers: {
      200: {
        description: 'The keys and runs no longer appear in any response or in later backups.',
      },
    },
    problems: ['unavailable'],
    handle: async (_input, body) =>
      answerResult(await forgetter.forget(body), (done) => json(200, done)),
  });
