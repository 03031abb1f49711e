import { machineOfWorker } from '@stormglass/core';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { WorkerIds } from './worker-ids.ts';

test("a machine's workers have its numbers, each once, and only a sixteenth is refused", () => {
  const step = fc.record({ isExtra: fc.boolean(), leaves: fc.option(fc.nat(), { freq: 2 }) });
  fc.assert(
    fc.property(fc.array(step, { minLength: 80, maxLength: 200 }), (steps) => {
      const ids = new WorkerIds('m3');
      const live = new Map<string, boolean>();
      for (const { isExtra, leaves } of steps) {
        const id = ids.take(isExtra);
        expect(id === undefined).toBe(live.size === 15);
        if (id !== undefined) {
          expect([machineOfWorker(id), id === 'w32', live.has(id)]).toEqual(['m3', false, false]);
          live.set(id, isExtra);
        }
        if (leaves === null) continue;
        const [left, wasExtra] = [...live][leaves % live.size]!;
        live.delete(left);
        ids.release(left, wasExtra);
      }
    }),
  );
});
