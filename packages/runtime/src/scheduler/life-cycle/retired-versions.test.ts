import { qualify } from '@stormglass/core';
import { expect, test } from 'vitest';
import type { MessageOf } from '../../protocol/role-message.ts';
import { startScheduler } from '../../testkit/scheduler-stage.ts';

function start(workers: number, space?: string) {
  const pool = startScheduler(workers);
  const { scheduler, stage } = pool;
  const envelope = { request: 1, from: 'client', space };
  const register = (change: MessageOf<'scheduler.register'>['change']): void => {
    scheduler.receive({ type: 'scheduler.register', ...envelope, change });
    for (const { request } of stage.take('storage.merge'))
      scheduler.receive({ type: 'storage.write-result', request, from: 's1', versions: [] });
  };
  const code = { language: 'javascript', source: '', javascript: '' } as const;
  const limits = { timeoutMs: 2_000, memoryMb: 32 };
  return {
    ...pool,
    put: (name: string) =>
      register({
        type: 'put-function',
        definition: { name, version: 0, parameters: [], ...code, ...limits },
      }),
    remove: (name: string) => register({ type: 'delete-function', name }),
    call: (name: string, invocation: string) =>
      scheduler.receive({
        type: 'scheduler.invoke',
        ...envelope,
        invocation,
        target: { function: name },
        arguments: new Map(),
        trace: false,
      }),
    /** The versions evicted since the last call, once per executor. */
    evicted: () => stage.take('executor.evict').flatMap(({ versionIds }) => versionIds),
  };
}

test('[SCHED14] an unused version is evicted everywhere when it is replaced or deleted', () => {
  const { put, remove, call, cancel, evicted } = start(2);
  put('f');
  call('f', 'first');
  cancel('first');
  expect(evicted()).toEqual([]);
  put('f');
  expect(evicted()).toEqual(['f@1', 'f@1']);
  remove('f');
  expect(evicted()).toEqual(['f@2', 'f@2']);
});

test('[SCHED14] a replaced version stays until the last invocation that uses it has ended', () => {
  const { put, call, cancel, evicted } = start(1);
  for (const name of ['f', 'g']) put(name);
  for (const id of ['first', 'second']) call('f', id);
  call('g', 'other');
  put('f');
  for (const id of ['new', 'newer']) call('f', id);
  for (const id of ['first', 'new']) cancel(id);
  expect(evicted()).toEqual([]);
  cancel('second');
  expect(evicted()).toEqual(['f@1']);
  for (const id of ['newer', 'other']) cancel(id);
  expect(evicted()).toEqual([]);
});

test('[SCHED14] an invocation that waits for a worker keeps its deleted function', () => {
  const { stage, put, remove, call, cancel, join, evicted } = start(0);
  put('f');
  call('f', 'waiting');
  remove('f');
  join('w1');
  expect(stage.take('executor.start')).toMatchObject([{ definitions: [{ name: 'f' }] }]);
  expect(evicted()).toEqual([]);
  cancel('waiting');
  expect(evicted()).toEqual(['f@1']);
});

test('[SPACE3] executors evict a space’s replaced version once its run has ended', () => {
  const { put, call, cancel, evicted } = start(2, 'a');
  put('f');
  call('f', 'first');
  put('f');
  call('f', 'second');
  expect(evicted()).toEqual([]);
  cancel('first');
  expect(evicted()).toEqual([qualify('a', 'f@1'), qualify('a', 'f@1')]);
});
