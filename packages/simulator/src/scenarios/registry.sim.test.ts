// X5: registering and deleting functions and DAGs. A function stays warm where it has run,
// independently of any DAG. Several sinks are allowed. Only one scheduler runs at a time.
import type { Failure } from '@stormglass/core';
import { expect, test } from 'vitest';
import { runSimulation, type SimulationHandle } from '../run/run-simulation.ts';
import { FAULT_FREE_SCENARIO, type Scenario, type ScenarioDag } from '../schedule/scenario.ts';
import { put, work } from '../world/script.ts';

const chain = (name: string, functions: readonly string[]): ScenarioDag => ({
  name,
  nodes: functions.map((called, index) => ({ id: `n${index}`, function: called })),
  edges: functions
    .slice(1)
    .map((_, index) => ({ from: `n${index}`, to: `n${index + 1}`, parameter: 'before' })),
});

const registered: Scenario = {
  ...FAULT_FREE_SCENARIO,
  functions: ['f', 'g', 'h'].map((name) => ({
    name,
    parameters: ['before'],
    *script(before) {
      yield* work(1);
      const after = `${typeof before === 'string' ? before : ''}${name}`;
      yield* put('d1', after);
      return after;
    },
  })),
  dags: [chain('d1', ['f', 'g']), chain('d2', ['g', 'h']), chain('twice', ['f', 'f', 'g'])],
};

async function call({ cluster, queue }: SimulationHandle, dag: string): Promise<unknown> {
  const answer = await cluster.client.invoke({
    invocation: `${dag} at ${queue.nowUs}`,
    target: { dag },
    arguments: new Map(),
    consistency: 'causal',
    trace: true,
  });
  return answer.failure?.type ?? Object.fromEntries(answer.results);
}

const play = (steer: (handle: SimulationHandle) => Promise<void>): Promise<unknown> =>
  runSimulation('1', registered, { steer });

test('X5 a deleted DAG leaves another one with the same function alone', async () => {
  await play(async (handle) => {
    const { client } = handle.cluster;
    expect(await call(handle, 'd1')).toEqual({ n1: '"fg"' });
    expect((await client.register({ type: 'delete-dag', name: 'd1' })).failure).toBeUndefined();
    expect(await call(handle, 'd1')).toBe('dag-not-found');
    expect(await call(handle, 'd2')).toEqual({ n1: '"gh"' });
    const inUse = await client.register({ type: 'delete-function', name: 'g' });
    expect(inUse.failure).toMatchObject({ type: 'function-in-use', function: 'g' });
    await client.register({ type: 'delete-dag', name: 'd2' });
    await client.register({ type: 'delete-dag', name: 'twice' });
    expect((await client.register({ type: 'delete-function', name: 'g' })).failure).toBeUndefined();
  });
});

test('X5 one function at two nodes runs at both', async () => {
  await play(async (handle) => {
    expect(await call(handle, 'twice')).toEqual({ n2: '"ffg"' });
  });
});

test('X5 a cycle and an unknown function are refused with typed errors, two sinks are not', async () => {
  await play(async (handle) => {
    const refusal = async (dag: ScenarioDag): Promise<Failure['type'] | undefined> => {
      const { name, nodes, edges } = dag;
      const args = { name, nodes: [...nodes], edges: [...edges], version: 0 };
      return (await handle.cluster.client.register({ type: 'put-dag', dag: args })).failure?.type;
    };
    const nodes = [
      { id: 'a', function: 'f' },
      { id: 'b', function: 'g' },
      { id: 'c', function: 'h' },
    ];
    const edge = (from: string, to: string) => ({ from, to, parameter: 'before' });
    expect(await refusal({ name: 'cycle', nodes, edges: [edge('a', 'b'), edge('b', 'a')] })).toBe(
      'dag-cycle',
    );
    expect(await refusal(chain('unknown', ['f', 'nowhere']))).toBe('unknown-function');
    expect(
      await refusal({ name: 'sinks', nodes, edges: [edge('a', 'b'), edge('a', 'c')] }),
    ).toBeUndefined();
    expect(await call(handle, 'sinks')).toEqual({ b: '"fg"', c: '"fh"' });
  });
});

test('X5 a key with the name of a DAG does not disturb it', async () => {
  await play(async (handle) => {
    const { client } = handle.cluster;
    await client.put('d1', '"a user"');
    expect(await call(handle, 'd1')).toEqual({ n1: '"fg"' });
    await client.delete('d1');
    expect(await call(handle, 'd1')).toEqual({ n1: '"fg"' });
  });
});

test('X5 an invocation survives the deletion of its DAG, and its functions stay warm', async () => {
  await play(async (handle) => {
    const { cluster, wait } = handle;
    const pinned = (): readonly string[] =>
      ['w1', 'w2'].filter((worker) => cluster.pinnedFunctionsOf(worker).has('g'));
    expect(await call(handle, 'd1')).toEqual({ n1: '"fg"' });
    const before = pinned();
    expect(before).toHaveLength(1);
    const running = call(handle, 'd2');
    await wait(1);
    for (const name of ['d1', 'd2']) {
      expect((await cluster.client.register({ type: 'delete-dag', name })).failure).toBeUndefined();
    }
    expect(await call(handle, 'd2')).toBe('dag-not-found');
    expect(await running).toEqual({ n1: '"gh"' });
    expect(pinned()).toEqual(before);
    expect(await call(handle, 'twice')).toEqual({ n2: '"ffg"' });
    expect(pinned()).toEqual(before);
  });
});

test('X5 a DAG that one scheduler has registered is called at the next one immediately', async () => {
  for (const seed of ['1', '2', '3']) {
    await runSimulation(
      seed,
      { ...registered, sharesMachine: true },
      {
        steer: async (handle) => {
          const { cluster } = handle;
          const { name, nodes, edges } = chain('d3', ['h', 'g', 'f']);
          const dag = { name, nodes: [...nodes], edges: [...edges], version: 0 };
          const { failure } = await cluster.client.register({ type: 'put-dag', dag });
          expect(failure).toBeUndefined();
          handle.server.crash(1);
          await cluster.connect();
          expect(await call(handle, 'd3')).toEqual({ n2: '"hgf"' });
        },
      },
    );
  }
});
