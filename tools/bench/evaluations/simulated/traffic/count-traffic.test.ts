import { expect, test } from 'vitest';
import { countTraffic } from './count-traffic.ts';

const size = { machines: 2, callersPerMachine: 4, callsPerCaller: 10 };

test('a warm call that only reads asks the engine nothing, and calls that write share statements', async () => {
  expect(await countTraffic({ ...size, load: 'read' })).toMatchObject({ calls: 80, statements: 0 });
  const { statements } = await countTraffic({ ...size, load: 'write' });
  expect(statements).toBeGreaterThan(0);
  expect(statements).toBeLessThan(80);
});
