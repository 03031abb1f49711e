import type { FunctionDefinition } from '@stormglass/core';
import { expect, test } from 'vitest';
import type { FunctionHost } from '@stormglass/runtime';
import { CallGuard } from './call-guard.ts';

const definition: FunctionDefinition = {
  name: 'f',
  version: 1,
  language: 'javascript',
  source: '',
  javascript: '',
  parameters: [],
  timeoutMs: 1_000,
  memoryMb: 8,
};

interface Scene {
  /** Runs a call that keeps the thread for so long; what was said before it, in order. */
  readonly call: (durationMs: number, change?: Partial<FunctionDefinition>) => readonly string[];
  readonly world: { nowMs: number; hasMessages: boolean };
}

function newScene(): Scene {
  const world = { nowMs: 0, hasMessages: false };
  const said: string[] = [];
  const guard = new CallGuard({
    nowMs: () => world.nowMs,
    hasMessages: () => world.hasMessages,
    flush: () => said.push('flush'),
  });
  let before: readonly string[] = [];
  const host: FunctionHost = {
    start: (call, listener) => {
      before = said.splice(0);
      world.nowMs += Number(call.id);
      listener.finished({ status: 'returned', value: undefined });
    },
    cancel: () => undefined,
    pinnedFunctions: () => ['f'],
    close: () => undefined,
  };
  const guarded = guard.wrap(host);
  const listener = { request: () => undefined, log: () => undefined, finished: () => undefined };
  const call: Scene['call'] = (durationMs, change) => {
    const changed = { ...definition, ...change };
    guarded.start({ id: String(durationMs), definition: changed, arguments: [] }, listener);
    return before;
  };
  return { call, world };
}

test('first calls and calls after a long one are told before they run, short ones are not', () => {
  const { call } = newScene();
  expect(call(1)).toEqual(['flush']);
  expect(call(1)).toEqual([]);
  expect(call(50)).toEqual([]);
  expect(call(1)).toEqual(['flush']);
  expect(call(1)).toEqual([]);
  expect(call(1, { version: 2 })).toEqual(['flush']);
});

test('a message that another process waits for waits for short calls, but only for a moment', () => {
  const { call, world } = newScene();
  call(1);
  world.hasMessages = true;
  expect(call(1)).toEqual([]);
  expect(call(1)).toEqual(['flush']);
});
