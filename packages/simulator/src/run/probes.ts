/**
 * The last requests of a drawn schedule. When all faults have healed and the final state is recorded, new
 * calls go through every machine. They write the keys that the faults have met, and a key of every storage
 * node.
 */
import { type Key, must } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import type { ProbeEntry } from '../history/service-entries.ts';
import type { InvokeStep, Scenario, ScenarioArgument } from '../schedule/scenario.ts';
import { COUNTER } from '../workload/drawn-plan.ts';
import { homeOf } from '../workload/home-keys.ts';
import type { EventQueue } from '../world/event-queue.ts';
import { type ClientCluster, type ClientGateway, failureIn, invokeAs } from './client-script.ts';

/** Longer than any request may take. */
const TIMEOUT_MS = 60_000;
const NO_ANSWER = 'no answer came';

export interface ProbeOptions {
  readonly queue: EventQueue;
  readonly cluster: ClientCluster;
  readonly scenario: Scenario;
  readonly history: SimHistory;
}

/** Resolves with no entry for a scenario that lacks the drawn workload's DAGs. */
export async function probe(options: ProbeOptions): Promise<readonly ProbeEntry[]> {
  const { queue, cluster, scenario } = options;
  const dag = scenario.dags.find(({ nodes }) => nodes.some((node) => node.function === 'perform'));
  if (dag === undefined) return [];
  const entries: ProbeEntry[] = [];
  const ask = async (what: string, request: Promise<unknown>): Promise<void> => {
    const sinceUs = queue.nowUs;
    const answered = request.then((answer) => {
      const failure = failureIn(answer);
      return failure && `${failure.type}: ${failure.detail}`;
    });
    const silence = queue.wait(TIMEOUT_MS).then(() => NO_ANSWER);
    const problem = await Promise.race([answered, silence]);
    entries.push({ kind: 'probe', atUs: queue.nowUs, sinceUs, what, problem });
  };
  for (const [index, { name, client }] of cluster.entrances().entries()) {
    const invocation = `probe${index}`;
    const plan = planOf(options, client, invocation);
    const args = dag.nodes.map(({ id }, at) => {
      const { id: worker } = must(scenario.workers[at % scenario.workers.length], 'a worker');
      const parameters = new Map<string, ScenarioArgument>([['home', { ref: homeOf(worker) }]]);
      return [id, at === 0 ? parameters.set('plan', { value: plan }) : parameters] as const;
    });
    const step: InvokeStep = {
      do: 'invoke',
      invocation,
      dag: dag.name,
      arguments: new Map(args),
      level: scenario.clients.flat().findLast((one) => one.do === 'invoke')?.level ?? 'lww',
      idempotencyKey: invocation,
    };
    await ask(`A call through ${name}`, invokeAs(client, { invocation, step }));
    await ask(`A put through ${name}`, client.put('probe', JSON.stringify(invocation)));
    await ask(`A scan through ${name}`, client.scan({ prefix: '', limit: 100 }));
  }
  return entries;
}

/** Reads every key, and writes each that holds a register or is the counter. */
function planOf(
  { history, scenario }: ProbeOptions,
  client: ClientGateway,
  value: string,
): readonly unknown[] {
  const held = history.flatMap((entry) =>
    entry.kind === 'held' && entry.place === 'storage' ? entry : [],
  );
  const ofNodes = new Map<string, Key>();
  for (let number = 1; ofNodes.size < scenario.storages.length; number += 1)
    ofNodes.set(client.ownerOf(`probe ${number}`), `probe ${number}`);
  const registers = held.flatMap(({ key, capsule }) =>
    capsule !== 'absent' && capsule.kind === 'register' ? key : [],
  );
  return [
    { getAll: [COUNTER, ...held.map(({ key }) => key)] },
    ...[...registers, ...ofNodes.values()].map((key) => ({ put: key, value })),
    { add: COUNTER },
  ];
}
