/**
 * The clients of parcels and answers. All runs of a step are sent side by side.
 */
import type { BoundRequest } from '@stormglass/control';
import { type InvocationId, must, succeed } from '@stormglass/core';
import type { Services } from '../machines/sim-services.ts';
import { EXIT_NODE, exitNameOf, type ExitRun, type ExitStep } from '../schedule/exit-step.ts';
import { runOf, type ServiceLine, type ServiceLineOptions } from './service-line.ts';
import { valuesOf } from './service-requests.ts';

function requestOf({ catalog }: Services, step: ExitStep, name: string, run: ExitRun) {
  const { kind, commits, throwsOnce, workMs } = run;
  const values = {
    name,
    step: step.name,
    credits: step.credits,
    kind,
    commits,
    throwsOnce,
    workMs,
  };
  return succeed<BoundRequest>({
    target: { kind: 'dag', dag: must(catalog.dags.named(step.name), 'The scenario has the DAG') },
    arguments: new Map([[EXIT_NODE, valuesOf(values)]]),
    consistency: step.level,
    trace: false,
    ...(kind === 'answer' && { stream: 'live' }),
  });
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
      if (run.cancelsAfterMs === undefined) return;
      await line.wait(run.cancelsAfterMs);
      await line.request({ client, what: 'cancel', name }, ({ runs }) =>
        runs.cancel(id).then(succeed),
      );
    };
    let cancelled: Promise<void> | undefined;
    const submit = (own: Services) => {
      const { invocations, cluster } = own;
      const request = requestOf(own, step, name, run);
      if (run.kind === 'parcel') return invocations.submit(request, undefined, true);
      const id = invocations.newId(true);
      const stop = cluster.client.outbound.listen(id, {
        hungUp: Promise.withResolvers<void>().promise,
        write: async (chunk) => {
          const value = chunk.kind === 'event' ? chunk.value : '';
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
      line.accepted.set(answer.value.invocation, name);
      cancelled = cancel(answer.value.invocation);
    }
    await cancelled;
  };
  await Promise.all(step.runs.map(send));
}
