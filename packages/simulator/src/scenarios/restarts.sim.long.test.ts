// Restarts of attempts, in drawn scenarios.
import { describe, expect, test } from 'vitest';
import { runSimulation } from '../run/run-simulation.ts';
import { WIDE } from '../workload/workload-shapes.ts';
import { drawScenario } from '../workload/workload.ts';

describe('in a world without faults', () => {
  const seeds = 60;
  test.each(['repeatable-read', 'causal-cut'] as const)(
    '[SCHED5] %s: pinned versions resolve conflicts, so no invocation runs out of attempts',
    async (level) => {
      let conflicts = 0;
      for (let seed = 1; seed <= seeds; seed += 1) {
        const drawn = drawScenario(`${seed}`, level, WIDE);
        const network = { ...drawn.network, lossShare: 0 };
        const scenario = { ...drawn, network, faults: [] };
        const { history, events } = await runSimulation(`${seed}`, scenario);
        const asked = new Map<string, string[]>();
        for (const { event } of events) {
          if (event.kind !== 'invocation.started' || event.cause === undefined) continue;
          const [, key] = / read (\S+) in incompatible versions/u.exec(event.cause) ?? [];
          if (key === undefined) continue;
          asked.set(event.invocation, [...(asked.get(event.invocation) ?? []), key]);
          conflicts += 1;
        }
        // At causal-cut another key may need a newer version of it than the one that was pinned.
        const timesMax = level === 'repeatable-read' ? 1 : 3;
        for (const keys of asked.values()) {
          for (const key of keys)
            expect(keys.filter((other) => other === key).length).toBeLessThanOrEqual(timesMax);
        }
        for (const entry of history) {
          if (entry.kind === 'answer') expect(entry.failure).not.toBe('unavailable');
        }
      }
      expect(conflicts).toBeGreaterThan(seeds / 6);
    },
    240_000,
  );
});
