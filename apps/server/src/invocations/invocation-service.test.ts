// Which invocations the server retains without a history.
import { expect, test } from 'vitest';
import { makeTestService, requestFor } from '../testkit/test-service.ts';

const RETAINED = 10_000;

test('invocations are evicted in order of completion, not of start', async () => {
  const { cluster, service } = await makeTestService();
  const long = service.submit(requestFor('one'), undefined, false);
  const others = Array.from({ length: RETAINED + 1 }, () =>
    service.submit(requestFor('unknown'), undefined, false),
  );
  const ids = service
    .all()
    .map(({ id }) => id)
    .toReversed();
  await Promise.all(others);
  await cluster.supervisor.addWorker();
  await long;
  expect(service.find(ids[0]!)?.answer?.results).toEqual(new Map([['one', '1']]));
  expect(ids.filter((id) => service.find(id) === undefined)).toEqual(ids.slice(1, 3));
});
