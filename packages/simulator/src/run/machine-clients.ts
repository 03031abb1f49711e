/**
 * How clients reach a cluster of machines: each request goes to the next machine, as behind a load balancer.
 */
import {
  type Capsule,
  type CapsuleOrAbsent,
  firstNumberOf,
  type InvocationId,
  type Key,
  machineOfWorker,
  must,
} from '@stormglass/core';
import {
  CONTROLLER,
  type Gateway,
  type InvocationAnswer,
  isUnknownOutcome,
} from '@stormglass/runtime';
import type { SimWorker } from '../cluster/sim-worker.ts';
import type { HistoryEntry } from '../history/history.ts';
import type { SimMachine } from '../machines/sim-machine.ts';
import type { SimMachines } from '../machines/sim-machines.ts';
import type { InvokeStep, Scenario } from '../schedule/scenario.ts';
import { isSpaceRun, stepOfTry, tryOf } from '../schedule/tries.ts';
import type { EventQueue } from '../world/event-queue.ts';
import type { ClientCluster, ClientGateway, RequestSubject } from './client-script.ts';
import { MachineRequest } from './machine-request.ts';

const POLL_MS = 20;
/** Later tries wait for their answer, so that a request that hangs is noticed. */
const IMPATIENT_TRIES = [1, 2];

export interface MachineClientsOptions {
  readonly queue: EventQueue;
  readonly machines: SimMachines;
  readonly scenario: Scenario;
  readonly record: (entry: HistoryEntry) => void;
}

type Connection = Awaited<ReturnType<ClientCluster['connect']>>;

export class MachineClients implements ClientCluster {
  readonly #options: MachineClientsOptions;
  readonly #steps = new Map<InvocationId, InvokeStep>();
  /** Client → the number of its requests so far. */
  readonly #requests = new Map<number, number>();

  constructor(options: MachineClientsOptions) {
    this.#options = options;
    for (const step of options.scenario.clients.flat())
      if (step.do === 'invoke') this.#steps.set(step.invocation, step);
  }

  /** Steps name hosts. */
  readonly network: ClientCluster['network'] = {
    hold: (from, to) => this.#options.machines.links.partition(`${from} ${to}`, 'hold', from, [to]),
    cut: (from, to) => this.#options.machines.links.partition(`${from} ${to}`, 'cut', from, [to]),
    heal: (from, to) => this.#options.machines.links.heal(`${from} ${to}`),
  };

  /** Crashes the machine that holds the node. */
  crashStorage(storage: string, restartAfterMs: number): void {
    const { machines } = this.#options;
    const holder = machines.holderOf(storage);
    if (holder !== undefined) machines.crash(holder.host, restartAfterMs);
  }

  crashWorker(id: string, restartAfterMs: number): void {
    const { live } = this.#options.machines;
    const { workers, serving } = live.find((one) => one.serving?.id === machineOfWorker(id)) ?? {};
    if (serving !== undefined)
      workers?.crash(Number(id.slice(1)) - firstNumberOf(serving.id) - 1, restartAfterMs);
  }

  inEngine(): Promise<ReadonlyMap<Key, Capsule>> {
    return this.#options.machines.stored();
  }

  leftovers(): ReturnType<ClientCluster['leftovers']> {
    return Array.from(this.#workers(), ([worker, running]) => ({ worker, ...running.leftovers() }));
  }

  probeCache(worker: string, key: Key): Promise<CapsuleOrAbsent> {
    return must(this.#workers().get(worker), `There is no worker ${worker}`).probeCache(key);
  }

  entrances(): ReturnType<ClientCluster['entrances']> {
    const { serving } = this.#options.machines;
    return serving.map((machine) => ({
      name: machine.name,
      client: this.connectTo(machine).client,
    }));
  }

  /** Without a subject, or for a run of the limited space, to the controller. */
  async connect(subject?: RequestSubject): Promise<Connection> {
    const { machines, queue } = this.#options;
    for (;;) {
      const isForController = subject === undefined || isSpaceRun(subject.invocation);
      const machine = isForController ? machines.holderOf(CONTROLLER) : this.#next(subject);
      // As the router does, a controller that has closed leaves its requests to the next.
      const isClosed = isForController && machine?.services?.isClosed === true;
      if (machine !== undefined && !isClosed) return this.connectTo(machine, subject?.invocation);
      await queue.wait(POLL_MS);
    }
  }

  /** For one request. */
  connectTo(machine: SimMachine, invocation?: InvocationId): Connection {
    const { queue, scenario } = this.#options;
    const request = new MachineRequest(machine, queue);
    const step = invocation === undefined ? undefined : this.#steps.get(stepOfTry(invocation));
    const patienceMs = scenario.machines?.patienceMs;
    const isImpatient =
      step?.idempotencyKey !== undefined &&
      IMPATIENT_TRIES.some((number) => tryOf(step.invocation, number) === invocation);
    if (isImpatient && patienceMs !== undefined) queue.after(patienceMs * 1000, request.giveUp);
    const ofTerm = isSpaceRun(invocation) ? machine.services : undefined;
    const ask = <Answer>(send: (gateway: Gateway) => Promise<Answer>): Promise<Answer> => {
      const answer = request.ask(() => send(must(machine.serving, 'The machine serves').client));
      return ofTerm?.count(answer) ?? answer;
    };
    const client: ClientGateway = {
      register: (change) => ask((gateway) => gateway.register(change)),
      get: (key) => ask((gateway) => gateway.get(key)),
      scan: (range) => ask((gateway) => gateway.scan(range)),
      query: (method, query) => ask((gateway) => gateway.query(method, query)),
      indexes: {
        create: (wanted) => ask((gateway) => gateway.indexes.create(wanted)),
        delete: (name) => ask((gateway) => gateway.indexes.delete(name)),
        list: () => ask((gateway) => gateway.indexes.list()),
      },
      watchKeys: (keys, listener) =>
        must(machine.serving, 'The machine serves').client.watchKeys(keys, listener),
      put: (key, value) => ask((gateway) => gateway.put(key, value)),
      delete: (key) => ask((gateway) => gateway.delete(key)),
      write: (write, identity) => ask((gateway) => gateway.write(write, identity)),
      replicas: (key, count) => ask((gateway) => gateway.replicas(key, count)),
      ownerOf: (key) => must(machine.serving, 'The machine serves').client.ownerOf(key),
      usageByNode: (space) => ask((gateway) => gateway.usageByNode(space)),
      whenRegistryIsCurrent: () => ask((gateway) => gateway.whenRegistryIsCurrent()),
      in: (space) => ({
        register: (change) => ask((gateway) => gateway.in(space).register(change)),
        invokeOnce: (asked) => ask((gateway) => gateway.in(space).invokeOnce(asked)),
        scan: (range) => ask((gateway) => gateway.in(space).scan(range)),
      }),
      invoke: async (asked) =>
        this.#noted(await ask((gateway) => gateway.invoke(asked)), asked.invocation),
      invokeOnce: async (asked) => {
        const result = await ask((gateway) => gateway.invokeOnce(asked));
        if (result.ok) this.#noted(result.value, asked.invocation);
        return result;
      },
    };
    return { client, lost: request.lost };
  }

  /** The clients themselves record the answer of an earlier try. */
  #noted(answer: InvocationAnswer, own: InvocationId): InvocationAnswer {
    const { queue, record } = this.#options;
    const { invocation, attempts, results, failure } = answer;
    const entry = { kind: 'answer', atUs: queue.nowUs, invocation, attempts } as const;
    const unknown = failure && isUnknownOutcome(failure) && ({ isOutcomeUnknown: true } as const);
    if (invocation === own)
      record({ ...entry, results: [...results], failure: failure?.type, ...unknown });
    return answer;
  }

  #next({ client }: RequestSubject): SimMachine | undefined {
    const { serving } = this.#options.machines;
    const count = this.#requests.get(client) ?? 0;
    this.#requests.set(client, count + 1);
    return serving[(client + count) % serving.length];
  }

  #workers(): ReadonlyMap<string, SimWorker> {
    return new Map(
      this.#options.machines.live.flatMap(({ workers, recorder }) =>
        (workers?.live ?? []).map((one) => [recorder.workerName(one.declared.id), one] as const),
      ),
    );
  }
}
