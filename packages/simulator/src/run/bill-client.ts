/**
 * The client of a list that changes. It retries its run as the route does, for as long as that fails.
 */
import { type BoundRequest, fitRetry, hasRunFailed, type RunRecord } from '@stormglass/control';
import { type InvocationId, must, type Result, succeed } from '@stormglass/core';
import type { Services } from '../machines/sim-services.ts';
import { billDagOf, billNodeOf, type BillRun, type BillStep } from '../schedule/bill-step.ts';
import { runOf, type ServiceLine, type ServiceLineOptions } from './service-line.ts';
import { valuesOf } from './service-requests.ts';

function requestOf({ catalog }: Services, step: BillStep, run: BillRun): BoundRequest {
  const { name, workMs, level, runs } = step;
  const dag = catalog.dags.named(billDagOf(step, run.isRenamed).name);
  return {
    target: { kind: 'dag', dag: must(dag, 'The scenario has the DAG') },
    arguments: new Map([
      ['due', valuesOf({ first: run.lists[0], later: run.lists[1] })],
      [billNodeOf(run.isRenamed), valuesOf({ name, workMs })],
      ['close', valuesOf({ fails: run !== runs.at(-1) })],
    ]),
    consistency: level,
    trace: true,
  };
}

interface Failed {
  readonly id: InvocationId;
  readonly first: InvocationId;
  readonly run: BillRun;
  readonly family: string | undefined;
}

async function retry(
  own: Services,
  step: BillStep,
  failed: Failed,
  run: BillRun,
): Promise<Result<InvocationId>> {
  const { id, first: firstRun, family } = failed;
  const [before, now] = [billDagOf(step, failed.run.isRenamed), billDagOf(step, run.isRenamed)];
  const isMoved = failed.run.isRenamed !== run.isRenamed;
  const renamed = isMoved ? { [billNodeOf(failed.run.isRenamed)]: billNodeOf(run.isRenamed) } : {};
  const past = { family, dags: [{ ...before, version: 0 }] };
  const target = { dag: now, dagOf: () => undefined, nameOf: (_: string, name: string) => name };
  const fitted = fitRetry({ renamed }, past, new Map(), target);
  if (!fitted.ok) return fitted;
  const related = { retryOf: id, firstRun };
  const bound = { ...requestOf(own, step, run), firstRun, family: fitted.value.family, related };
  const answer = await own.retries.retry({ newest: id, bound, isAsync: true });
  if (!answer.ok) return answer;
  const made = answer.value.status === 'joined' ? answer.value.run.id : runOf(answer.value).run;
  return succeed(must(made, 'A retry has an id'));
}

export async function sendBills(
  line: ServiceLine,
  { queue, record, log }: ServiceLineOptions,
  client: number,
  step: BillStep,
): Promise<void> {
  const { name } = step;
  // The simulated history has no events, so the client keeps the ends itself.
  const families = new Map<InvocationId, string | undefined>();
  const stop = log.watch((event) => {
    if (event.kind === 'invocation.finished') families.set(event.invocation, event.family);
  });
  let failed: Failed | undefined;
  for (const run of step.runs) {
    const before = failed;
    const started = await line.request({ client, what: 'bill', name }, async (own) => {
      if (before !== undefined) return retry(own, step, before, run);
      const made = await own.invocations.submit(
        succeed(requestOf(own, step, run)),
        undefined,
        true,
      );
      return made.ok ? succeed(must(runOf(made.value).run, 'A run has an id')) : made;
    });
    if (started?.ok !== true) break;
    const id = started.value;
    if (run.cancelsAfterMs !== undefined) {
      await line.wait(run.cancelsAfterMs);
      await line.request({ client, what: 'cancel', name }, ({ runs }) =>
        runs.cancel(id).then(succeed),
      );
    }
    let ended: RunRecord | undefined;
    await line.until(async ({ runs }) => {
      ended = await runs.find(id);
      return ended?.status !== 'running';
    });
    const type = /"type":"([^"]+)"/u.exec(ended?.output.join('') ?? '')?.[1];
    record({
      kind: 'billed',
      atUs: queue.nowUs,
      name,
      outcome: type ?? ended?.status ?? 'missing',
    });
    // Without its last event, the route refuses to retry a run.
    if (ended === undefined || !hasRunFailed(ended) || !families.has(id)) break;
    failed = { id, first: before?.first ?? id, run, family: families.get(id) };
  }
  stop();
}
