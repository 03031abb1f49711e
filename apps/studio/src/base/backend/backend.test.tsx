import React from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { afterAll, expect, test, vi } from 'vitest';
import { loadFunctions, useFunctions } from '../document/function-store.ts';
import { NodeRunBody } from '../run/marks/NodeRunBody.tsx';
import { type Backend, BackendContext } from './backend.ts';
import { runStoreOf } from './run-store.ts';
import { fakeBackend } from './testkit/fake-backend.ts';

// Outside a browser zustand's hook renders a store's initial state. These tests need its current state.
const currentState = vi
  .spyOn(React, 'useSyncExternalStore')
  .mockImplementation((_, read) => read());
afterAll(() => currentState.mockRestore());

/** A cluster with one function, and one worker that runs node `a` of invocation `i1` of DAG `d`. */
async function clusterWith(name: string, worker: string) {
  const functions = [
    {
      name,
      version: 1,
      language: 'javascript',
      parameters: [],
      optional: [],
      usesCloud: false,
      timeoutMs: 1_000,
      memoryMb: 64,
    },
  ];
  const backend = fakeBackend({
    request: async (_method, _path, { schema }) => {
      const parsed = schema.safeParse({ functions });
      if (!parsed.success) throw parsed.error;
      return { ok: true, value: parsed.data };
    },
  });
  backend.emit({
    type: 'events',
    events: [
      {
        kind: 'invocation.started',
        seq: 1,
        at: 1,
        invocation: 'i1',
        attempt: 1,
        dag: 'd',
        dagVersion: 1,
        consistency: 'lww',
        schedule: { a: { worker, executor: `${worker}/e1` } },
      },
    ],
  });
  runStoreOf(backend).show('d', undefined);
  await loadFunctions(backend);
  return backend;
}

function Pane() {
  const functions = useFunctions((state) => state.functions);
  return (
    <section>
      {[...(functions?.keys() ?? [])]}
      <NodeRunBody node={{ id: 'a' }} edges={[]} isSink width={208} print={13} />
    </section>
  );
}

/** Renders one page with a pane for each backend, and returns the text of each pane. */
const paneTexts = (...backends: Backend[]) =>
  renderToStaticMarkup(
    backends.map((backend, index) => (
      <BackendContext key={index} value={backend}>
        <Pane />
      </BackendContext>
    )),
  )
    .split('</section>', backends.length)
    .map((html) => html.replaceAll(/(?:<[^>]*>)+/gu, ' ').trim());

test('two backends in one page each show their own functions and events, even under equal ids', async () => {
  const left = await clusterWith('square', 'w1');
  const right = await clusterWith('cube', 'w2');
  expect(paneTexts(left, right)).toEqual([
    expect.stringMatching('^square waiting .* w1/e1$'),
    expect.stringMatching('^cube waiting .* w2/e1$'),
  ]);

  right.emit({
    type: 'events',
    events: [
      {
        kind: 'function.started',
        seq: 2,
        at: 2,
        invocation: 'i1',
        attempt: 1,
        node: 'a',
        worker: 'w2',
        executor: 'w2/e1',
        function: 'cube',
      },
    ],
  });
  expect(paneTexts(left, right)).toEqual([
    expect.stringMatching('^square waiting .* w1/e1$'),
    expect.stringMatching('^cube running .* w2/e1$'),
  ]);
});

test('there is no default backend', () => {
  expect(() => renderToStaticMarkup(<Pane />)).toThrow('BackendContext');
});
