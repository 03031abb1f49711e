// The system's ports in real time, and in two processes.
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { monotonicNs, nodeTimers, systemClock } from './system-ports.ts';

test('two processes agree on the time since the start of the cluster', () => {
  const startedAtNs = monotonicNs() - 5_000_000_000n;
  const clock = systemClock(startedAtNs);
  const beforeUs = clock.nowUs();
  const program = `
    import { systemClock } from ${JSON.stringify(new URL('system-ports.ts', import.meta.url).href)};
    process.stdout.write(String(systemClock(${startedAtNs}n).nowUs()));
  `;
  const elsewhereUs = Number(
    execFileSync(process.execPath, ['--input-type=module', '-e', program], { encoding: 'utf8' }),
  );
  expect(elsewhereUs).toBeGreaterThanOrEqual(beforeUs);
  expect(elsewhereUs).toBeLessThanOrEqual(clock.nowUs());
  expect(beforeUs).toBeGreaterThanOrEqual(5_000_000);
});

test('a wake runs as a turn of its own, unless it was cancelled', async () => {
  const woken: string[] = [];
  const last = Promise.withResolvers<undefined>();
  nodeTimers.after(0, () => woken.push('first'));
  const cancel = nodeTimers.after(0, () => woken.push('cancelled'));
  nodeTimers.after(2 ** 40, () => woken.push('in a thousand years'))();
  nodeTimers.after(1, () => last.resolve(undefined));
  cancel();
  expect(woken).toEqual([]);
  await last.promise;
  expect(woken).toEqual(['first']);
});
