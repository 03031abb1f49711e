import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

const many = (length: number, itemOf: (name: string) => object) =>
  Array.from({ length }, (_, at) => itemOf(`n${at}`));

test('a bundle beyond a limit is refused with its size, the limit and no excerpt', async () => {
  await using server = await makeTestApp();
  const detailOf = async (parts: object): Promise<string> =>
    (await server.send('POST', '/api/v1/bundles', { stormglass: 1, ...parts })).json().detail;
  expect(await detailOf({ functions: [{ name: 'f', source: 'x'.repeat(600 * 1024) }] })).toMatch(
    /^functions\/0\/source: has 600 KB, and the limit is 512 KB\. [^x]*$/u,
  );
  expect(await detailOf({ functions: [{ name: 'f', source: 'ü'.repeat(600_000) }] })).toContain(
    'has 600,000 characters, and the limit is 524,288.',
  );
  expect(await detailOf({ functions: many(2_001, (name) => ({ name, source: '1' })) })).toContain(
    'functions: has 2,001 items, and the limit is 2,000.',
  );
  expect(await detailOf({ data: many(50_001, (key) => ({ key, value: 1 })) })).toMatch(
    /50,000 keys, and this bundle has 50,001\..*`stormglass backup`/u,
  );
  expect(await detailOf({ data: [{ key: 'k', value: 'x'.repeat(17 * 2 ** 20) }] })).toMatch(
    /at most 16 MB, and this body has 17\.0 MB\..*`stormglass backup`/u,
  );
});
