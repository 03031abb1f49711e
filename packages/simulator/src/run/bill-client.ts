/**
 * The client of a list that changes. It retries its run for as long as that fails.
 */
import { hasRunFailed } from '@stormglass/control';
import { type InvocationId, succeed } from '@stormglass/core';
import type { Services } from '../machines/sim-services.ts';
import { billDagOf, billNodeOf, type BillRun, type BillStep } from '../schedule/bill-step.ts';
import { type RunRequest, sendRequest, sendRetry, startedBy } from './run-requests.ts';
import type { ServiceLine, ServiceLineOptions } from './service-line.ts';

function requestOf(step: BillStep, run: BillRun): RunRequest {
  const { name, workMs, level, runs, isGiven = false } = step;
  const [first, later] = run.lists;
  const fails = run !== runs.at(-1);
  const list = billNodeOf(run.isRenamed);
  return {
    dag: billDagOf(step, run.isRenamed).name,
    consistency: level,
    values: isGiven
      ? { [list]: { name, workMs, fails, customer: first.map((id) => ({ id })) } }
      : { due: { first, later }, [list]: { name, workMs }, close: { fails } },
  };
}

interface Failed {
  readonly id: InvocationId;
  readonly run: BillRun;
}

async function send(own: Services, step: BillStep, run: BillRun, failed: Failed | undefined) {
  const request = requestOf(step, run);
  if (failed === undefined) {
    const answer = await sendRequest(own, request);
    return answer.ok ? succeed(startedBy(answer.value).run) : answer;
  }
  const [before, now] = [billNodeOf(failed.run.isRenamed), billNodeOf(run.isRenamed)];
  const renamed = before === now ? undefined : { [before]: now };
  return sendRetry(own, { ...request, rerun: { invocation: failed.id, renamed } });
}

export async function sendBills(
  line: ServiceLine,
  { queue, record }: ServiceLineOptions,
  client: number,
  step: BillStep,
): Promise<void> {
  const { name } = step;
  let failed: Failed | undefined;
  for (const run of step.runs) {
    const before = failed;
    const started = await line.request({ client, what: 'bill', name }, (own) =>
      send(own, step, run, before),
    );
    if (started?.ok === false && started.failure.type === 'retry-does-not-fit') continue;
    const id = started?.ok === true ? started.value : undefined;
    if (id === undefined) return;
    if (run.cancelsAfterMs !== undefined)
      await line.cancel({ client, name }, id, run.cancelsAfterMs);
    const { ended, outcome } = await line.endOf(id);
    record({ kind: 'billed', atUs: queue.nowUs, name, run: id, outcome });
    if (ended === undefined || !hasRunFailed(ended)) return;
    failed = { id, run };
  }
}
