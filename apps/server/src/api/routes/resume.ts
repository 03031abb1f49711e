/**
 * `POST /api/v1/invocations/{id}/resume`: ends a wait of a run.
 */
import { resumeInvocationRoute } from '@stormglass/contract';
import { hasWaitAt, type RunRecord, unknownWait } from '@stormglass/control';
import type { Failure, InvocationId, Result } from '@stormglass/core';
import { alreadyResumed, type Resume } from '@stormglass/runtime';
import { type HttpAnswer, jsonText, refuseFailure } from '../../http/answer.ts';
import { bodyEndpoint, type Endpoint, type EndpointInput } from '../../http/endpoint.ts';
import {
  IDEMPOTENT_REPLAYED,
  idempotencyHeader,
  requestIdentityOf,
} from '../../http/idempotency-key.ts';
import type { ServerContext } from './server-context.ts';
import { actorOf } from '../../access/sign-ins.ts';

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

export const RESUME_PROBLEMS = [
  'invocation-not-found',
  'unknown-node',
  'already-resumed',
  'value-too-large',
  'invalid-idempotency-key',
  'idempotency-key-reused',
] as const;

export const resumeOf = ({ caller }: EndpointInput, value: unknown): Resume => ({
  value: typeof value === 'string' ? value : 'null',
  by: 'request',
  actor: actorOf(caller),
});

export function answerOfResume(invocation: InvocationId, resumed: Result<string>): HttpAnswer {
  if (!resumed.ok) return refuseFailure(resumed.failure);
  const headers = resumed.value === 'replayed' ? IDEMPOTENT_REPLAYED : undefined;
  return jsonText(202, JSON.stringify({ invocation }), headers);
}

export const resumeRoute = (context: ServerContext, withRun: WithRun): Endpoint =>
  bodyEndpoint({
    ...resumeInvocationRoute,
    tokenNeeds: 'operate',
    tag: 'Invocations',
    summary: 'End a wait of a run with a value',
    description:
      '`node` is the path of the wait. A value that arrives before its wait begins is kept. ' +
      'The first value counts. A wait with an `answer` accepts only values that match it. In ' +
      'a loop, a path without a round means the next round that waits. With ' +
      '`Idempotency-Key` the same request, sent again within 24 hours, gets its 202 again.',
    headers: [idempotencyHeader],
    valuePath: ['value'],
    answers: { 202: { description: 'The value is durable.' } },
    problems: RESUME_PROBLEMS,
    handle: async (input, { node, value }) => {
      const invocation = input.param('id');
      const identity = requestIdentityOf(input, 'resume');
      if (!identity.ok) return refuseFailure(identity.failure);
      await context.runs.whenDelivered(invocation);
      const { waits } = context.invocations;
      const resumed = await waits.resume(invocation, node, resumeOf(input, value), identity.value);
      if (resumed === undefined) {
        return withRun(input, async (run) => {
          const refusal = await refusalOf(context, run, node);
          const isLate = refusal.type === 'already-resumed';
          return refuseFailure(isLate ? await waits.whyEnded(invocation, node, refusal) : refusal);
        });
      }
      return answerOfResume(invocation, resumed);
    },
  });
