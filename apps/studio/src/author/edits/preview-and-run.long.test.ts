// What is drawn is what runs: on random drawings, a real run sends, puts and responds what the preview has
// shown.
import {
  getInvocation,
  listKeys,
  getKey,
  putOutboundHosts,
  putTrigger,
  resumeInvocation,
  startDag,
  unwrap,
} from '@stormglass/client';
import fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import { startRealServer } from '../../base/backend/testkit/real-server.ts';
import { toDagBody } from '../../base/document/document.ts';
import { mockResultsOf } from '../../base/run/form/start-run.ts';
import { BLANK_FORMS } from './testkit/blank-forms.ts';
import { Drawer, FUNCTIONS } from './testkit/drawer.ts';
import {
  ANSWER,
  choices,
  drawLines,
  fillForms,
  knownIn,
  REQUESTS,
  STORED,
  storedKeysOf,
} from './testkit/random-drawing.ts';
import { startRecordingService } from '../library/testkit/recording-service.ts';
import { exampleWordsOf } from '../example/example-words.ts';
import { callerGetsOf } from '../example/use-caller-gets.ts';
import { hasUnknown } from '../../base/blocks/preview.ts';
import { withWrites, writesAmong } from '../example/example-keys.ts';
import { cases } from './testkit/cases.ts';

const { api } = await startRealServer();
const { client } = api;
const { host, ledger } = await startRecordingService();
const URL_OF_SERVICE = `http://${host}/?type=application/json&answer=${Buffer.from(JSON.stringify(ANSWER)).toString('hex')}`;

beforeAll(async () => {
  for (const { name, source } of FUNCTIONS) await api.putFunction(name, source);
  await api.putFunction(
    'store',
    `export default (key, value, kind, cloud) =>
    kind === 'counter' ? cloud.merge(key, cloud.lattice.counter(value)) : cloud.put(key, value)`,
  );
  await unwrap(putOutboundHosts(client, [host]));
});

/** Says Yes at each wait. */
async function ended(id: string) {
  for (;;) {
    await api.settled(id);
    const run = await unwrap(getInvocation(client, id));
    const [wait] = run.waits ?? [];
    if (run.status !== 'suspended' && run.status !== 'running') return run;
    if (wait !== undefined) await resumeInvocation(client, id, wait.node, { ok: true });
  }
}

const sorted = (all: readonly unknown[]) => all.map((one) => JSON.stringify(one)).toSorted();

test('a run does what its preview has shown', async () => {
  const seen = {
    drawings: 0,
    succeeded: 0,
    failed: 0,
    requests: 0,
    responses: 0,
    put: 0,
    merge: 0,
    delete: 0,
    find: 0,
    onlyIfNew: 0,
  };
  await fc.assert(
    fc.asyncProperty(choices, fc.constantFrom(...REQUESTS), async (draws, request) => {
      const [drawn, name] = [drawLines(draws, false), `d${(seen.drawings += 1)}`];
      const [{ drawer }, prefix] = [drawn, `${name}/`];
      await fillForms(drawn, { url: URL_OF_SERVICE, prefix });
      const preview = await drawer.play(request, {
        known: knownIn(drawer),
        ...storedKeysOf(prefix),
      });
      const running = [...preview.cards].filter(
        ([id, { way }]) => way === 'runs' && drawer.sketch.card(id)?.box === undefined,
      );
      const operations = running.flatMap(([, card]) => card.operations);
      // The editor would neither run nor publish these, or says that it cannot tell.
      fc.pre(
        drawer.faults.every((fault) => fault.endsWith('outcome')) &&
          running.every(([, { error }]) => error?.mayShowAtCommit !== true) &&
          !hasUnknown(running.map(([, card]) => [card.operations, card.error ? 0 : card.result])),
      );

      await api.putDag(name, toDagBody(drawer.sketch.document));
      for (const { name: key, value, kind } of STORED)
        await api.invokeFunction('store', { key: prefix + key, value, kind });
      const http = { method: 'POST', path: `/${name}`, auth: 'none' } as const;
      const { url } = await unwrap(putTrigger(client, name, { dag: name, http }));
      ledger.splice(0);
      const headers = { ...request.headers, 'content-type': 'application/json' };
      const response = await fetch(`${url}?${new URLSearchParams(request.query)}`, {
        method: 'POST',
        headers,
        body: JSON.stringify(request.body),
      });
      const text = await response.text();
      const run = await ended(
        response.headers.get('x-invocation-id') ?? JSON.parse(text).invocation,
      );

      // The headline also names an item that fails while the others continue.
      const { lead, failing: named } = exampleWordsOf(drawer.sketch, preview);
      const failing = lead.includes('would fail') ? undefined : named;
      expect(run.status, JSON.stringify(run.error)).toBe(
        failing === undefined ? 'succeeded' : 'failed',
      );
      seen[failing === undefined ? 'succeeded' : 'failed'] += 1;
      const errors = running.flatMap(([, { error }]) => error ?? []);
      if (failing !== undefined && errors.length === 1 && response.status !== 202)
        expect(response.status).toBe(errors[0].isOfCaller === true ? 400 : 500);
      const { status } = callerGetsOf(drawer.sketch, preview, http);
      if (status !== undefined)
        expect(response.status, 'the status that the caller gets').toBe(status);
      // A failure ends the nodes beside it at any moment.
      if (failing !== undefined) return;
      const sent = operations.filter((operation) => operation.kind === 'request');
      expect(
        sorted(
          ledger.map((received) => [
            `http://${host}${received.url}`,
            received.headers['x-n'],
            received.body.toString(),
          ]),
        ),
      ).toEqual(
        sorted(
          sent.map((previewed) => [
            new URL(previewed.url).href,
            new Map(previewed.headers).get('x-n'),
            previewed.body ?? '',
          ]),
        ),
      );
      const puts = withWrites(storedKeysOf(prefix), writesAmong(operations, true)).find(prefix);
      const { keys } = await unwrap(listKeys(client, { prefix }));
      const stored = await Promise.all(
        keys.map(async ({ key }) => [key, (await unwrap(getKey(client, key))).value] as const),
      );
      expect(new Map(stored)).toEqual(new Map(puts.map(({ key, value }) => [key, value])));
      for (const operation of operations.filter(({ kind }) => kind === 'put'))
        expect((await unwrap(getKey(client, operation.key))).expiresAt !== undefined).toBe(
          operation.ttlMs !== undefined,
        );
      const kinds = new Map(
        running.map(([id, { result }]) => [drawer.sketch.card(id)?.kind, result]),
      );
      if (kinds.has('wait')) expect(response.status).toBe(202);
      else if (kinds.has('respond')) {
        expect(kinds.get('respond')).toMatchObject({ statusCode: response.status });
        const { body } = kinds.get('respond');
        expect(typeof body === 'string' ? JSON.parse(body) : body).toEqual(JSON.parse(text));
        seen.responses += 1;
      }
      seen.requests += sent.length;
      for (const { kind } of operations)
        if (kind !== 'get' && kind !== 'request' && kind !== 'resume') seen[kind] += 1;
      seen.onlyIfNew += running.filter(([id]) => drawer.sketch.card(id)?.form?.onlyIfNew).length;
    }),
    { numRuns: cases(150), endOnFailure: true },
  );
  expect(Math.min(...Object.values(seen)), JSON.stringify(seen)).toBeGreaterThan(5);
});

test.each([
  [[], 2],
  [[['all-', '{"count": 7}']], 0],
])('with the mocks %j, a For each sends %i requests', async (mocks, count) => {
  const [drawer, name] = [new Drawer({ nodes: [] }), `mocked${count}`];
  drawer.add('all', { ...BLANK_FORMS.each, list: ['a', 'b'] });
  const post = { block: 'request', method: 'POST', url: URL_OF_SERVICE, body: {} };
  drawer.add('mail', post, { kind: 'box', box: 'all' });
  const { document } = drawer.sketch;
  await api.putDag(name, toDagBody(document));
  ledger.splice(0);
  const mockResults = mockResultsOf(document, { mocks: new Map(mocks) });
  const { invocation } = await unwrap(startDag(client, name, { mockResults }));
  expect([(await ended(invocation)).status, ledger.length]).toEqual(['succeeded', count]);
});
