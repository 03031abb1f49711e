import type { FunctionDefinition } from '@stormglass/core';
import type { FunctionHost } from '@stormglass/runtime';
import { expect, test } from 'vitest';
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
  /** Runs a call of this duration and returns the actions before it, in order. */
  readonly call: (durationMs: number, change?: Partial<FunctionDefinition>) => readonly string[];
  readonly state: { nowMs: number; hasMessages: boolean };
}

function newScene(): Scene {
  const state = { nowMs: 0, hasMessages: false };
  const said: string[] = [];
  const guard = new CallGuard({
    nowMs: () => state.nowMs,
    hasMessages: () => state.hasMessages,
    flush: () => said.push('flush'),
  });
  let before: readonly string[] = [];
  const host: FunctionHost = {
    start: (call, listener) => {
      before = said.splice(0);
      state.nowMs += Number(call.id);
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
  return { call, state };
}

test('links are flushed before a first call and after a long one, but not before a short one', () => {
  const { call } = newScene();
  expect(call(1)).toEqual(['flush']);
  expect(call(1)).toEqual([]);
  expect(call(50)).toEqual([]);
  expect(call(1)).toEqual(['flush']);
  expect(call(1)).toEqual([]);
  expect(call(1, { version: 2 })).toEqual(['flush']);
});

test('a buffered message waits only briefly behind short calls', () => {
  const { call, state } = newScene();
  call(1);
  state.hasMessages = true;
  expect(call(1)).toEqual([]);
  expect(call(1)).toEqual(['flush']);
});
