/**
 * Drafts in a limited space. Loading the builder starts a process.
 */
import { succeed } from '@stormglass/core';
import { expect, test, vi } from 'vitest';
import { TEST_SETTINGS } from '../../testkit/test-app.ts';
import { makeTestClass } from '../../testkit/test-class.ts';

test('a draft keeps to the limits of a space', async () => {
  await using room = await makeTestClass();
  const { send } = await room.join('edit', 'Ann');
  const run = async (draft: object) =>
    (await send('POST', '/dags/fresh/invocations', { draft })).json();
  const dag = { nodes: [{ id: 'a', function: 'f', timeoutMs: 60_000 }] };
  const f = { name: 'f', source: 'export default () => 1', timeoutMs: 60_000, memoryMb: 512 };
  const { invocation } = await run({ dag, functions: [f] });
  expect((await send('GET', `/invocations/${invocation}/program`)).json()).toMatchObject({
    dag: { nodes: [{ timeoutMs: 2_000 }] },
    functions: [{ timeoutMs: 2_000, memoryMb: 32 }],
  });

  // Only packages make a real artifact this large.
  const artifact = { code: ' '.repeat(4_000_000), map: '{}', packageBytes: {} };
  using build = vi
    .spyOn(await TEST_SETTINGS.loadBuilder(), 'build')
    .mockResolvedValue(succeed({ artifact, packages: undefined }));
  const source = "import big from './big.js'; export default () => big";
  const files = { 'big.js': 'export default 1' };
  const functions = ['f', 'g', 'h', 'i', 'j'].map((name) => ({ name, source, files }));
  expect(await run({ dag, functions })).toMatchObject({ type: 'space-full', limit: 'bytes' });
  expect(build).toHaveBeenCalledTimes(functions.length);
});
