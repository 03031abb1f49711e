import { CONTROLLER } from '@stormglass/runtime';
import type { MachinesHandle } from '@stormglass/simulator/machines';
import { expect, test } from 'vitest';
import { countController } from './count-controller.ts';

const size = { machines: 3, seconds: 0.064 };

/** The log, read afterwards, has each run whole, with its merge between its write and its end. */
async function inspect({ machines }: MachinesHandle): Promise<void> {
  const { jointLog, all } = machines.holderOf(CONTROLLER)!.services!;
  const { runs } = await all.runs.list({ targets: [] }, 1_000);
  expect(runs).toHaveLength(3 * 64);
  const order = ['invocation.started', 'cache.write', 'storage.merged', 'invocation.finished'];
  for (const { id } of runs) {
    const kinds = jointLog!.log.trace(id).map(({ kind }) => kind);
    expect(kinds.filter((kind) => order.includes(kind))).toEqual(order);
  }
  expect(jointLog!.eventsHandled).toBeGreaterThan(order.length * runs.length);
}

test("unwatched, the controller's work does not grow with the calls of other machines", async () => {
  const few = await countController({ ...size, callsPerSecond: 250, isWatched: false });
  const many = await countController({ ...size, callsPerSecond: 1_000, isWatched: false, inspect });
  expect(many.foreignCalls).toBe(4 * few.foreignCalls);
  expect([few.items, many.items]).toEqual([0, 0]);
  expect(many.messages).toBeLessThan(1.3 * few.messages);
});
