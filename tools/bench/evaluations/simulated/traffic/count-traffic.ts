/**
 * Counts the messages and the engine's statements that calls cause in a calm cluster of machines.
 */
import { must } from '@stormglass/core';
import { FAULT_FREE_SCENARIO, type Scenario } from '@stormglass/simulator';
import { type MachinesHandle, runMachines } from '@stormglass/simulator/machines';
import { get, merge, put } from '@stormglass/simulator/script';

export const LOADS = ['idle', 'read', 'write', 'write 3 keys', 'hot counter'] as const;
export type Load = (typeof LOADS)[number];

const STORAGE_NODES = 32;
/** Time for the caches to fill, and for the engine's stores to be measured. */
const WARM_UP_MS = 12_000;
const WINDOW_MS = 2_000;

export interface TrafficOptions {
  readonly machines: number;
  readonly load: Load;
  readonly callersPerMachine: number;
  readonly callsPerCaller: number;
}

/** The counts of a window of at least two seconds that includes all calls. */
export interface Traffic {
  readonly calls: number;
  readonly seconds: number;
  /** Between roles, also within a process. */
  readonly messages: number;
  /** The messages that crossed a link between machines. */
  readonly linkMessages: number;
  readonly beats: number;
  /** All other statements. */
  readonly statements: number;
}

function* call(load: unknown, own: unknown) {
  const key = String(own);
  if (load === 'hot counter') yield* merge('hot', { kind: 'counter', add: 1 });
  else yield* get(key);
  if (load === 'write' || load === 'write 3 keys') yield* put(key, 1);
  if (load === 'write 3 keys') for (const more of ['b', 'c']) yield* put(`${key} ${more}`, 1);
}

export const scenarioOf = (count: number): Scenario => ({
  ...FAULT_FREE_SCENARIO,
  storages: Array.from({ length: STORAGE_NODES }, (_, index) => `s${index + 1}`),
  functions: [{ name: 'call', parameters: ['load', 'own'], script: call }],
  diskUs: { min: 1_000, max: 1_400 },
  machines: { count, leaseMs: 4_000, faults: [] },
});

/**
 * Each caller stays with one machine and has keys of its own. It calls again as soon as it has its
 * answer.
 */
async function callAll({ machines }: MachinesHandle, options: TrafficOptions, round: string) {
  const { load, callersPerMachine, callsPerCaller } = options;
  const callers = machines.serving.flatMap(({ serving }, machine) =>
    Array.from({ length: callersPerMachine }, async (_, caller) => {
      const own = `${machine}-${caller}`;
      const given = new Map(
        Object.entries({ load, own }).map(([name, text]) => [
          name,
          { value: JSON.stringify(text) },
        ]),
      );
      for (let count = 0; count < callsPerCaller; count += 1) {
        const { failure } = await must(serving, 'It serves').client.invoke({
          invocation: `${round}-${own}-${count}`,
          target: { function: 'call' },
          arguments: new Map([['call', given]]),
          consistency: 'causal',
          trace: false,
        });
        if (failure !== undefined) throw new Error(failure.detail);
      }
    }),
  );
  await Promise.all(callers);
  return callers.length * callsPerCaller;
}

export async function countTraffic(options: TrafficOptions): Promise<Traffic> {
  const counts = { messages: 0, linkMessages: 0, beats: 0, statements: 0 };
  let traffic: Traffic | undefined;
  const steerMachines = async (handle: MachinesHandle): Promise<void> => {
    const { queue } = handle;
    const play = async (round: string) =>
      options.load === 'idle' ? 0 : callAll(handle, options, round);
    await play('warm');
    await queue.wait(WARM_UP_MS);
    Object.assign(counts, { messages: 0, linkMessages: 0, beats: 0, statements: 0 });
    const startUs = queue.nowUs;
    const [calls] = await Promise.all([play('counted'), queue.wait(WINDOW_MS)]);
    traffic = { ...counts, calls, seconds: (queue.nowUs - startUs) / 1e6 };
  };
  await runMachines('traffic', scenarioOf(options.machines), {
    steerMachines,
    isStrict: false,
    keepsEvents: false,
    recordsRest: false,
    turnsMax: Infinity,
    onDelivery: () => void (counts.messages += 1),
    onLinkMessage: () => void (counts.linkMessages += 1),
    onStatement: (_, kind) => void (counts[kind === 'beat' ? 'beats' : 'statements'] += 1),
  });
  return must(traffic, 'The window has passed');
}
