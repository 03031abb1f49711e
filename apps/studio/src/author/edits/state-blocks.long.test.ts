// The state blocks keep their promises under concurrent callers, on a real server.
import {
  getKey,
  putKey,
  putOutboundHosts,
  putTrigger,
  unwrap,
  getInvocation,
} from '@stormglass/client';
import { allLevels } from '@stormglass/core';
import { beforeAll, expect, test } from 'vitest';
import { startRealServer } from '../../base/backend/testkit/real-server.ts';
import { toDagBody } from '../../base/document/document.ts';
import { exampleWordsOf } from '../example/example-words.ts';
import { startRecordingService } from '../library/testkit/recording-service.ts';
import { BLANK_FORMS } from './testkit/blank-forms.ts';
import { Drawer, FUNCTIONS } from './testkit/drawer.ts';

const { api } = await startRealServer();
const { client } = api;
const { host, ledger } = await startRecordingService();

beforeAll(async () => {
  for (const { name, source } of FUNCTIONS) await api.putFunction(name, source);
  await unwrap(putOutboundHosts(client, [host]));
});

const N = { $field: 'request.n' };
const CALLERS = Array.from({ length: 100 }, (_, n) => n);

/** Publishes the drawing, and returns a function that calls its endpoint. */
async function publish(name: string, drawer: Drawer, consistency = 'causal') {
  await api.putDag(name, { ...toDagBody(drawer.sketch.document), consistency });
  const http = { method: 'POST', path: `/${name}`, auth: 'none' } as const;
  const { url } = await unwrap(putTrigger(client, name, { dag: name, http }));
  return async (n: unknown) => {
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(url, { method: 'POST', headers, body: JSON.stringify({ n }) });
    return {
      status: response.status,
      text: await response.text(),
      run: response.headers.get('x-invocation-id'),
    };
  };
}

const valueOf = async (key: string) => (await unwrap(getKey(client, key))).value;

test.each(allLevels)(
  'at %s, a counter, a set and a maximum keep 100 concurrent calls',
  async (level) => {
    const drawer = new Drawer();
    const merge = (lattice: string, slot: object) => ({
      block: 'merge',
      lattice,
      key: `${level}:${lattice}`,
      ...slot,
    });
    drawer.add('count', merge('counter', { amount: 1 }));
    drawer.add('collect', merge('set', { item: N }), 'count');
    drawer.add('best', merge('max', { number: N }), 'collect');
    const responses = await Promise.all(
      CALLERS.map(await publish(`merge-${level}`, drawer, level)),
    );
    expect(responses.filter(({ status }) => status !== 200)).toEqual([]);
    expect(await valueOf(`${level}:counter`)).toBe(100);
    expect(new Set(await valueOf(`${level}:set`))).toEqual(new Set(CALLERS));
    expect(await valueOf(`${level}:max`)).toBe(99);
  },
);

test.each(allLevels)(
  'at %s, Only if new admits exactly one of 100 concurrent callers',
  async (level) => {
    const drawer = new Drawer();
    drawer.add('claim', { block: 'put', key: `${level}:claim`, value: N, onlyIfNew: true });
    drawer.add(
      'mail',
      { block: 'request', method: 'POST', url: `http://${host}/`, body: N },
      'claim New',
    );
    drawer.add('won', { block: 'respond', status: 201 }, 'mail');
    drawer.add('lost', { block: 'respond', status: 409 }, 'claim Exists');
    const responses = await Promise.all(
      CALLERS.map(await publish(`claim-${level}`, drawer, level)),
    );
    const statuses = responses.map(({ status }) => status);
    expect(statuses.filter((status) => status !== 409)).toEqual([201]);
    expect(await valueOf(`${level}:claim`)).toBe(statuses.indexOf(201));
    expect(ledger.map(({ body }) => Number(body))).toEqual([statuses.indexOf(201)]);
  },
);

test('Only if new takes a stored null as existing', async () => {
  await unwrap(putKey(client, 'nothing', null));
  const drawer = new Drawer();
  drawer.add('claim', { block: 'put', key: 'nothing', value: 1, onlyIfNew: true });
  drawer.add('lost', { block: 'respond', status: 409 }, 'claim Exists');
  expect((await (await publish('null', drawer))(1)).status).toBe(409);
});

test('a key of another kind fails the merge itself, so that its Failed line is taken', async () => {
  await unwrap(putKey(client, 'plain', 2));
  const drawer = new Drawer();
  drawer.add('count', { ...BLANK_FORMS.merge, key: 'plain' });
  drawer.add(
    'sorry',
    { block: 'respond', status: 418 },
    { kind: 'after', from: 'count', output: { when: 'error' } },
  );
  expect((await (await publish('mismatch', drawer))(1)).status).toBe(418);
  expect(await valueOf('plain')).toBe(2);
});

test('the preview of such a merge has the message that a run gives to later blocks', async () => {
  await unwrap(putKey(client, 'text', 'a'));
  const drawer = new Drawer();
  drawer.add('count', { ...BLANK_FORMS.merge, key: 'text' });
  const preview = await drawer.play({ body: {} }, { kindOf: () => 'register' });
  const { run } = await (await publish('mismatch-message', drawer))(1);
  const { error } = await unwrap(getInvocation(client, run));
  expect(error.detail).toContain(preview.cards.get('count').error.message);
});

test('a put on a key of another kind may fail only at the commit, and the preview says so', async () => {
  await api.putFunction(
    'tally',
    "export default (cloud) => cloud.merge('tally', cloud.lattice.counter(1))",
  );
  await api.invokeFunction('tally');
  const drawer = new Drawer();
  drawer.add('reset', { block: 'put', key: 'tally', value: 0 });
  drawer.add(
    'mail',
    { block: 'request', method: 'POST', url: `http://${host}/`, body: N },
    'reset',
  );
  const preview = await drawer.play({ body: { n: 1 } }, { kindOf: () => 'counter' });
  // Whether the request is sent depends on which keys the worker's cache holds.
  expect(preview.cards.get('mail').way).toBe('maybe');
  expect(exampleWordsOf(drawer.sketch, preview)).toMatchObject({
    failing: 'reset',
    rest: expect.stringContaining('only at its commit'),
  });
  expect((await (await publish('late-mismatch', drawer))(1)).status).toBe(500);
  expect(await valueOf('tally')).toBe(1);
});

test('a For each that continues after failures cannot count on catching such a put', async () => {
  const [drawer, box] = [new Drawer(), { kind: 'box', box: 'all' }];
  drawer.add('all', { ...BLANK_FORMS.each, list: ['a'] });
  drawer.add('reset', { block: 'put', key: 'tally', value: 0 }, box);
  drawer.add('mail', { block: 'request', method: 'POST', url: `http://${host}/`, body: 1 }, box);
  expect(drawer.sketch.card('all').node.continueOnError).toBe(true);
  const preview = await drawer.play({ body: {} }, { kindOf: () => 'counter' });
  expect(preview.cards.get('mail').way).toBe('maybe');
  expect(exampleWordsOf(drawer.sketch, preview).lead).toBe('This example fails at all.');
});

test('Find keys follows the cursor, and at its limit fails or stops', async () => {
  await api.putFunction(
    'fill',
    'export default async (cloud) => { for (let n = 0; n < 1200; n++) await cloud.put(`row:${n}`, n) }',
  );
  const filler = new Drawer();
  filler.add('fill', { function: 'fill' });
  await (
    await publish('fill', filler)
  )(0);
  async function find(name: string, limit: object) {
    const drawer = new Drawer();
    drawer.add('find', { block: 'find', prefix: 'row:', limit });
    const body = [{ $field: 'find.rows', as: 'count' }, { $field: 'find.hasMore' }];
    drawer.add('tell', { block: 'respond', status: 200, body }, 'find');
    return (await publish(name, drawer))(0);
  }
  expect((await find('all', { atMost: 1_200 })).text).toBe('[1200,false]');
  expect((await find('stops', { atMost: 1_000, thenStop: true })).text).toBe('[1000,true]');
  const { run } = await find('fails', { atMost: 1_199 });
  expect((await unwrap(getInvocation(client, run))).error?.detail).toContain('limit of 1199');
});
