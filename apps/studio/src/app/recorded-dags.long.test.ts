/** DAGs that the studios of 1.2.0 and 1.3.0 have drawn, opened and published again on a real server. */
import {
  getDag,
  getFunction,
  getKey,
  invokeDag,
  putOutboundHosts,
  unwrap,
} from '@stormglass/client';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { faultsOf } from '../author/drawing/faults.ts';
import { getSketch } from '../author/drawing/use-drawing.ts';
import { changeForm, edit } from '../author/edits/actions.ts';
import { FUNCTIONS } from '../author/edits/testkit/drawer.ts';
import drawn from '../author/library/testkit/recorded-dags.json' with { type: 'json' };
import { OLDER_SOURCES } from '../author/library/testkit/recorded-blocks.ts';
import { startRecordingService } from '../author/library/testkit/recording-service.ts';
import { hasEditorDraft } from '../author/saving/editor-draft.ts';
import { publishOpen } from '../author/library/publish-open.ts';
import { questionStore } from '../author/saving/question-store.ts';
import { fakeBackend } from '../base/backend/testkit/fake-backend.ts';
import { startRealServer } from '../base/backend/testkit/real-server.ts';
import { fingerprintOf } from '../base/document/block-versions.ts';
import { optionsOf } from '../base/document/document.ts';
import { closeDocument, documentStore, setLevel } from '../base/document/document-store.ts';
import { loadFunctions, loadSource } from '../base/document/function-store.ts';
import { openDocument } from '../base/document/open-document.ts';
import { memoryStorage } from '../base/storage/testkit/memory-storage.ts';

const { api } = await startRealServer();
const { client } = api;
const { host, ledger } = await startRecordingService();

const SOURCES = new Map(
  [...OLDER_SOURCES.values(), ...FUNCTIONS.map(({ source }) => source)].map((source) => [
    fingerprintOf(source),
    source,
  ]),
);
const BLOCKS = Object.entries(drawn.fingerprints);

/** The functions of 1.2.0, which have a port for each value, by the names of their code. */
const WITH_PORTS = {
  requestFields: 'receive',
  getKey: 'get',
  addToNumber: 'add',
  putKeyByFields: 'put-by-fields',
  httpRequest: 'request',
};
const FILLED = { $template: true };
const field = (name: string) => ({ port: 'fields', path: [name] });
const DAG_WITH_PORTS = {
  nodes: [
    { id: 'request', function: 'requestFields' },
    { id: 'get-fee', function: 'getKey', arguments: { key: 'fee' } },
    { id: 'add', function: 'addToNumber' },
    {
      id: 'put-order',
      function: 'putKeyByFields',
      arguments: { key: FILLED, templates: { key: { text: ['order:', field('id')] } } },
    },
    {
      id: 'post-charge',
      function: 'httpRequest',
      arguments: {
        method: 'POST',
        url: `http://${host}/charge`,
        body: FILLED,
        templates: { body: { members: [['order', { text: [field('id')] }]] } },
      },
    },
  ],
  edges: [
    { from: 'get-fee', to: 'add', parameter: 'number' },
    { from: 'request', to: 'add', parameter: 'amount', value: 'result.total' },
    { from: 'add', to: 'put-order', parameter: 'value' },
    { from: 'request', to: 'put-order', parameter: 'fields' },
    { from: 'put-order', to: 'post-charge' },
    { from: 'request', to: 'post-charge', parameter: 'fields' },
  ],
  layout: {
    request: { x: 0, y: 0 },
    'get-fee': { x: 0, y: 200 },
    add: { x: 320, y: 200 },
    'put-order': { x: 640, y: 200 },
    'post-charge': { x: 960, y: 0 },
  },
};

const stopConfirming = questionStore.subscribe((pending) => pending?.choose('confirm'));

beforeAll(async () => {
  for (const [name, fingerprint] of BLOCKS) await api.putFunction(name, SOURCES.get(fingerprint));
  await api.putFunction('needs', 'export default (x) => x');
  for (const [name, body] of Object.entries(drawn.dags))
    await api.putDag(name, { ...body, consistency: 'causal' });
  await api.putDag('edited', drawn.dags.filtered);
  for (const [name, code] of Object.entries(WITH_PORTS))
    await api.putFunction(name, OLDER_SOURCES.get(code));
  await api.putDag('charge', DAG_WITH_PORTS);
  await unwrap(putOutboundHosts(client, [host]));
  vi.stubGlobal('localStorage', memoryStorage());
  vi.stubGlobal('sessionStorage', memoryStorage());
  vi.stubGlobal('history', { replaceState: () => undefined });
  vi.stubGlobal('document', { querySelector: () => null, getElementById: () => null });
});
afterAll(() => {
  stopConfirming();
  closeDocument();
  vi.unstubAllGlobals();
});

async function open(name: string) {
  vi.stubGlobal('location', new URL(`/d/${name}`, api.url));
  closeDocument();
  const backend = fakeBackend(client);
  await loadFunctions(backend);
  await openDocument(backend, name, () => Promise.reject(new Error('Every node has its place.')));
  for (const block of Object.keys({ ...drawn.fingerprints, ...WITH_PORTS }))
    await loadSource(backend, block);
  return backend;
}

const ORDERS = [
  { sku: 'a', total: 5 },
  { sku: 'b', total: 0 },
  { sku: 'c', total: 200 },
  { sku: 'd', total: 7 },
];
const REPEATED = [ORDERS[0], ORDERS[0]];

const run = (name: string, orders: unknown[]) =>
  invokeDag(client, name, { arguments: { request: { request: { body: { orders } } } } });

// This comes first, so that the other DAGs run after today's code has been added to the server.
test('an edited box gets new functions, and those of 1.3.0 stay as they are', async () => {
  const backend = await open('edited');
  await changeForm(backend, 'all', { ...getSketch(backend).card('all').form, conditions: [] });
  await publishOpen(backend);
  expect(documentStore.getState().saveProblem).toBeUndefined();
  expect((await unwrap(run('edited', REPEATED))).result).toEqual([5, 5]);
  for (const [name, fingerprint] of BLOCKS)
    expect(fingerprintOf((await unwrap(getFunction(client, name))).source)).toBe(fingerprint);
});

test.each([
  ['filtered', [5, 7]],
  ['summed', [5, 5, 205, 212]],
  ['called', 4],
])('%s opens without a draft, publishes unchanged, and runs as before', async (name, result) => {
  const before = await unwrap(getDag(client, name));
  const backend = await open(name);
  expect(hasEditorDraft(backend)).toBe(false);
  expect(faultsOf(getSketch(backend))).toEqual([]);
  // Only a draft can be published, so the level changes, and then changes back.
  for (const level of ['serializable', 'causal'] as const) {
    setLevel(level);
    await publishOpen(backend);
    expect(documentStore.getState().saveProblem).toBeUndefined();
  }
  const after = await unwrap(getDag(client, name));
  expect(after.version).toBe(before.version + 2);
  for (const part of ['nodes', 'edges', 'layout', 'respondWith', 'consistency', 'edition'])
    expect(after[part], part).toEqual(before[part]);
  expect((await unwrap(run(name, ORDERS))).result).toEqual(result);
});

test.each(['filtered', 'called'])('%s still fails whole on a repeated id', async (name) => {
  expect((await run(name, REPEATED)).problem.detail).toContain('both have "a" there');
});

test('a DAG of 1.2.0, whose blocks have ports, opens, is edited, is published and still runs', async () => {
  await api.putKey('fee', 2);
  async function charge(id: number) {
    const request = { body: { id, total: 40 } };
    await unwrap(invokeDag(client, 'charge', { arguments: { request: { request } } }));
    const { url, body } = ledger.at(-1);
    return [(await unwrap(getKey(client, `order:${id}`))).value, url, String(body)];
  }
  expect(await charge(1)).toEqual([42, '/charge', '{"order":1}']);

  const backend = await open('charge');
  expect(hasEditorDraft(backend)).toBe(false);
  expect(faultsOf(getSketch(backend))).toEqual([]);
  const { node, kind } = getSketch(backend).card('post-charge');
  expect(kind).toBe('function');
  const fixed = { ...node.arguments, url: `http://${host}/v2/charge` };
  edit(backend, 'Change url', () => [
    { type: 'set-options', id: node.id, options: { ...optionsOf(node), arguments: fixed } },
  ]);
  await publishOpen(backend);
  expect(documentStore.getState().saveProblem).toBeUndefined();

  expect(await unwrap(getDag(client, 'charge'))).toMatchObject({
    nodes: [...DAG_WITH_PORTS.nodes.slice(0, -1), { ...node, arguments: fixed }],
    edges: DAG_WITH_PORTS.edges,
  });
  expect(await charge(2)).toEqual([42, '/v2/charge', '{"order":2}']);
});
