import { expect, onTestFinished, test, vi } from 'vitest';
import { analyzeFunction } from './analyze-function.ts';
import { createIsolateHost } from './isolate-host.ts';

test('a loop that logs ends at its time limit, even when the host takes no more of its lines', async () => {
  // V8's timer is far away. Only the host's clock reaches the limit, with the last line that the host keeps.
  const timeoutMs = 600_000;
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const source = `export default () => {
    for (const end = Date.now() + 60_000; Date.now() < end; ) console.log('x');
  }`;
  const analyzed = analyzeFunction({ name: 'f', source, version: 1, timeoutMs, memoryMb: 32 });
  if (!analyzed.ok) throw new Error(analyzed.failure.detail);
  const host = createIsolateHost();
  onTestFinished(() => host.close());
  const outcome = await new Promise((finished) =>
    host.start(
      { id: 'run/f', definition: analyzed.value, arguments: [] },
      {
        request: () => expect.unreachable(),
        log: (level) => void (level === 'warn' && vi.advanceTimersByTime(timeoutMs + 100)),
        finished,
      },
    ),
  );
  expect(outcome).toMatchObject({
    failure: { type: 'timeout', detail: expect.stringContaining('ran longer than 600000 ms') },
  });
});
