// Which invocations the server retains without a history, and what a failure to record one does.
import { expect, test, vi } from 'vitest';
import { makeTestService, requestFor, startWithoutWorkers } from '../testkit/test-service.ts';

const RETAINED = 10_000;

test('invocations are evicted in order of completion, not of start', async () => {
  const cluster = await startWithoutWorkers();
  const { service } = await makeTestService(cluster);
  const long = service.submit(requestFor('one'), undefined, false);
  const others = Array.from({ length: RETAINED + 1 }, () =>
    service.submit(requestFor('unknown'), undefined, false),
  );
  const ids = service
    .all()
    .map(({ id }) => id)
    .toReversed();
  await Promise.all(others);
  await cluster.workers.add();
  await long;
  expect(service.find(ids[0]!)?.answer?.results).toEqual(new Map([['one', '1']]));
  expect(ids.filter((id) => service.find(id) === undefined)).toEqual(ids.slice(1, 3));
});

test('a bug while a run is recorded is reported, and changes no answer', async () => {
  const bug = new RangeError('Invalid string length');
  const onBug = vi.fn<(error: unknown) => void>();
  const cluster = await startWithoutWorkers();
  const { service } = await makeTestService(cluster, undefined, {
    onBug,
    onSettled: () => {
      throw bug;
    },
  });
  await service.submit(requestFor('one'), undefined, true);
  const settled = service.whenSettled(service.all()[0]!.id);
  await cluster.workers.add();
  expect((await settled)?.results).toEqual(new Map([['one', '1']]));
  expect(onBug.mock.calls).toEqual([[bug]]);
});
