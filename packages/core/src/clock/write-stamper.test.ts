// The timestamps of writers on the machines of a cluster.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { firstNumberOf, gatewayWriterOf, machineIdOf, MACHINES_MAX } from '../base/machine.ts';
import { nextTimestamp, wallMsOf } from './hybrid-clock.ts';
import { writeStamper } from './write-stamper.ts';

const NOW_MS = Date.UTC(2026, 0, 1);

test('[LWW6] no two writers of 32 machines produce the same timestamp, in one instant or after reading one version', () => {
  const machines = Array.from({ length: MACHINES_MAX }, (_, at) => machineIdOf(at + 1));
  const stampers = machines.flatMap((machine) =>
    Array.from({ length: 16 }, (_, at) =>
      writeStamper(
        at === 0 ? gatewayWriterOf(machine, '9era42') : `w${firstNumberOf(machine) + at}.3~9era42`,
        machine,
      ),
    ),
  );
  const ahead = nextTimestamp(0, NOW_MS + 5_000);
  const issued = stampers.flatMap((stamper) =>
    [0, 0, ahead].map((seen) => stamper.next('k', seen, NOW_MS)),
  );
  expect(new Set(issued).size).toBe(3 * 512);
});

test('[LWW4] a burst over many keys does not run ahead of the clock, even if it writes each twice', () => {
  const stamper = writeStamper('w17.1', 'm2');
  const issued = Array.from({ length: 10_000 }, (_, at) =>
    stamper.next(`k${at}`, stamper.next(`k${at}`, 0, NOW_MS), NOW_MS),
  );
  expect(wallMsOf(Math.max(...issued))).toBe(NOW_MS);
});

test('[LWW4] a write is stamped above the key’s earlier writes and all observed ones, whatever the clock does', () => {
  const step = fc.record({
    key: fc.constantFrom('a', 'b'),
    ticks: fc.nat(20_000),
    observed: fc.nat(10_000),
    seen: fc.nat(10_000),
    others: fc.constantFrom(0, 0, 1_100),
  });
  fc.assert(
    fc.property(fc.array(step), fc.constantFrom('m1', undefined), (steps, machine) => {
      const stamper = writeStamper('w1.1', machine);
      const last = new Map<string, number>();
      for (const { key, ticks, observed, seen, others } of steps) {
        stamper.observe(observed);
        for (let other = 0; other < others; other += 1) stamper.next(`o${other}`, 0, ticks / 4_096);
        const next = stamper.next(key, seen, ticks / 4_096);
        expect(next).toBeGreaterThan(
          Math.max(stamper.observed, seen, ticks - 1, last.get(key) ?? 0),
        );
        last.set(key, next);
      }
    }),
  );
});
