/** The editor's stores over a real server: drafts, runs and publishing, beside another person's changes. */
import {
  deleteDag,
  getDag,
  getDagBundle,
  getFunction,
  getProgram,
  listTriggers,
  putTrigger,
  renameDag,
  renameFunction,
  unwrap,
} from '@stormglass/client';
import { afterAll, assert, beforeEach, describe, expect, test, vi } from 'vitest';
import { addAt } from '../author/canvas/adding.ts';
import { disconnectInputs, drawLink } from '../author/canvas/gestures.ts';
import { paste } from '../author/canvas/interactions/paste.ts';
import { groupNodes } from '../author/flow-forms/group-nodes.ts';
import { createFunction } from '../author/library/create-function.ts';
import { catchUp, followSignatures } from '../author/saving/catch-up.ts';
import { discard, hasEditorDraft } from '../author/saving/editor-draft.ts';
import { draftOf } from '../author/saving/function-drafts.ts';
import { publishOpen } from '../author/library/publish-open.ts';
import { publishFunction } from '../author/saving/publish.ts';
import { type Choice, questionStore } from '../author/saving/question-store.ts';
import type { Backend } from '../base/backend/backend.ts';
import { fakeBackend } from '../base/backend/testkit/fake-backend.ts';
import { startRealServer } from '../base/backend/testkit/real-server.ts';
import {
  closeDocument,
  documentStore,
  getDocument,
  performGesture,
  redoGesture,
  setLevel,
  undoGesture,
} from '../base/document/document-store.ts';
import {
  editFunction,
  functionStoreOf,
  loadFunctions,
  loadSource,
} from '../base/document/function-store.ts';
import { getCallees } from '../base/document/callee-store.ts';
import { duplicateDag, newDag as createDag } from '../base/document/new-dag.ts';
import { openDocument } from '../base/document/open-document.ts';
import { renameDocument } from '../base/document/rename-document.ts';
import { changeForm, formOf, openForm, runFormStore } from '../base/document/run-form-store.ts';
import { startRun } from '../base/run/form/start-run.ts';
import { memoryStorage } from '../base/storage/testkit/memory-storage.ts';
import { prepareDraft } from './use-run-form.ts';
import { type Form, storedFormOf } from '../base/document/forms.ts';
import { getSketch } from '../author/drawing/use-drawing.ts';
import { changeForm as changeBlock } from '../author/edits/actions.ts';
import { BLANK_FORMS } from '../author/edits/testkit/blank-forms.ts';
import { Drawer } from '../author/edits/testkit/drawer.ts';
import { sourceOfCode } from '../author/library/block-sources.ts';
import { OLDER_SOURCES } from '../author/library/testkit/recorded-blocks.ts';
import { blockOfSource } from '../base/document/block-versions.ts';
import { toDagBody } from '../base/document/document.ts';
import { ranShownCode } from './workspace/ran-shown-code.ts';

const PAIR_SOURCE = 'export default (x = 0, y = 0) => [x, y]';
const RENAMED_SOURCE = 'export default (left = 0, right = 0) => [left, right]';
const returning = (text: string) => `export default () => '${text}'`;

const { api } = await startRealServer();
const replaceState = vi.fn<History['replaceState']>();
let backend: Backend;
let [one, pair, dag] = ['', '', ''];
let testCount = 0;

/** Node `a` calls `one` and feeds `x` of node `b`, which calls `pair`. */
const graphOf = (first = 'a') => ({
  nodes: [
    { id: first, function: one },
    { id: 'b', function: pair },
  ],
  edges: [{ from: first, to: 'b', parameter: 'x' }],
  layout: { [first]: { x: 0, y: 0 }, b: { x: 400, y: 0 } },
});

/** As the editor's page does: nothing but the browser's storage comes along. */
async function loadPage(name = dag): Promise<void> {
  vi.stubGlobal('location', new URL(`/d/${name}`, api.url));
  closeDocument();
  runFormStore.setState(new Map(), true);
  backend = fakeBackend(api.client);
  followSignatures(backend);
  await loadFunctions(backend);
  await openDocument(backend, name, () => Promise.reject(new Error('Every node has its place.')));
  openForm(name);
}

beforeEach(async () => {
  testCount += 1;
  [one, pair, dag] = [`one${testCount}`, `pair${testCount}`, `dag${testCount}`];
  await api.putFunction(one, 'export default () => 1');
  await api.putFunction(pair, PAIR_SOURCE);
  await api.putDag(dag, graphOf());
  vi.stubGlobal('localStorage', memoryStorage());
  vi.stubGlobal('sessionStorage', memoryStorage());
  vi.stubGlobal('history', { replaceState });
  vi.stubGlobal('document', { querySelector: () => null, getElementById: () => null });
  await loadPage();
});
afterAll(() => {
  closeDocument();
  vi.unstubAllGlobals();
});

const openName = () => documentStore.getState().name;
const nodeIds = () => getDocument().nodes.map(({ id }) => id);
const boundPorts = () => getDocument().edges.map(({ parameter }) => parameter);
const typed = () => Object.fromEntries(formOf(openName()).texts);
const setArgument = (field: string, text: string) =>
  changeForm(openName(), { texts: new Map([[field, text]]) });
const renameNode = (from: string, to: string) =>
  performGesture('Rename', { type: 'rename-node', from, to });
const published = (name: string) => unwrap(getFunction(api.client, name));

async function typeSource(name: string, source: string): Promise<void> {
  if (draftOf(backend, name) === undefined) await loadSource(backend, name);
  editFunction(backend, name, { source, language: 'javascript' });
}

const pressRun = () =>
  startRun(backend, { session: undefined, prepare: () => prepareDraft(backend) });

async function resultOfRun(): Promise<unknown> {
  const begun = await pressRun();
  assert(begun.status === 'started', JSON.stringify(begun));
  return (await api.awaitInvocation(begun.invocation)).result;
}

/** Returns the questions that the action asked. A function as an answer runs, and then confirms. */
async function answering(
  action: () => Promise<unknown>,
  ...answers: readonly (Choice | (() => Promise<unknown>))[]
) {
  const asked: object[] = [];
  const unsubscribe = questionStore.subscribe((pending) => {
    if (pending === undefined) return;
    const answer = answers[asked.push(pending.question) - 1] ?? 'cancel';
    if (typeof answer === 'string') pending.choose(answer);
    else void answer().then(() => pending.choose('confirm'));
  });
  await action().finally(unsubscribe);
  expect(asked).toHaveLength(answers.length);
  return asked;
}

const PUBLISH = { kind: 'publish' };
const conflictOf = (theirs: string, mine: string) => ({
  kind: 'conflict',
  theirs: { text: expect.stringContaining(theirs) },
  mine: expect.stringContaining(mine),
});

describe('somebody else saves', () => {
  test('a DAG at the last moment: both are shown, and mine can replace theirs', async () => {
    renameNode('a', 'mine');
    const theirSave = () => api.putDag(dag, graphOf('theirs'));
    expect(
      await answering(() => publishOpen(backend), theirSave, 'confirm', 'confirm'),
    ).toMatchObject([PUBLISH, conflictOf('node theirs', 'node mine'), PUBLISH]);
    expect(hasEditorDraft(backend)).toBe(false);
    expect(await unwrap(getDag(api.client, dag))).toMatchObject({ nodes: graphOf('mine').nodes });
  });

  test('a function: both are shown, even after a reload, and theirs stays until I choose', async () => {
    await loadSource(backend, one);
    await api.putFunction(one, returning('theirs'));
    editFunction(backend, one, { source: returning('mine'), language: 'javascript' });
    const conflict = conflictOf('theirs', 'mine');
    expect(await answering(() => publishFunction(backend, one), 'cancel')).toMatchObject([
      conflict,
    ]);
    expect(hasEditorDraft(backend)).toBe(true);

    await loadPage();
    expect(await answering(() => publishOpen(backend), 'cancel')).toMatchObject([conflict]);
    expect((await published(one)).source).toBe(returning('theirs'));
    await answering(() => publishOpen(backend), 'confirm', 'confirm');
    expect(hasEditorDraft(backend)).toBe(false);
    expect((await published(one)).source).toBe(returning('mine'));
  });

  test.each(['new', 'changed'])('a function that is %s here, at the last moment', async (kind) => {
    const name = kind === 'new' ? `${one}_new` : one;
    if (kind === 'new') expect(await createFunction(backend, name)).toBeUndefined();
    await typeSource(name, returning('mine'));
    const theirSave = () => api.putFunction(name, returning('theirs'));
    expect(
      await answering(() => publishFunction(backend, name), theirSave, 'take-theirs'),
    ).toMatchObject([PUBLISH, conflictOf('theirs', 'mine')]);
    expect(draftOf(backend, name)).toBeUndefined();
    expect((await published(name)).source).toBe(returning('theirs'));
  });
});

test('a DAG that was deleted elsewhere comes back only when asked to', async () => {
  renameNode('a', 'mine');
  await unwrap(deleteDag(api.client, dag));
  expect(await answering(() => publishOpen(backend), 'cancel')).toMatchObject([
    { kind: 'conflict', theirs: undefined },
  ]);
  expect(await getDag(api.client, dag)).toMatchObject({ ok: false });
  await answering(() => publishOpen(backend), 'confirm', 'confirm');
  expect(hasEditorDraft(backend)).toBe(false);
  expect((await api.invokeDag(dag)).result).toEqual([1, 0]);
});

test('each tab keeps its own drafts and arguments, and a later tab gets the last', async () => {
  const tabs = { first: memoryStorage(), second: memoryStorage() };
  const visit = (storage: Storage) => {
    vi.stubGlobal('sessionStorage', storage);
    return loadPage();
  };
  for (const storage of Object.values(tabs)) await visit(storage);
  for (const [name, storage] of Object.entries(tabs)) {
    await visit(storage);
    renameNode('a', name);
    await typeSource(one, returning(name));
    setArgument('b-y', name);
  }
  for (const [name, storage] of Object.entries(tabs)) {
    await visit(storage);
    expect([nodeIds(), draftOf(backend, one)?.source, typed()]).toEqual([
      [name, 'b'],
      returning(name),
      { 'b-y': name },
    ]);
  }
  await visit(memoryStorage());
  expect(nodeIds()).toEqual(['second', 'b']);
});

describe('renaming', () => {
  beforeEach(() => setArgument('b-y', '42'));

  test('a node takes its arguments along, through undo and redo, and so does its DAG', async () => {
    renameNode('b', 'b-2');
    undoGesture();
    expect(typed()).toEqual({ 'b-y': '42' });
    redoGesture();
    expect(await renameDocument(backend, `${dag}_renamed`)).toBeUndefined();
    expect(typed()).toEqual({ 'b-2-y': '42' });
    expect(await resultOfRun()).toEqual([1, 42]);
  });

  test('a DAG and a function elsewhere keeps the unsaved changes, and frees the former name', async () => {
    const [newDag, newPair] = [`${dag}_renamed`, `${pair}_renamed`];
    renameNode('b', 'c');
    await typeSource(pair, `${PAIR_SOURCE}.reverse()`);
    await unwrap(renameDag(api.client, dag, newDag));
    await unwrap(renameFunction(api.client, pair, newPair));
    await catchUp(backend);
    expect(openName()).toBe(newDag);
    expect(replaceState).toHaveBeenLastCalledWith(null, '', `/d/${newDag}`);
    expect(getDocument().nodes[1]).toEqual({ id: 'c', function: newPair });
    expect(await resultOfRun()).toEqual([42, 1]);
    expect((await published(pair)).name).toBe(newPair);

    await loadPage(await createDag(backend));
    expect(await renameDocument(backend, dag)).toBeUndefined();
    performGesture('Add', { type: 'add-node', id: 'only', function: one, place: { x: 0, y: 0 } });
    expect(await resultOfRun()).toBe(1);
  });

  test('parameters on Run holds after undo, until the draft is discarded', async () => {
    disconnectInputs(backend, new Set(['b']));
    drawLink(backend, { node: 'a' }, { node: 'b', parameter: 'x' });
    await typeSource(pair, RENAMED_SOURCE);
    expect(await resultOfRun()).toEqual([1, 42]);
    undoGesture();
    expect(boundPorts()).toEqual([]);
    undoGesture();
    expect(boundPorts()).toEqual(['left']);
    await answering(() => discard(backend), 'confirm');
    expect([boundPorts(), typed(), hasEditorDraft(backend)]).toEqual([
      ['x'],
      { 'b-y': '42' },
      false,
    ]);
  });

  test('parameters that another DAG uses asks first, and fixes both DAGs', async () => {
    const second = `${dag}_second`;
    await api.putDag(second, graphOf());
    await typeSource(pair, RENAMED_SOURCE);
    expect(await answering(() => publishFunction(backend, pair), 'cancel')).toMatchObject([
      { ...PUBLISH, followers: expect.arrayContaining([second]) },
    ]);
    expect((await published(pair)).version).toBe(1);
    await answering(() => publishFunction(backend, pair), 'confirm');
    expect(hasEditorDraft(backend)).toBe(false);
    for (const name of [dag, second]) expect((await api.invokeDag(name)).result).toEqual([1, 0]);
  });
});

test('a run does not start over a syntax error', async () => {
  await typeSource(one, 'export default (x) => {');
  expect(await pressRun()).toEqual({ status: 'invalid-draft' });
  expect(functionStoreOf(backend).getState().problems.get(one)).toMatchObject({
    line: 1,
    column: 24,
  });
});

test('a number that would not arrive as typed is refused at its field, and arrives as text', async () => {
  for (const text of ['1e400', '{"a": [-1e400]}', '7615917337495251231']) {
    setArgument('b-y', text);
    expect(await pressRun()).toEqual({
      status: 'incomplete',
      errors: new Map([['b-y', expect.stringMatching(/as text/u)]]),
    });
  }
  setArgument('b-y', '"7615917337495251231"');
  expect(await resultOfRun()).toEqual([1, '7615917337495251231']);
});

test('the body of a GET can be pasted unchanged', async () => {
  const causal = await api.putDag(dag, { ...graphOf(), consistency: 'causal' });
  const body = await published(pair);
  const pasteJson = async (text: string) => expect(await paste(backend, [text])).toBeUndefined();
  await loadPage(await createDag(backend));
  await pasteJson(`\uFEFF${JSON.stringify(causal)}`);
  await loadPage(openName());
  expect(getDocument()).toMatchObject({ edges: graphOf().edges, consistency: 'causal' });

  await pasteJson(JSON.stringify({ ...body, name: `${pair}_copy` }));
  expect(draftOf(backend, `${pair}_copy`)?.source).toBe(PAIR_SOURCE);
  await pasteJson(JSON.stringify({ ...body, source: 'export default () => 7' }));
  expect(await answering(() => publishFunction(backend, pair), 'cancel')).toMatchObject([
    conflictOf(PAIR_SOURCE, '=> 7'),
  ]);
});

/** Adds a block after the last one, as a click in the library does. */
const addBlock = (form: Form) => addAt(backend, { block: form.block, form }, {});

test('blocks count without code, also as a sub-DAG, and leave a function of their name alone', async () => {
  await api.putFunction('blockPut', 'export default () => 0');
  await loadPage(await createDag(backend));
  const key = 'jar';
  await addBlock({ block: 'get', key });
  await addBlock({ block: 'add', number: { $field: 'get', else: 0 }, amount: 1 });
  await addBlock({ block: 'put', key, value: { $field: 'add' } });
  await addBlock({ block: 'add', number: { $field: 'put' }, amount: 10 });
  expect(getDocument().nodes.map((node) => node.function)).toEqual([
    'blockGet',
    'blockAdd',
    'blockPut2',
    'blockAdd',
  ]);
  expect([await resultOfRun(), await resultOfRun()]).toEqual([11, 12]);

  const ids = new Set(nodeIds());
  const grouping = {
    document: getDocument(),
    ids,
    callees: getCallees(backend),
    dags: undefined,
    texts: new Map(),
  };
  expect(await groupNodes(backend, grouping, `${dag}_count`)).toBeUndefined();
  expect(nodeIds()).toEqual([`${dag}_count`]);
  expect(await resultOfRun()).toBe(13);
  undoGesture();
  expect(await resultOfRun()).toBe(14);
});

test('a trigger of the draft survives a reload, and changes the server only when it is published', async () => {
  const body = { schedule: { cron: '0 7 * * *' } };
  const triggers = async () =>
    (await unwrap(listTriggers(api.client))).filter((trigger) => trigger.dag === dag);
  performGesture('Add', { type: 'set-trigger', name: dag, body });
  await loadPage();
  expect([hasEditorDraft(backend), await triggers()]).toEqual([true, []]);
  await answering(() => publishOpen(backend), 'confirm');
  const [first] = await triggers();
  expect(first).toMatchObject({ ...body, enabled: true });
  expect(hasEditorDraft(backend)).toBe(false);

  performGesture('Delete', { type: 'set-trigger', name: dag, etag: first?.etag });
  const { etag } = await unwrap(putTrigger(api.client, dag, { ...body, dag, enabled: false }));
  await answering(() => publishOpen(backend));
  expect(documentStore.getState().saveProblem?.detail).toContain('has changed on the server');
  performGesture('Delete', { type: 'set-trigger', name: dag, etag });
  await answering(() => publishOpen(backend), 'confirm');
  expect([hasEditorDraft(backend), await triggers()]).toEqual([false, []]);
});

test('a draft’s trigger gets a free name if another DAG has taken its own', async () => {
  const body = { schedule: { cron: '0 7 * * *' } };
  performGesture('Add', { type: 'set-trigger', name: `${dag}-2`, body });
  await api.putDag(`${dag}_other`, graphOf());
  await unwrap(putTrigger(api.client, `${dag}-2`, { ...body, dag: `${dag}_other` }));
  await answering(() => publishOpen(backend), 'confirm');
  const triggers = (await unwrap(listTriggers(api.client))).filter(({ name }) =>
    name.startsWith(dag),
  );
  expect(triggers.map(({ name, dag: target }) => [name, target])).toEqual([
    [dag, dag],
    [`${dag}-2`, `${dag}_other`],
  ]);
});

test('a run counts as that of the editor only while its code is shown', async () => {
  await typeSource(one, 'export default () => 100');
  const begun = await pressRun();
  assert(begun.status === 'started');
  await api.awaitInvocation(begun.invocation);
  const program = await unwrap(getProgram(api.client, begun.invocation));
  const verdicts: boolean[] = [];
  for (const step of [
    () => renameNode('a', 'first'),
    () => answering(() => publishOpen(backend), 'confirm'),
    () => typeSource(pair, RENAMED_SOURCE),
    () => typeSource(pair, PAIR_SOURCE),
    () => api.putFunction(one, 'export default () => 1').then(() => loadFunctions(backend)),
  ]) {
    await Promise.resolve(step());
    verdicts.push(await ranShownCode(backend, program));
  }
  expect(verdicts).toEqual([true, true, false, true, false]);
});

/** Publishes a box that sends each new item, with this code for its three nodes. */
async function openSync(sourceOf: (block: string) => string | undefined): Promise<string> {
  const [drawer, prefix] = [new Drawer({ nodes: [] }), `seen:${dag}:`];
  const onlyNew = { onlyNew: { prefix, atMost: 100 }, by: { $text: [{ $item: 'id' }] } };
  drawer.add('all', { ...BLANK_FORMS.each, list: [], ...onlyNew });
  drawer.add(
    'send',
    { block: 'request', method: 'POST', url: 'https://a.example/' },
    { kind: 'box', box: 'all' },
  );
  const body = toDagBody(drawer.sketch.document);
  for (const node of body.nodes)
    await api.putFunction(`${node.function}${testCount}00`, sourceOf(storedFormOf(node).block));
  const nodes = body.nodes.map((node) => ({ ...node, function: `${node.function}${testCount}00` }));
  await api.putDag(dag, { ...body, nodes });
  await loadPage();
  return prefix;
}

test('a publish says how many sent items it would forget', async () => {
  const prefix = await openSync((block) => sourceOfCode(`form-${block}`));
  for (const id of [1, 2, 3]) await api.putKey(prefix + id, true);
  const forgottenWith = async (change: object) => {
    await changeBlock(backend, 'all', { ...getSketch(backend).card('all').form, ...change });
    const [{ forgotten }] = await answering(() => publishOpen(backend), 'cancel');
    undoGesture();
    return forgotten;
  };
  expect(await forgottenWith({ onlyNew: { prefix, atMost: 5 } })).toEqual([]);
  for (const change of [{ onlyNew: undefined }, { by: { $text: [{ $item: 'sku' }] } }])
    expect(await forgottenWith(change)).toEqual([{ box: 'all', count: 3 }]);
});

test('any publish gives a box that could miss items the current code', async () => {
  await openSync((block) => OLDER_SOURCES.get(`form-${block}`));
  performGesture('Change', { type: 'configure', timeoutMs: 50_000 });
  const [{ open }] = await answering(() => publishOpen(backend), 'confirm');
  expect(open.lines).toContainEqual(expect.stringContaining('The older code of all is replaced'));
  const { functions } = await unwrap(getDagBundle(api.client, dag));
  expect(functions.map(({ source }) => blockOfSource(source)?.isCurrent)).toEqual([
    true,
    true,
    true,
  ]);
});

test('a new DAG starts at the default without the runs of the last, and publishing names it and its changes', async () => {
  const first = await createDag(backend);
  await loadPage(first);
  performGesture('Add', { type: 'add-node', id: 'only', function: one, place: { x: 0, y: 0 } });
  await resultOfRun();
  expect(
    await answering(
      () => publishOpen(backend),
      () => renameDocument(backend, `${dag}_named`),
    ),
  ).toMatchObject([{ open: { name: first, lines: ['1 node, at the level Serializable'] } }]);
  expect((await unwrap(getDag(api.client, `${dag}_named`))).consistency).toBeUndefined();
  expect(hasEditorDraft(backend)).toBe(false);
  expect(await createDag(backend)).not.toBe(first);

  setLevel('causal');
  renameNode('only', 'sole');
  expect(await answering(() => publishOpen(backend), 'cancel')).toMatchObject([
    { open: { lines: ['Level: Serializable → Causal', 'Added node: sole', 'Removed node: only'] } },
  ]);
  await loadPage(await duplicateDag(backend));
  expect([openName(), nodeIds(), await resultOfRun()]).toEqual([`${dag}_named-copy`, ['sole'], 1]);
});
