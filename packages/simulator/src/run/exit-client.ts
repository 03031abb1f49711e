/**
 * The clients of parcels and answers. All runs of a step are sent side by side.
 */
import { type BoundRequest, givenOfRerun, hasRunFailed } from '@stormglass/control';
import { type InvocationId, must, succeed } from '@stormglass/core';
import type { Services } from '../machines/sim-services.ts';
import { EXIT_NODE, exitNameOf, type ExitRun, type ExitStep } from '../schedule/exit-step.ts';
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
    trace: false,
    ...(kind === 'answer' && { stream: 'live' }),
  };
}

/** Retries the accepted run as the route does, if it fails. */
async function retryIfFailed(
  line: ServiceLine,
  subject: { readonly client: number; readonly name: string },
  first: InvocationId,
  requestIn: (own: Services) => BoundRequest,
): Promise<void> {
  await line.until(async ({ runs }) => (await runs.find(first))?.status !== 'running');
  const past = await line.read(({ runs }) => runs.findPast(first));
  if (past === undefined || past === null || !hasRunFailed(past)) return;
  const retry = async (own: Services) => {
    // The simulated history has no events, and a run of one segment is given nothing.
    const whole = { ...past, given: new Map() };
    const given = givenOfRerun({ invocation: first }, whole, { nodes: [], edges: [] }, new Map());
    if (!given.ok) return given;
    const related = { retryOf: first, firstRun: first };
    const bound = { ...requestIn(own), given: given.value, firstRun: first, related };
    return own.retries.retry({ newest: first, bound, isAsync: true });
  };
  for (let tries = 1; tries <= TRIES_MAX; tries += 1) {
    const answer = await line.request({ ...subject, what: 'retry' }, retry);
    if (answer?.ok === true) {
      const made = answer.value;
      const id = made.status === 'joined' ? made.run.id : runOf(made).run;
      line.accepted.set(must(id, 'A retry has an id'), subject.name);
    }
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
      if (run.cancelsAfterMs === undefined) return;
      await line.wait(run.cancelsAfterMs);
      await line.request({ client, what: 'cancel', name }, ({ runs }) =>
        runs.cancel(id).then(succeed),
      );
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
      const { invocation } = answer.value;
      line.accepted.set(invocation, name);
      cancelled = cancel(invocation);
      const again = (own: Services) => requestOf(own, step, name, { ...run, throwsOnce: false });
      if (step.retriesRuns === true) await retryIfFailed(line, { client, name }, invocation, again);
    }
    await cancelled;
  };
  await Promise.all(step.runs.map(send));
}
