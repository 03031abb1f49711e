import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { runInNewContext } from 'node:vm';
import { planFunction } from '@stormglass/functions/source';
import { expect, onTestFinished, test, vi } from 'vitest';
import { builderLoaderOf } from './load-builder.ts';

const builder = await builderLoaderOf({ folder: '/no-packages', isOffline: true })();

/** The function's result, or the type of the build's failure. */
async function resultOf(shared: string): Promise<unknown> {
  const source = 'import { value } from "./shared.js"; export default () => value';
  const planned = planFunction({ name: 'f', version: 0, source, files: { 'shared.js': shared } });
  if (!planned.ok || planned.value.plan === undefined) throw new Error('nothing to build');
  const built = await builder.build(planned.value.plan, [], false);
  if (!built.ok) return built.failure.type;
  return runInNewContext(`${built.value.artifact.code};module.exports()`, { module: {} });
}

test('builds that come together share a process, and each gets its own artifact or failure', async () => {
  expect(await resultOf('export const value = 0')).toBe(0);
  const onSpawn = vi.fn<() => void>();
  subscribe('child_process', onSpawn);
  onTestFinished(() => void unsubscribe('child_process', onSpawn));
  const texts = ['export const value = 1', 'export const other = 2', 'export const value = 3'];
  expect(await Promise.all(texts.map(resultOf))).toEqual([1, 'syntax-error', 3]);
  expect(onSpawn).toHaveBeenCalledOnce();
});
