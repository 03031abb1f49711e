/**
 * `POST /api/v1/dags/{name}/resume`: ends a wait of the run that has a name.
 */
import { resumeNamedRoute } from '@stormglass/contract';
import { must, runNameOf } from '@stormglass/core';
import { alreadyResumed } from '@stormglass/runtime';
import { refuseFailure } from '../../http/answer.ts';
import { bodyEndpoint, type Endpoint } from '../../http/endpoint.ts';
import { idempotencyHeader, requestIdentityOf } from '../../http/idempotency-key.ts';
import { answerOfResume, RESUME_PROBLEMS, resumeOf } from './resume.ts';
import type { ServerContext } from './server-context.ts';

export const resumeByNameRoute = ({ noteRuns, invocations }: ServerContext): Endpoint =>
  bodyEndpoint({
    ...resumeNamedRoute,
    tokenNeeds: 'operate',
    tag: 'Invocations',
    summary: 'End a wait of the run that has a name',
    description:
      "`name` is the value that the DAG's `runName` read from the arguments. Exactly one " +
      'unfinished run of the DAG must have that name. `node` and `value` are the same as ' +
      'when resuming by id.',
    headers: [idempotencyHeader],
    valuePath: ['value'],
    answers: { 202: { description: 'The value is durable.' } },
    problems: [...RESUME_PROBLEMS, 'ambiguous-name'],
    handle: async (input, { name, node, value }) => {
      const address = { dag: input.param('name'), name: must(runNameOf(name), 'it is a name') };
      const identity = requestIdentityOf(input, 'resume');
      if (!identity.ok) return refuseFailure(identity.failure);
      const run = await noteRuns.signals.runToResume(address, identity.value?.key);
      if (!run.ok) return refuseFailure(run.failure);
      const { waits } = invocations;
      const resumed = await waits.resume(run.value, node, resumeOf(input, value), identity.value);
      if (resumed !== undefined) return answerOfResume(run.value, resumed);
      return refuseFailure(alreadyResumed(node, 'its run has ended, or has no wait'));
    },
  });
