import { setImmediate as turn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { Context } from './context.ts';
import { callBatch, warmUp } from './warm-up.ts';

test('the sides get the same calls in turns, and the first thousand from the clients of the measurement', async () => {
  const batches: string[] = [];
  const first = await warmUp(['a', 'b'], { calls: 5_500, clients: 1 }, async (side, batch) =>
    batches.push(`${side} ${batch.calls}/${batch.clients}`),
  );
  expect(batches.join()).toBe('a 1000/1,b 1000/1,a 4000/8,b 4000/8,a 500/8,b 500/8');
  expect([...first.values()]).toMatchObject([{ calls: 1_000 }, { calls: 1_000 }]);
});

test('a batch has exactly its calls, and none begins after a failure', async () => {
  let calls = 0;
  await callBatch({ calls: 100, clients: 32 }, async () => (calls += 1));
  expect(calls).toBe(100);
  const failing = callBatch({ calls: 100, clients: 4 }, async (client) => {
    calls += 1;
    if (client === 0) throw new Error('wrong answer');
    await turn();
  });
  await expect(failing).rejects.toThrow('wrong answer');
  await turn();
  await turn();
  expect(calls).toBe(104);
});

test('a contestant that fails in its warm-up has no figure and no turn', async () => {
  const context = new Context(false, () => undefined);
  const calls = { good: 0, bad: 0 };
  const contestants = (['good', 'bad'] as const).map((name) => ({
    name,
    call: async () => {
      calls[name] += 1;
      if (calls.bad > 1_000 && name === 'bad') throw new Error('wrong answer');
    },
  }));
  await context.warmUp(contestants, { calls: 9_000, clients: 1 });
  expect(calls.good).toBe(9_000);
  expect(calls.bad).toBeLessThan(1_010);
  expect(context.warmUps).toMatchObject([{ calls: 9_000, first: [{ name: 'good' }] }]);
  const turns = await context.inTurns(contestants, 1, async ({ name }) => name);
  expect([...turns.values()]).toEqual([['good']]);
});
