// Functions and DAGs on the machines of a cluster.
import type { FunctionDefinition } from '@stormglass/core';
import { expect, test } from 'vitest';
import { BYTES_PER_TURN_MAX } from '../limits.ts';
import type { RegistryChange } from '../protocol/values/registry-change.ts';
import { MachineStage, type StagedMachine } from '../testkit/machine-stage.ts';

async function threeMachines() {
  const stage = new MachineStage();
  const [a, b, c] = [await stage.start(), await stage.start(), await stage.start()];
  return { stage, a, b, c };
}

const put = (name: string, source: string): RegistryChange => {
  const code = { language: 'javascript', source, javascript: '' } as const;
  const limits = { timeoutMs: 1_000, memoryMb: 32 };
  const definition: FunctionDefinition = { name, version: 0, parameters: [], ...code, ...limits };
  return { type: 'put-function', definition };
};

const register = ({ ready }: StagedMachine, change: RegistryChange) =>
  ready.client.register(change);
const sourcesOn = (...machines: StagedMachine[]) =>
  machines.map(({ ready }) => ready.client.registry.function('f')?.source);
const losesRegistry: StagedMachine['loses'] = (_to, { type }) => type === 'scheduler.follow';

async function nextController(stage: MachineStage, ...machines: StagedMachine[]) {
  await stage.until(() => machines.some(({ controllerTerm }) => controllerTerm !== undefined));
  const next = machines.find(({ controllerTerm }) => controllerTerm !== undefined)!;
  await stage.result(next.ready.client.whenRegistryIsCurrent());
  return next;
}

test('[CTL1] a change is acknowledged when every machine has applied it or has ended', async () => {
  const { stage, a, b, c } = await threeMachines();
  const answered: number[] = [];
  const change = (source: string) =>
    void register(a, put('f', source)).then(({ version }) => answered.push(version));
  c.loses = losesRegistry;
  change('one');
  await stage.advance(1_000);
  expect([answered, sourcesOn(b, c)]).toEqual([[], ['one', undefined]]);
  c.loses = () => false;
  await stage.until(() => answered.length === 1);
  expect(sourcesOn(a, b, c)).toEqual(['one', 'one', 'one']);
  c.kill();
  change('two');
  await stage.until(() => answered.length === 2);
  expect(a.machine.view().machines).toHaveLength(2);
  expect(await stage.result(register(b, put('f', 'three')))).toMatchObject({
    failure: { type: 'unavailable' },
  });
  expect(sourcesOn(a, b)).toEqual(['two', 'two']);
});

test('[CTL1] every machine evicts a retired version, and a repeated message brings none back', async () => {
  const { stage, a, b } = await threeMachines();
  b.send('scheduler', {
    type: 'scheduler.worker',
    worker: 'w17',
    executors: ['w17/e1'],
    status: 'joined',
  });
  await stage.result(register(a, put('f', 'one')));
  const old = a.sent.findLast(({ to }) => to === 'scheduler/m2')!;
  await stage.result(register(a, put('f', 'two')));
  await stage.result(register(a, { type: 'delete-function', name: 'f' }));
  a.send(old.to, old.message);
  await stage.advance(10);
  expect(sourcesOn(b)).toEqual([undefined]);
  const evicted = b.sent.flatMap(({ message }) =>
    message.type === 'executor.evict' ? message.versionIds : [],
  );
  expect(evicted).toEqual(['f@1', 'f@2']);
});

test('[CTL2] a machine that joins gets a registry of several messages, and a change made meanwhile', async () => {
  const stage = new MachineStage();
  const a = await stage.start();
  for (const name of ['f', 'g', 'h'])
    await stage.result(register(a, put(name, name.repeat(BYTES_PER_TURN_MAX))));
  const b = stage.launch();
  b.loses = (_to, message) => message.type === 'scheduler.follow' && message.copy === 'end';
  await stage.advance(1_000);
  const changed = register(a, put('f', 'new'));
  await stage.advance(1_000);
  expect(b.started).toBeUndefined();
  b.loses = () => false;
  await stage.result(changed);
  expect(
    b.ready.client.registry
      .functions()
      .map(({ source }) => source.slice(0, 3))
      .toSorted(),
  ).toEqual(['ggg', 'hhh', 'new']);
});

test('[CTL2] a change that a controller saved but did not send reaches all machines from the next controller', async () => {
  const { stage, a, b, c } = await threeMachines();
  await stage.result(register(a, put('f', 'one')));
  b.loses = c.loses = losesRegistry;
  void register(a, { type: 'delete-function', name: 'f' });
  await stage.advance(100);
  a.kill();
  b.loses = c.loses = () => false;
  expect(sourcesOn(b, c)).toEqual(['one', 'one']);
  await nextController(stage, b, c);
  expect(sourcesOn(b, c)).toEqual([undefined, undefined]);
});

test('[CTL3] a late change of a deposed controller has no effect', async () => {
  const { stage, a, b, c } = await threeMachines();
  await stage.result(register(a, put('f', 'one')));
  await stage.result(register(a, { type: 'delete-function', name: 'f' }));
  // Reuse the message for a name that has never been written, as if it had been in flight since then.
  const { to, message } = a.sent.find((one) => one.message.type === 'storage.merge')!;
  if (message.type !== 'storage.merge') throw new Error('It was found by its type');
  const [[, capsule]] = message.writes as [(typeof message.writes)[number]];
  a.kill();
  const next = await nextController(stage, b, c);
  const other = next === b ? c : b;
  other.send(to, { ...message, writes: [['late', capsule]] });
  await stage.advance(100);
  next.kill();
  await nextController(stage, other);
  expect(other.ready.client.registry.functions()).toEqual([]);
});

test('[CTL4] a controller that joined after a delete does not reuse the deleted version number', async () => {
  const stage = new MachineStage();
  const a = await stage.start();
  await stage.result(register(a, put('f', 'one')));
  await stage.result(register(a, { type: 'delete-function', name: 'f' }));
  const b = await stage.start();
  a.kill();
  await nextController(stage, b);
  expect(await stage.result(register(b, put('f', 'again')))).toMatchObject({
    version: 2,
    created: true,
  });
});
