/**
 * `POST /api/v1/invocations/{id}/resume`: ends a wait of a run.
 */
import { invocationAccepted, resumeBody } from '@stormglass/contract';
import { hasWaitAt, type RunRecord, unknownWait } from '@stormglass/control';
import type { Failure } from '@stormglass/core';
import { alreadyResumed } from '@stormglass/runtime';
import { type HttpAnswer, jsonText, refuseFailure } from '../../http/answer.ts';
import { bodyEndpoint, type Endpoint, type EndpointInput } from '../../http/endpoint.ts';
import {
  IDEMPOTENT_REPLAYED,
  idempotencyHeader,
  requestIdentityOf,
} from '../../http/idempotency-key.ts';
import type { ServerContext } from './server-context.ts';
import { actorOf } from '../../class/access/sign-ins.ts';

type WithRun = (
  input: EndpointInput,
  then: (run: RunRecord) => Promise<HttpAnswer>,
) => Promise<HttpAnswer>;

/** Why a run that is neither suspended nor between its waits cannot be resumed. */
async function refusalOf(
  { runs }: ServerContext,
  { id }: RunRecord,
  node: string,
): Promise<Failure> {
  const dags = await runs.dagsOf(id);
  const mayHaveWaited = dags === undefined || hasWaitAt({ dags: [...dags] }, node);
  return mayHaveWaited ? alreadyResumed(node, 'its run has ended') : unknownWait(node);
}

export const resumeRoute = (context: ServerContext, withRun: WithRun): Endpoint =>
  bodyEndpoint({
    method: 'POST',
    tokenNeeds: 'operate',
    path: '/api/v1/invocations/{id}/resume',
    tag: 'Invocations',
    summary: 'End a wait of a run with a value',
    description:
      '`node` is the path of the wait. A value that comes before its wait is kept. The first one counts. ' +
      'A wait with an `answer` takes only that. ' +
      'With `Idempotency-Key` the same request, sent again within 24 hours, gets its 202 again.',
    headers: [idempotencyHeader],
    body: resumeBody,
    valuePath: ['value'],
    answers: { 202: { description: 'The value is durable.', schema: invocationAccepted } },
    problems: [
      'invocation-not-found',
      'unknown-node',
      'already-resumed',
      'value-too-large',
      'invalid-idempotency-key',
      'idempotency-key-reused',
    ],
    handle: async (input, { node, value }) => {
      const invocation = input.param('id');
      const resume = {
        value: typeof value === 'string' ? value : 'null',
        by: 'request',
        actor: actorOf(input.caller),
      } as const;
      const identity = requestIdentityOf(input, 'resume');
      if (!identity.ok) return refuseFailure(identity.failure);
      await context.runs.whenDelivered(invocation);
      const { waits } = context.invocations;
      const resumed = await waits.resume(invocation, node, resume, identity.value);
      if (resumed === undefined) {
        return withRun(input, async (run) => {
          const refusal = await refusalOf(context, run, node);
          const isLate = refusal.type === 'already-resumed';
          return refuseFailure(isLate ? await waits.whyEnded(invocation, node, refusal) : refusal);
        });
      }
      if (!resumed.ok) return refuseFailure(resumed.failure);
      const headers = resumed.value === 'replayed' ? IDEMPOTENT_REPLAYED : undefined;
      return jsonText(202, JSON.stringify({ invocation }), headers);
    },
  });
