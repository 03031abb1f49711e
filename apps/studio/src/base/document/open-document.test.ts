import { createClient } from '@stormglass/client';
import type { DagBody, DagDetail } from '@stormglass/contract';
import { afterAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { fakeBackend } from '../backend/testkit/fake-backend.ts';
import {
  documentStore,
  getDocument,
  hasUnsavedChanges,
  keepMine,
  performGesture,
  takeNewer,
  undoGesture,
  undoLabelOf,
} from './document-store.ts';
import { createDocument, openDocument } from './open-document.ts';
import { renameDocument } from './rename-document.ts';
import { compareWithServer } from './save-document.ts';
import { memoryStorage } from '../storage/testkit/memory-storage.ts';

/** A fake of the server's DAG routes (docs/reference/http.md). */
function dagServer() {
  const dags = new Map<string, DagDetail>();
  let isUp = true;
  const put = (name: string, body: DagBody): DagDetail => {
    const version = (dags.get(name)?.version ?? 0) + 1;
    const detail = { ...body, name, version, edges: body.edges ?? [], sources: [], sinks: [] };
    dags.set(name, detail);
    return detail;
  };
  const answer = (status: number, body: unknown) => new Response(JSON.stringify(body), { status });
  const respond = (url: string, init: { method: string; body: string }): Response => {
    if (!isUp) throw new TypeError('Failed to fetch');
    const name = url.slice(url.lastIndexOf('/') + 1);
    if (init.method === 'PATCH') {
      const renamed: DagDetail = { ...dags.get(name), ...JSON.parse(init.body) };
      dags.delete(name);
      dags.set(renamed.name, renamed);
      return answer(200, renamed);
    }
    if (url.endsWith('/dags')) return answer(200, { dags: [...dags.values()] });
    const detail = dags.get(name);
    if (detail !== undefined) return answer(200, detail);
    return answer(404, { type: 'dag-not-found', title: 'none', status: 404, detail: 'none' });
  };
  return {
    dags,
    put,
    goDown: () => {
      isUp = false;
    },
    fetch: (url: string, init: { method: string; body: string }) =>
      Promise.resolve().then(() => respond(url, init)),
  };
}

const placeNodes = () => Promise.resolve(new Map([['a', { x: 16, y: 16 }]]));
const body = (...ids: string[]): DagBody => ({
  nodes: ids.map((id) => ({ id, function: 'f' })),
  edges: [],
  layout: Object.fromEntries(ids.map((id, index) => [id, { x: index * 288, y: 0 }])),
});
const addNode = (id: string) =>
  performGesture(`Add ${id}`, { type: 'add-node', id, function: 'f', place: { x: 0, y: 200 } });
const nodeIds = () => getDocument().nodes.map(({ id }) => id);
const open = () => documentStore.getState();

const backend = fakeBackend(createClient({ url: '' }));
let server: ReturnType<typeof dagServer>;

// The next file in this process may need the real one.
const realFetch = fetch;
afterAll(() => void vi.stubGlobal('fetch', realFetch));

beforeEach(() => {
  server = dagServer();
  vi.stubGlobal('fetch', server.fetch);
  vi.stubGlobal('localStorage', memoryStorage());
  vi.stubGlobal('sessionStorage', memoryStorage());
});

describe('opening', () => {
  test('a DAG from the server opens without unsaved changes', async () => {
    server.put('d', body('a', 'b'));
    await openDocument(backend, 'd', placeNodes);
    expect(nodeIds()).toStrictEqual(['a', 'b']);
    expect(hasUnsavedChanges(open())).toBe(false);
  });

  test('a DAG without places gets some, and that is no change', async () => {
    server.put('d', { nodes: [{ id: 'a', function: 'f' }], edges: [] });
    await openDocument(backend, 'd', placeNodes);
    expect(getDocument().places.get('a')).toStrictEqual({ x: 16, y: 16 });
    expect([hasUnsavedChanges(open()), undoLabelOf(open())]).toStrictEqual([false, undefined]);
  });

  test('unsaved changes and undo are there after a reload', async () => {
    server.put('d', body('a'));
    await openDocument(backend, 'd', placeNodes);
    addNode('b');
    await openDocument(backend, 'd', placeNodes);
    expect(nodeIds()).toStrictEqual(['a', 'b']);
    expect(hasUnsavedChanges(open())).toBe(true);
    undoGesture();
    expect(nodeIds()).toStrictEqual(['a']);
    expect(hasUnsavedChanges(open())).toBe(false);
  });

  test('without local changes, the newest version on the server opens', async () => {
    server.put('d', body('a'));
    await openDocument(backend, 'd', placeNodes);
    server.put('d', body('a', 'z'));
    await openDocument(backend, 'd', placeNodes);
    expect(nodeIds()).toStrictEqual(['a', 'z']);
    expect(open().newer).toBeUndefined();
  });

  test('the same version number of another cluster is not taken for the same DAG', async () => {
    server.put('d', body('a'));
    await openDocument(backend, 'd', placeNodes);
    server.dags.clear();
    server.put('d', body('other'));
    await openDocument(backend, 'd', placeNodes);
    expect(nodeIds()).toStrictEqual(['other']);
  });

  test('a DAG that nobody has is missing; one that only this browser has is open', async () => {
    await openDocument(backend, 'nobody', placeNodes);
    expect(open().phase.status).toBe('missing');
    await openDocument(backend, createDocument('untitled'), placeNodes);
    expect([open().phase.status, hasUnsavedChanges(open())]).toStrictEqual(['open', true]);
  });

  test('without a server, a local draft opens and any other DAG is unreachable', async () => {
    server.put('d', body('a'));
    await openDocument(backend, 'd', placeNodes);
    addNode('b');
    server.goDown();
    await openDocument(backend, 'd', placeNodes);
    expect(nodeIds()).toStrictEqual(['a', 'b']);
    await openDocument(backend, 'e', placeNodes);
    expect(open().phase.status).toBe('unreachable');
  });
});

describe('when someone else saved meanwhile', () => {
  beforeEach(async () => {
    server.put('d', body('a'));
    await openDocument(backend, 'd', placeNodes);
    addNode('mine');
    server.put('d', body('a', 'theirs'));
  });

  test('the server’s version is offered, and mine stays', () => {
    compareWithServer(server.dags.get('d')!);
    expect([nodeIds(), open().newer?.version]).toStrictEqual([['a', 'mine'], 2]);
  });

  test('keeping mine makes it a draft of the server’s version', async () => {
    await openDocument(backend, 'd', placeNodes);
    keepMine();
    compareWithServer(server.dags.get('d')!);
    expect([nodeIds(), open().newer, open().saved?.version]).toStrictEqual([
      ['a', 'mine'],
      undefined,
      2,
    ]);
    expect(hasUnsavedChanges(open())).toBe(true);
  });

  test('taking the server’s shows it, saved', async () => {
    await openDocument(backend, 'd', placeNodes);
    takeNewer();
    expect(nodeIds()).toStrictEqual(['a', 'theirs']);
    expect(hasUnsavedChanges(open())).toBe(false);
  });
});

describe('renaming', () => {
  test('moves the DAG on the server, and keeps what is not saved', async () => {
    server.put('d', body('a'));
    await openDocument(backend, 'd', placeNodes);
    addNode('b');
    expect(await renameDocument(backend, 'e')).toBeUndefined();
    expect([...server.dags.keys()]).toStrictEqual(['e']);
    expect([open().name, hasUnsavedChanges(open())]).toStrictEqual(['e', true]);
    await openDocument(backend, 'e', placeNodes);
    expect(nodeIds()).toStrictEqual(['a', 'b']);
  });

  test('a name that is taken, or not allowed, is refused with a reason', async () => {
    server.put('d', body('a'));
    server.put('e', body('a'));
    await openDocument(backend, 'd', placeNodes);
    expect(await renameDocument(backend, 'e')).toContain('already');
    expect(await renameDocument(backend, '9 lives')).toContain('Letters');
    expect([...server.dags.keys()]).toStrictEqual(['d', 'e']);
  });
});
