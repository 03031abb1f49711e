/**
 * The client of shipments. It has its runs accepted, and then cancels them in one step.
 */
import type { BoundRequest } from '@stormglass/control';
import { must, succeed } from '@stormglass/core';
import type { Services } from '../machines/sim-services.ts';
import { exitNameOf } from '../schedule/exit-step.ts';
import type { ShipRun, ShipStep } from '../schedule/ship-step.ts';
import { runOf, type ServiceLine } from './service-line.ts';
import { valuesOf } from './service-requests.ts';

const requestOf = (
  { catalog }: Services,
  step: ShipStep,
  name: string,
  { workMs, fails }: ShipRun,
): BoundRequest => ({
  target: { kind: 'dag', dag: must(catalog.dags.named(step.name), 'The scenario has the DAG') },
  arguments: new Map([
    ['pack', valuesOf({ workMs: 1, fails: false })],
    ['book', valuesOf({ name, workMs })],
    ['close', valuesOf({ workMs, fails })],
  ]),
  consistency: step.level,
  trace: false,
});

export async function sendShipments(
  line: ServiceLine,
  client: number,
  step: ShipStep,
): Promise<void> {
  const accept = async (run: ShipRun, index: number) => {
    const name = exitNameOf(step.name, index);
    const answer = await line.request(
      { client, what: 'ship', name },
      (own) => own.invocations.submit(succeed(requestOf(own, step, name, run)), undefined, true),
      runOf,
    );
    const id = answer?.ok === true ? runOf(answer.value).run : undefined;
    if (id !== undefined) line.accepted.set(id, name);
    return id ?? [];
  };
  const ids = (await Promise.all(step.runs.map(accept))).flat();
  await line.wait(step.cancelsAfterMs);
  await line.request({ client, what: 'cancel', name: step.name }, ({ runs }) =>
    runs.cancelTogether(ids).then(succeed),
  );
}
