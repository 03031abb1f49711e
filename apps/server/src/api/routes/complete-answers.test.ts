// A plain request, as curl sends it, gets every row of a list.
import { expect, onTestFinished, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

const FAILING = "export default () => { throw new Error('no'); }";
const DAGS = {
  inner: { nodes: [{ id: 'a', function: 'fails' }], consistency: 'serializable' },
  outer: { consistency: 'serializable', nodes: [{ id: 'a', dag: 'inner' }] },
  waiting: { nodes: [{ id: 'ok', wait: {} }] },
};

async function start() {
  const server = await makeTestApp();
  onTestFinished(() => server.app.close());
  const api = async (method, path: string, body?: unknown) =>
    (await server.send(method, `/api/v1/${path}`, body)).json();
  await api('PUT', 'functions/fails', { source: FAILING });
  for (const [name, dag] of Object.entries(DAGS)) await api('PUT', `dags/${name}`, dag);
  return { ...server, api };
}

const namesOf = (rows: { name: string }[]) => rows.map(({ name }) => name);

test('the lists of DAGs and triggers have every shape and level', async () => {
  const { api } = await start();
  const http = { method: 'POST', path: '/t' };
  await api('PUT', 'triggers/t', { function: 'fails', http, consistency: 'serializable' });
  expect(namesOf((await api('GET', 'dags')).dags)).toEqual(Object.keys(DAGS));
  expect(namesOf((await api('GET', 'triggers')).triggers)).toEqual(['t']);
});

test('the lists of runs have suspended and serializable runs', async () => {
  const { api, settled } = await start();
  await api('POST', 'dags/inner/invocations', {});
  await api('POST', 'dags/waiting/invocations', {});
  await settled();
  const failed = { status: 'failed', consistency: 'serializable' };
  const suspended = { status: 'suspended' };
  const runsAt = async (path: string) => (await api('GET', path)).invocations;
  expect(await runsAt('invocations')).toMatchObject([suspended, failed]);
  expect(await runsAt('invocations?status=failed')).toMatchObject([failed]);
  expect(await runsAt('invocations/latest')).toMatchObject([{ status: 'failed' }, suspended]);
});

test('every example has its picture', async () => {
  const { api } = await start();
  const { examples } = await api('GET', 'examples');
  expect(examples).not.toEqual([]);
  expect(examples.filter(({ graph }) => graph === undefined)).toEqual([]);
});
