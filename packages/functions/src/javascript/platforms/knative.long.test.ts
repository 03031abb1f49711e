/**
 * The form `knative` beside `faas-js-runtime`: each request goes to both.
 */
import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import {
  deployed,
  form,
  json,
  type Loose,
  ofRow,
  type Own,
  type Row,
  served,
  tableSource,
  typed,
} from './testkit/both-sides.ts';

const { start } = createRequire(import.meta.url)('faas-js-runtime');

const ATTRIBUTES = {
  specversion: '1.0',
  id: '1',
  source: '/a',
  type: 'made',
  time: '2030-01-02T03:04:05.000Z',
};
const IN_HEADERS = Object.fromEntries(
  Object.entries(ATTRIBUTES).map(([name, one]) => [`ce-${name}`, one]),
);
const structured = (event: object) => typed('application/cloudevents+json', JSON.stringify(event));

const echo: Own = (context, body) => ({ got: [body, context.contentType] });
const echoEvent: Own = (context, event) => ({
  got: [event, event.data, event === context.cloudevent],
});

const ROWS: readonly Row[] = [
  ['JSON', json({ a: ['ö'] }), echo],
  [
    'JSON that looks like an event',
    json(ATTRIBUTES),
    (context) => ({ got: typeof context.cloudevent }),
  ],
  ['a nested form', form('user[name]=a&tag=1&tag=2'), echo],
  ['text', typed('text/plain', 'ö'), echo],
  ['XML', typed('application/xml', '<a/>'), echo],
  ['the query', { path: '?name=Ada&tag=1&tag=2' }, (context) => [context.name, context.query]],
  [
    'a binary event whose data has a specversion',
    json({ specversion: '2' }, IN_HEADERS),
    echoEvent,
  ],
  ['a structured event', structured({ ...ATTRIBUTES, data: { a: 1 } }), echoEvent],
  [
    'an event with data_base64',
    structured({ ...ATTRIBUTES, data_base64: '/wAB' }),
    (_, event) => [...event.data],
  ],
  [
    'an event in answer',
    json({ a: 1 }, IN_HEADERS),
    (_, event) => event.cloneWith({ type: 'echo', data: [event.data] }),
  ],
  [
    'the builder of an event',
    json(1, IN_HEADERS),
    (context) => ({
      ...context.cloudEventResponse([1]).id('2').type('t').source('/s').response(),
      time: 0,
    }),
  ],
  [
    "pino's children, bindings and levels",
    {},
    (context) => {
      const child = context.log.child({ order: 7 }, { level: 'fatal' }).child({ step: 'pay' });
      child.info({ cents: 5 }, 'charged');
      const { order, step } = child.bindings();
      return [order, step, child.level, ['fatal', 'info'].map((one) => child.isLevelEnabled(one))];
    },
  ],
  ['no result', {}, () => undefined],
  ['a text result', {}, () => 'ö'],
  ['a text body', {}, () => ({ body: 'ö', statusCode: 201 })],
  ['a typed body', {}, () => ({ body: '<p>', headers: { 'Content-Type': 'text/html', A: 'b' } })],
  ['only a status', {}, () => ({ statusCode: 404, reason: 'gone' })],
  ['an error with a code', {}, () => Promise.reject(Object.assign(new Error('no'), { code: 451 }))],
];

const ours = await deployed(
  `exports.handle = ${tableSource(ROWS, 'context, body', "context.headers['x-row']")}`,
  { form: 'knative' },
);
const handle = (context: Loose, body: unknown) =>
  ROWS.find(([name]) => name === context.headers['x-row'])?.[2](context, body, undefined);
// The runtime takes the number 0 for no port.
const home = await served(await start(handle, { port: '0', logLevel: 'silent' }));

test.each(ROWS)('[HOST31] %s', async (name, asked) => {
  const [answer, expected] = [await ours.ask(ofRow(name, asked)), await home(ofRow(name, asked))];
  // The runtime names a type for no content.
  expect(answer).toEqual(expected.status === 204 ? { ...expected, headers: {} } : expected);
});

test.each([typed('application/json', '{'), structured({ specversion: '1.0', id: '1' })])(
  'broken JSON and an event without a type are refused: %j',
  async (asked) => {
    expect((await ours.ask(ofRow('JSON', asked))).status).toBe(400);
    expect((await home(ofRow('JSON', asked))).status).toBeGreaterThanOrEqual(400);
  },
);

test("[HOST32] unlike in the runtime, a query cannot replace the context's members", async () => {
  const asked = ofRow('JSON', { ...json(1), path: '?body=2&contentType=a&headers=b&cloudevent=c' });
  expect((await ours.ask(asked)).body).toBe('{"got":[1,"application/json"]}');
});
