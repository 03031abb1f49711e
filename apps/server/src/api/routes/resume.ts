/**
 * `POST /api/v1/invocations/{id}/resume`: ends a wait of a run.
 */
import { invocationAccepted, resumeBody } from '@stormglass/contract';
import { hasWaitAt, type RunRecord, unknownWait } from '@stormglass/control';
import type { Dag, Failure } from '@stormglass/core';
import { alreadyResumed } from '@stormglass/runtime';
import { type HttpAnswer, json, refuseFailure } from '../../http/answer.ts';
import { bodyEndpoint, type Endpoint, type EndpointInput } from '../../http/endpoint.ts';
import type { ServerContext } from './server-context.ts';

type WithRun = (
  input: EndpointInput,
  then: (run: RunRecord) => Promise<HttpAnswer>,
) => Promise<HttpAnswer>;

/** Why a run that is neither suspended nor between its waits cannot be resumed. */
async function refusalOf(
  { catalog }: ServerContext,
  { program }: RunRecord,
  node: string,
): Promise<Failure> {
  if (program.kind === 'function') return unknownWait(node);
  const dags: Dag[] = [];
  for (const reference of [program, ...program.subDags]) {
    const dag = await catalog.dags.version(reference);
    // A draft is not archived, and a limited space forgets old versions.
    if (dag === undefined) return alreadyResumed(node, 'its run has ended');
    dags.push({ ...dag, name: reference.name });
  }
  return hasWaitAt({ dags }, node) ? alreadyResumed(node, 'its run has ended') : unknownWait(node);
}

export const resumeRoute = (context: ServerContext, withRun: WithRun): Endpoint =>
  bodyEndpoint({
    method: 'POST',
    path: '/api/v1/invocations/{id}/resume',
    tag: 'Invocations',
    summary: 'End a wait of a run with a value',
    description:
      '`node` is the path of the wait. A value that comes before its wait is kept. The first one counts.',
    body: resumeBody,
    valuePath: ['value'],
    answers: { 202: { description: 'The value is durable.', schema: invocationAccepted } },
    problems: ['invocation-not-found', 'unknown-node', 'already-resumed', 'value-too-large'],
    handle: async (input, { node, value }) => {
      const invocation = input.param('id');
      const resume = { value: typeof value === 'string' ? value : 'null', by: 'request' } as const;
      await context.runs.whenDelivered(invocation);
      const resumed = await context.invocations.waits.resume(invocation, node, resume);
      if (resumed === undefined)
        return withRun(input, async (run) => refuseFailure(await refusalOf(context, run, node)));
      return resumed.ok ? json(202, { invocation }) : refuseFailure(resumed.failure);
    },
  });
