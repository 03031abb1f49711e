/**
 * `/api/v1/examples`: the DAGs that come with the server, and how to install one.
 */
import { installExampleRoute, listExamplesRoute } from '@stormglass/contract';
import { answerResult, json, refuse } from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint } from '../../http/endpoint.ts';
import { problemFor } from '../../http/problem-document.ts';
import type { ServerContext } from './server-context.ts';
import { actorOf } from '../../access/sign-ins.ts';

const tag = 'Examples';

export function exampleRoutes({ examples }: ServerContext): readonly Endpoint[] {
  return [
    endpoint({
      ...listExamplesRoute,
      tokenNeeds: 'read',
      tag,
      summary: 'The examples that come with the server',
      answers: {
        200: { description: 'The examples that can run here, easiest first.' },
      },
      problems: [],
      handle: async () => json(200, { examples: await examples.offered() }),
    }),
    bodyEndpoint({
      ...installExampleRoute,
      tokenNeeds: 'deploy',
      tag,
      summary: 'Install an example',
      description:
        'Registers its functions and its DAG, and writes the keys it reads. Nothing that ' +
        'already exists is changed: if the DAG or a function differs, `dag` names a copy. If ' +
        "you already have keys like the example's, its keys begin with `keyPrefix`. The " +
        "example's keys that were changed are listed in `changedKeys`, unless `restoreKeys` " +
        'is set to write them again.',
      answers: { 200: { description: 'Installed.' } },
      problems: ['not-found', 'unavailable'],
      handle: async ({ caller, param }, { restoreKeys = false }) => {
        const id = param('id');
        const installed = await examples.install(id, restoreKeys, actorOf(caller));
        if (installed !== undefined) return answerResult(installed, (value) => json(200, value));
        const known = examples.list.map((example) => example.id).join(', ');
        return refuse(problemFor('not-found', `No example is called ${id}; there are ${known}.`));
      },
    }),
  ];
}
