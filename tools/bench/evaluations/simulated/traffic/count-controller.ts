/**
 * Counts what the controller handles while all machines take traced calls that write a key. The messages of
 * its own storage nodes are left out: every machine has its share of those.
 */
import { serialize } from 'node:v8';
import { must, succeed } from '@stormglass/core';
import { CONTROLLER } from '@stormglass/runtime';
import { type MachinesHandle, runMachines } from '@stormglass/simulator/machines';
import { scenarioOf } from './count-traffic.ts';

/** Time for the workers' joining to pass, which the controller reads event by event. */
const SETTLE_MS = 1_000;
const CALLERS = 16;

export interface ControllerOptions {
  readonly machines: number;
  /** For each machine. */
  readonly callsPerSecond: number;
  readonly seconds: number;
  readonly isWatched: boolean;
  /** Gets the running cluster after the count. */
  readonly inspect?: (handle: MachinesHandle) => Promise<void>;
}

export interface ControllerCounts {
  readonly seconds: number;
  /** The calls of the other machines. */
  readonly foreignCalls: number;
  /** Calls, notices and answers that the controller's services receive. */
  readonly messages: number;
  /** Their size, uncompressed. */
  readonly bytes: number;
  /** The events and the other machines' run records that it takes one by one. */
  readonly items: number;
}

/** Each caller has a key of its own, and calls at a fixed pace. Returns the calls of one machine. */
async function callAll({ machines, queue }: MachinesHandle, options: ControllerOptions) {
  const everyMs = (1_000 * CALLERS) / options.callsPerSecond;
  const calls = Math.round((1_000 * options.seconds) / everyMs);
  const callers = machines.serving.flatMap(({ services }, machine) =>
    Array.from({ length: CALLERS }, async (_, caller) => {
      const values = Object.entries({ load: 'write', own: `${machine}-${caller}` });
      const given = new Map(values.map(([name, text]) => [name, { value: JSON.stringify(text) }]));
      const request = succeed({
        target: { kind: 'function', name: 'call' },
        arguments: new Map([['call', given]]),
        consistency: 'causal',
        trace: true,
      } as const);
      const { invocations } = must(services, 'It has services').all;
      await queue.wait((everyMs * caller) / CALLERS);
      for (let count = 0; count < calls; count += 1) {
        const [ended] = await Promise.all([
          invocations.submit(request, undefined, false),
          count < calls - 1 && queue.wait(everyMs),
        ]);
        const failure = ended.ok
          ? 'answer' in ended.value && ended.value.answer.failure
          : ended.failure;
        if (failure) throw new Error(failure.detail);
      }
    }),
  );
  await Promise.all(callers);
  return calls * CALLERS;
}

export async function countController(options: ControllerOptions): Promise<ControllerCounts> {
  const received = { messages: 0, bytes: 0 };
  let countedHost: string | undefined;
  let counts: ControllerCounts | undefined;
  const steerMachines = async (handle: MachinesHandle): Promise<void> => {
    const { queue, machines } = handle;
    while (machines.holderOf(CONTROLLER)?.services?.isLeading !== true) await queue.wait(20);
    await queue.wait(SETTLE_MS);
    const { host, services } = must(machines.holderOf(CONTROLLER), 'It leads');
    const { history, jointLog: given, all } = must(services, 'It has services');
    const jointLog = must(given, 'The plan has a joint log');
    jointLog.router.watch(() => options.isWatched);
    const itemsSoFar = (): number => jointLog.eventsHandled + history.runsHandled;
    const [startUs, itemsBefore] = [queue.nowUs, itemsSoFar()];
    countedHost = host;
    const calls = await callAll(handle, options);
    const seconds = (queue.nowUs - startUs) / 1e6;
    await Promise.all([jointLog.whenLogged(), all.runs.whenReported()]);
    countedHost = undefined;
    const items = itemsSoFar() - itemsBefore - calls;
    counts = { ...received, seconds, items, foreignCalls: calls * (options.machines - 1) };
    await options.inspect?.(handle);
  };
  const scenario = scenarioOf(options.machines);
  const plan = {
    ...must(scenario.machines, 'It has machines'),
    hasServices: true,
    hasJointLog: true,
  };
  await runMachines(
    'controller',
    { ...scenario, machines: plan },
    {
      ...{
        steerMachines,
        isStrict: false,
        keepsEvents: false,
        recordsRest: false,
        turnsMax: Infinity,
      },
      onLinkFrame: (to, frame) => {
        if (to !== countedHost) return;
        received.messages += 1;
        received.bytes += serialize(frame).length;
      },
    },
  );
  return must(counts, 'The window has passed');
}
