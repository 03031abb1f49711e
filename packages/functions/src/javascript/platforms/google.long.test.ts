/**
 * The form `google` beside `@google-cloud/functions-framework`: each request goes to both.
 */
import { createRequire } from 'node:module';
import express from 'express';
import { describe, expect, test, vi } from 'vitest';
import { getServer } from '../../../node_modules/@google-cloud/functions-framework/build/src/server.js';
import {
  type Asked,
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

const require = createRequire(import.meta.url);
vi.spyOn(console, 'error').mockReturnValue();
vi.spyOn(console, 'warn').mockReturnValue();

const LIBRARY = "require('@google-cloud/functions-framework')";

const framework = (own: Loose, signatureType: 'http' | 'event' | 'cloudevent') =>
  served(getServer(own, { signatureType, timeoutMilliseconds: 0, ignoredRoutes: null } as Loose));

const echo: Own = (req, res) => res.json([req.body, req.rawBody]);
const MULTIPART = '--b\r\nContent-Disposition: form-data; name="a"\r\n\r\n1\r\n--b--\r\n';

const ROWS: readonly Row[] = [
  ['JSON', json({ a: ['ö'] }), echo],
  ['a nested form', form('user[name]=a&tag=1&tag=2'), echo],
  ['Latin-1', typed('text/plain; charset=iso-8859-1', Buffer.from('é', 'latin1')), echo],
  ['Shift JIS', typed('text/plain; charset=shift_jis', Buffer.from([0x82, 0xa0])), echo],
  ['XML', typed('application/xml', '<a/>'), echo],
  ['a multipart form', typed('multipart/form-data; boundary=b', MULTIPART), echo],
  [
    'the address',
    { path: '/a/b%20c?tag=1&tag=2&x[y]=z' },
    (req, res) =>
      res.json([req.url, req.path, req.query, req.params, req.hostname, req.ip, req.protocol]),
  ],
  [
    'negotiation',
    json({}, { accept: 'text/*' }),
    (req, res) => res.format({ html: () => res.send([req.accepts('json'), req.is('json')]) }),
  ],
  ['a charset', {}, (_, res) => res.set('Content-Type', 'text/html').send('é')],
  ['bytes', {}, (_, res) => res.attachment('ä.png').send(Buffer.from([255, 0]))],
  ['a cookie', {}, (_, res) => res.cookie('a', 'b c').clearCookie('d').redirect('/ö')],
  ['a stream', {}, (_, res) => require('node:stream').Readable.from(['a', 'b']).pipe(res)],
  ['chunks', {}, (_, res) => res.writeHead(201, { a: 1 }).write('x') && res.end('y')],
  ['no content', {}, (_, res) => res.status(204).send('x')],
  ['HEAD', { method: 'HEAD' }, (_, res) => res.send('x')],
  ['a late answer', {}, (_, res) => void setImmediate(() => res.sendStatus(404))],
  ['a late status', {}, (_, res) => res.send('x').status(500)],
  ['a second answer', {}, async (_, res) => res.send('first').send('second')],
  ['a second end', {}, (_, res) => res.end('x').end()],
];

describe('a function for HTTP', async () => {
  const ours = await deployed(`exports.f = ${tableSource(ROWS, 'req, res', "req.get('x-row')")}`, {
    form: 'google',
  });
  const home = await framework(
    (req: Loose, res: Loose) =>
      ROWS.find(([name]) => name === req.get('x-row'))?.[2](req, res, undefined),
    'http',
  );

  test.each(ROWS)('[HOST31] %s', async (name, asked) => {
    expect(await ours.ask(ofRow(name, asked))).toEqual(await home(ofRow(name, asked)));
  });

  test.each([typed('application/json', '{'), typed('text/plain; charset=none', 'a')])(
    'a broken body is refused: %j',
    async (asked) => {
      const [answer, { status }] = [
        await ours.ask(ofRow('JSON', asked)),
        await home(ofRow('JSON', asked)),
      ];
      expect([answer.status, status >= 400]).toEqual([status, true]);
    },
  );

  test('unlike the framework, no body is `{}`, and a sender cannot name its own address', async () => {
    expect((await ours.ask(ofRow('JSON', {}))).body).toBe('[{},null]');
    const forged = ofRow('the address', { headers: { 'x-forwarded-for': '192.0.2.1' } });
    expect((await ours.ask(forged)).body).toContain('127.0.0.1');
  });
});

test('a throw before the answer fails the run, and `cloud` may stand anywhere', async () => {
  const ours = await deployed(
    'exports.f = (req, cloud, res) => res.json(req.body.a.b + (cloud === req.cloud))',
    { form: 'google' },
  );
  expect(await ours.invoke({ a: { b: 1 } })).toBe(2);
  await expect(ours.ask({})).rejects.toThrow("reading 'b'");
});

test('[HOST31] an Express app is a function', async () => {
  const withRoutes = (app: Loose) =>
    app.put('/users/:id', (req: Loose, res: Loose) => res.json([req.params, req.body])) && app;
  const ours = await deployed(
    `const express = require('express'), app = express(); (${String(withRoutes)})(app); exports.api = app`,
    {},
    ['express'],
  );
  const home = await framework(withRoutes(express()), 'http');
  for (const path of ['/users/7', '/orders']) {
    const asked = { ...json({ a: 1 }), method: 'PUT', path };
    expect(await ours.ask(asked)).toEqual(await home(asked));
  }
});

const ATTRIBUTES = { specversion: '1.0', id: '1', source: '//a/b', type: 'made' };
const binary = (attributes: object, data: unknown): Asked =>
  json(
    data,
    Object.fromEntries(Object.entries(attributes).map(([name, one]) => [`ce-${name}`, one])),
  );
const MESSAGE = { data: 'QWRh', messageId: '7', publishTime: '2030-01-02T03:04:05Z' };
const PUBLISHED = {
  ...ATTRIBUTES,
  source: '//pubsub.googleapis.com/projects/p/topics/t',
  type: 'google.cloud.pubsub.topic.v1.messagePublished',
};

const EVENTS: readonly (readonly [string, Asked])[] = [
  ['a binary event whose data has a specversion', binary(ATTRIBUTES, { specversion: '2' })],
  [
    'a structured event',
    typed('application/cloudevents+json', JSON.stringify({ ...ATTRIBUTES, data: 1 })),
  ],
  ['an event of Pub/Sub', binary(PUBLISHED, { message: MESSAGE })],
  [
    'a push of Pub/Sub',
    { ...json({ subscription: 's', message: MESSAGE }), path: '/projects/p/topics/t' },
  ],
  [
    'a background event',
    json({
      context: {
        eventId: '1',
        eventType: 'google.storage.object.finalize',
        resource: 'projects/_/buckets/b/objects/o',
      },
      data: { name: 'o' },
    }),
  ],
  ['only data', json({ data: { a: 1 } })],
  ['GET', {}],
];

describe('a function for events', async () => {
  const ofCloudEvent = await deployed(`${LIBRARY}.cloudEvent('f', (event) => ({ event }))`);
  const background = await deployed(
    'exports.f = (message, context, done) => done(null, [message, context, context.eventId])',
    { form: 'google' },
  );
  const sides = [
    [ofCloudEvent, await framework((event: Loose) => ({ event }), 'cloudevent')],
    [
      background,
      await framework((data: Loose, context: Loose) => [data, context, context.eventId], 'event'),
    ],
  ] as const;

  test.each(EVENTS)('[HOST31] %s', async (name, asked) => {
    for (const [ours, home] of sides) {
      const [answer, expected] = [await ours.ask(asked), await home(asked)];
      // The framework's error pages have its stack.
      if (name === 'GET') expect([answer.status, expected.status >= 400]).toEqual([404, true]);
      else
        expect({ ...answer, body: JSON.parse(answer.body) }).toEqual({
          ...expected,
          body: JSON.parse(expected.body),
        });
    }
  });

  test('a value without an event becomes its data', async () => {
    expect(await ofCloudEvent.invoke({ a: 1 })).toMatchObject({
      event: { specversion: '1.0', data: { a: 1 } },
    });
    expect(JSON.parse((await ofCloudEvent.ask(json({ a: 1 }))).body).event.data).toEqual({ a: 1 });
    expect(await background.invoke(MESSAGE)).toMatchObject([
      MESSAGE,
      { params: {} },
      expect.any(String),
    ]);
  });
});

// Release 4 of the framework dropped `typed`. This follows `function_wrappers.js` and `functions.js` of
// 3.5.1.
test('a typed function takes and returns JSON', async () => {
  const ours = await deployed(
    `${LIBRARY}.typed('f', async (request) => ({ hello: request.name }))`,
  );
  expect(await ours.ask(json({ name: 'Ada' }))).toEqual({
    status: 200,
    headers: { 'content-type': 'application/json' },
    body: '{"hello":"Ada"}',
  });
  expect(await ours.ask(typed('application/json', '{'))).toHaveProperty('status', 400);
  expect(await ours.invoke({ name: 'Bo' })).toEqual({ hello: 'Bo' });
});
