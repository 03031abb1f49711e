/**
 * The client of a DAG with limits. It sends its requests one after another, so their order is known.
 */
import type { BoundRequest } from '@stormglass/control';
import { must, succeed } from '@stormglass/core';
import type { Services } from '../machines/sim-services.ts';
import {
  LIMITED_NODES,
  type LimitedRun,
  type LimitedStep,
  turnNameOf,
} from '../schedule/limited-step.ts';
import { runOf, type ServiceLine } from './service-line.ts';
import { valuesOf } from './service-requests.ts';

function requestOf({ catalog }: Services, step: LimitedStep, index: number, run: LimitedRun) {
  const { key, workMs } = run;
  const argumentsOf = (node: string) =>
    valuesOf({ name: turnNameOf(step.name, index, node), workMs, key });
  return succeed<BoundRequest>({
    target: { kind: 'dag', dag: must(catalog.dags.named(step.name), 'The scenario has the DAG') },
    arguments: new Map(LIMITED_NODES.map((node) => [node, argumentsOf(node)])),
    consistency: step.level,
    trace: false,
  });
}

export async function sendLimited(
  line: ServiceLine,
  client: number,
  step: LimitedStep,
): Promise<void> {
  for (const [index, run] of step.runs.entries()) {
    await line.wait(run.afterMs);
    const name = turnNameOf(step.name, index);
    const answer = await line.request(
      { client, what: 'limited', name },
      (own) =>
        own.invocations.submit(
          requestOf(own, step, index, run),
          undefined,
          run.manner !== 'synchronous',
        ),
      runOf,
    );
    if (answer?.ok !== true || answer.value.status !== 'accepted') continue;
    const { invocation } = answer.value;
    line.accepted.set(invocation, name);
    if (run.manner === 'cancelled')
      await line.request({ client, what: 'cancel', name }, ({ runs }) =>
        runs.cancel(invocation).then(succeed),
      );
  }
}
