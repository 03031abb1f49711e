/**
 * The client of a `shape` step. It retries its run with each of the step's settings in turn, and a few more
 * times with the last, since a fault of the service may fail that run too.
 */
import { hasRunFailed } from '@stormglass/control';
import { type InvocationId, must, type Result, succeed } from '@stormglass/core';
import type { Services } from '../machines/sim-services.ts';
import { planOfStep, SHAPE_FUNCTIONS, type ShapeStep } from '../schedule/shape-step.ts';
import { openShop, type ShapeRun } from '../world/shop.ts';
import {
  type RunRequest,
  sendRequest,
  sendRetry,
  sendWithRollback,
  startedBy,
} from './run-requests.ts';
import { type ServiceLine, type ServiceLineOptions, TRIES_MAX } from './service-line.ts';

function requestOf(step: ShapeStep): RunRequest {
  const { name, level: consistency, top, onMismatch } = step;
  if (top !== 'function') return { dag: name, consistency };
  const all = onMismatch === 'send' ? SHAPE_FUNCTIONS.allSending : SHAPE_FUNCTIONS.all;
  return { function: all, consistency, values: { plan: planOfStep(step) } };
}

async function send(
  own: Services,
  step: ShapeStep,
  { sends = false, isRolledBack = false }: ShapeRun,
  failed: InvocationId | undefined,
): Promise<Result<InvocationId | undefined>> {
  const request = requestOf(step);
  if (failed !== undefined) {
    // A request that got no answer may have started the retry, which a second one would retry in turn.
    const { retriedBy } = (await own.runs.find(failed)) ?? {};
    if (retriedBy !== undefined) return succeed(retriedBy);
    return sendRetry(own, {
      ...request,
      rerun: { invocation: failed },
      onMismatch: sends ? 'send' : undefined,
    });
  }
  const identity = { key: step.name, digests: new Map() };
  const answer = await (isRolledBack
    ? sendWithRollback(own, request, identity)
    : sendRequest(own, request, { identity, isAsync: true }));
  return answer.ok ? succeed(startedBy(answer.value).run) : answer;
}

export async function billShape(
  line: ServiceLine,
  { queue, record }: ServiceLineOptions,
  client: number,
  step: ShapeStep,
): Promise<void> {
  const { name, runs, faults } = step;
  const shop = openShop(queue, step);
  const start = async (run: ShapeRun, failed: InvocationId | undefined) => {
    for (let tries = 1; tries <= TRIES_MAX; tries += 1) {
      const answer = await line.request({ client, what: 'shape', name }, (own) =>
        send(own, step, run, failed),
      );
      if (answer?.ok === true) return answer.value;
      await line.wait(tries * 100);
    }
    return undefined;
  };
  let failed: InvocationId | undefined;
  const last = must(runs.at(-1), 'A step has a run');
  const calm = { ...last, throwsAt: undefined };
  // A last run that is cancelled stays so.
  const further =
    last.cancelsAfterMs === undefined ? faults.length + Number(last.throwsAt !== undefined) : 0;
  const all = [...runs, ...Array.from({ length: further }, () => calm)];
  for (const [index, run] of all.entries()) {
    shop.begin(run);
    const id = await start(run, failed);
    if (id === undefined) return;
    if (run.cancelsAfterMs !== undefined)
      await line.cancel({ client, name }, id, run.cancelsAfterMs);
    const { ended, outcome } = await line.endOf(id);
    record({ kind: 'billed', atUs: queue.nowUs, name, run: id, outcome });
    if (outcome === 'succeeded' || (outcome === 'cancelled' && index === all.length - 1))
      line.accepted.set(id, name);
    if (ended === undefined || !hasRunFailed(ended)) return;
    if (outcome === 'retry-does-not-fit' && index >= runs.length - 1) return;
    failed = id;
  }
}
