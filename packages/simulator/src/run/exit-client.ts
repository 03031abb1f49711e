/**
 * The clients of parcels and answers. All runs of a step are sent side by side.
 */
import { type BoundRequest, hasRunFailed } from '@stormglass/control';
import { type InvocationId, must, succeed } from '@stormglass/core';
import type { Services } from '../machines/sim-services.ts';
import { EXIT_NODE, exitNameOf, type ExitRun, type ExitStep } from '../schedule/exit-step.ts';
import { sendRetry } from './run-requests.ts';
import { runOf, type ServiceLine, type ServiceLineOptions, TRIES_MAX } from './service-line.ts';
import { valuesOf } from './service-requests.ts';

function requestOf(
  { catalog }: Services,
  step: ExitStep,
  name: string,
  run: ExitRun,
): BoundRequest {
  const { kind, commits, throwsOnce, workMs } = run;
  const values = {
    name,
    step: step.name,
    credits: step.credits,
    kind,
    commits,
    throwsOnce,
    workMs,
    listens: run.hangsUpAfterMs !== undefined,
  };
  return {
    target: { kind: 'dag', dag: must(catalog.dags.named(step.name), 'The scenario has the DAG') },
    arguments: new Map([[EXIT_NODE, valuesOf(values)]]),
    consistency: step.level,
    // A retry reads the trace.
    trace: step.retriesRuns === true,
    ...(kind === 'answer' && { stream: 'live' }),
  };
}

async function retryIfFailed(
  line: ServiceLine,
  subject: { readonly client: number; readonly name: string },
  dag: string,
  first: InvocationId,
): Promise<void> {
  const { ended } = await line.endOf(first);
  if (ended === undefined || !hasRunFailed(ended)) return;
  const values = { [EXIT_NODE]: { throwsOnce: false } };
  const retry = (own: Services) => sendRetry(own, { dag, values, rerun: { invocation: first } });
  for (let tries = 1; tries <= TRIES_MAX; tries += 1) {
    const answer = await line.request({ ...subject, what: 'retry' }, retry);
    if (answer?.ok === true && answer.value !== undefined)
      line.accepted.set(answer.value, subject.name);
    if (answer !== undefined && (answer.ok || answer.failure.type !== 'unavailable')) return;
    await line.wait(tries * 100);
  }
}

export async function sendExits(
  line: ServiceLine,
  { queue, record }: ServiceLineOptions,
  client: number,
  step: ExitStep,
): Promise<void> {
  const send = async (run: ExitRun, index: number): Promise<void> => {
    const name = exitNameOf(step.name, index);
    const cancel = async (id: InvocationId): Promise<void> => {
      if (run.cancelsAfterMs !== undefined)
        await line.cancel({ client, name }, id, run.cancelsAfterMs);
    };
    let cancelled: Promise<void> | undefined;
    const submit = (own: Services) => {
      const { invocations, cluster } = own;
      const request = succeed(requestOf(own, step, name, run));
      if (run.kind === 'parcel') return invocations.submit(request, undefined, true);
      const id = invocations.newId(true);
      let isOpen = true;
      const { hangsUpAfterMs } = run;
      const left =
        hangsUpAfterMs === undefined
          ? Promise.withResolvers<void>().promise
          : line.wait(hangsUpAfterMs);
      const stop = cluster.client.outbound.listen(id, {
        hungUp: left.then(() => void (isOpen = false)),
        write: async (chunk) => {
          if (!isOpen) return false;
          for (const value of chunk.kind === 'event' ? [chunk.value, ...(chunk.more ?? [])] : [''])
            record({ kind: 'chunk', atUs: queue.nowUs, name, value });
          return true;
        },
      });
      cancelled = cancel(id);
      return invocations.submit(request, undefined, false, { id }).finally(stop);
    };
    await line.wait(run.afterMs);
    const answer = await line.request({ client, what: 'exits', name }, submit, (made) => ({
      ...runOf(made),
      ...('answer' in made && { outcome: made.answer.failure?.type ?? 'ok' }),
    }));
    if (answer?.ok === true && answer.value.status === 'accepted') {
      const { invocation } = answer.value;
      line.accepted.set(invocation, name);
      cancelled = cancel(invocation);
      if (step.retriesRuns === true)
        await retryIfFailed(line, { client, name }, step.name, invocation);
    }
    await cancelled;
  };
  await Promise.all(step.runs.map(send));
}
