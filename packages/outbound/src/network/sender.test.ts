// The sender against services on loopback ports. Names are resolved by the test, always to loopback.
import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import {
  brotliCompressSync,
  deflateRawSync,
  deflateSync,
  gzipSync,
  zstdCompressSync,
} from 'node:zlib';
import { succeed } from '@stormglass/core';
import { signedPlaceholders } from '@stormglass/node';
import type { OutboundLimits, OutboundRequest } from '@stormglass/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { startMockService } from '../testkit/mock-service.ts';
import { Sender } from './sender.ts';

const VALUE = 'sk "Live"/7+&=\\é';
const placeholderOf = (name: string, space = 'main'): string =>
  signedPlaceholders('key')(space, name);
const PAY = placeholderOf('PAY_KEY-2');

function makeSender(
  hosts: string[],
  {
    secretHosts = hosts,
    value = VALUE,
    ownPort = 1,
    requestsMax = 100,
    proxy = '',
    exceptions = [''],
  } = {},
) {
  const resolved: string[] = [];
  const resolve = async (name: string): Promise<string[]> => {
    resolved.push(name);
    return ['127.0.0.1'];
  };
  const proxies = { http: proxy || undefined, https: undefined, exceptions };
  const sender = new Sender({ ownPort: () => ownPort, resolve, requestsMax, proxies });
  onTestFinished(() => sender.close());
  const secrets = [{ name: 'PAY_KEY-2', hosts: secretHosts, value: succeed(value) }];
  const send = async (url: string, init: Partial<OutboundRequest & OutboundLimits> = {}) => {
    const result = await sender.send(
      {
        method: init.body === undefined ? 'GET' : 'POST',
        url,
        headers: [],
        redirect: 'follow',
        ...init,
      },
      { hosts, secrets, placeholderOf },
      { timeoutMs: 20_000, responseBytesMax: 2 ** 20, ...init },
    );
    return result.ok
      ? { ...result.value, body: Buffer.from(result.value.body).toString() }
      : result;
  };
  return { send, resolved };
}

/** Redirects `/STATUS?LOCATION`. */
const startRedirector = () =>
  startMockService(({ url = '' }, response) => {
    const [, status = '302', location = url] = /^\/(\d+)\?(.*)/u.exec(url) ?? [];
    response.writeHead(Number(status), { location }).end('moved');
  });

test('a name is resolved once, and only a listed address of it is dialled', async () => {
  const { host, port, received, url } = await startMockService();
  const named = `http://api.pay.test:${port}/`;
  const refused = { code: 'host-not-allowed' };
  expect(await makeSender([]).send(url)).toMatchObject(refused);
  expect(await makeSender([host], { ownPort: port }).send(url)).toMatchObject(refused);
  expect(await makeSender([`*.pay.test:${port}`]).send(named)).toMatchObject(refused);
  const { send, resolved } = makeSender([`*.pay.test:${port}`, host]);
  expect(await send(`http://other.test:${port}/`)).toMatchObject(refused);
  expect(await send(`ftp://${host}/`)).toMatchObject({ code: 'fetch-failed' });
  expect(received).toEqual([]);
  expect(await send(named, { headers: [['Host', 'other.test']] })).toMatchObject({ status: 200 });
  expect(received).toMatchObject([{ headers: { host: `api.pay.test:${port}` } }]);
  expect(resolved).toEqual(['api.pay.test']);
});

test('a POST fails at a 301, and follows a 302 unless it is told to stop', async () => {
  const [from, to] = [await startRedirector(), await startMockService()];
  const { send } = makeSender([from.host, to.host]);
  const moved = (status: number) => `${from.url}/${status}?${to.url}/there`;
  const post = { method: 'POST', body: 'order' } as const;
  const message = expect.stringContaining(`moved to ${to.url}/there`);
  for (const library of [{}, { redirect: 'manual', isVerbatim: true }] as const)
    expect(await send(moved(301), { ...post, ...library })).toMatchObject({
      message,
      delivery: 'rejected',
    });
  expect(await send(moved(301), { ...post, redirect: 'manual' })).toMatchObject({
    status: 301,
    delivery: 'rejected',
  });
  expect(await send(moved(302), { ...post, stopAt302: true })).toMatchObject({
    status: 302,
    delivery: 'acted',
  });
  expect(to.received).toEqual([]);
  expect(await send(moved(302), post)).toMatchObject({ status: 200 });
  expect(await send(moved(301), { stopAt302: true })).toMatchObject({ status: 200 });
});

test('with judgeBody, a refusal with the status 200 counts as rejected', async () => {
  const service = await startMockService(({ body }, response) => void response.end(body));
  const { send } = makeSender([service.host]);
  const post = (body: string, judgeBody?: true) =>
    send(service.url, { method: 'POST', body, judgeBody });
  expect(await post('{"ok":false}', true)).toMatchObject({ status: 200, delivery: 'rejected' });
  expect(await post('{"ok":true}', true)).toMatchObject({ delivery: 'acted' });
  expect(await post('{"ok":false}')).toMatchObject({ delivery: 'acted' });
});

test('redirects follow the web’s rules, and each hop must be listed', async () => {
  const [from, to] = [await startRedirector(), await startMockService()];
  const headers = Object.entries({
    authorization: 'plain',
    'content-type': 'text/x',
    'x-kept': '1',
  });
  const post = { body: 'order', headers };
  const moved = (status: number): string => `${from.url}/${status}?${to.url}/there`;
  expect(await makeSender([from.host]).send(moved(302))).toMatchObject({
    code: 'host-not-allowed',
  });
  const { send } = makeSender([from.host, to.host]);
  expect(await send(moved(302), { redirect: 'manual' })).toMatchObject({
    status: 302,
    body: 'moved',
  });
  expect(await send(moved(302), { redirect: 'error' })).toMatchObject({ code: 'fetch-failed' });
  expect(await send(`${from.url}/loop`)).toMatchObject({
    message: expect.stringContaining('20 times'),
  });
  expect(to.received).toEqual([]);
  expect(await send(moved(302), post)).toMatchObject({
    url: `${to.url}/there`,
    isRedirected: true,
  });
  await send(moved(307), post);
  expect(
    to.received.map(({ method, body, headers: { authorization, ...rest } }) => [
      ...[method, body, authorization, rest['content-type'], rest['x-kept']],
    ]),
  ).toEqual([
    ['GET', '', undefined, undefined, '1'],
    ['POST', 'order', undefined, 'text/x', '1'],
  ]);
});

test('a value is encoded for its place, and its echo becomes the placeholder', async () => {
  const { host, url, received } = await startMockService();
  const { send } = makeSender([host]);
  const post = async (type: string, body: string | Uint8Array) => {
    const headers = Object.entries({
      'Content-Type': type,
      'x-key': `Bearer ${PAY}`,
      'content-length': '1',
    });
    const answer = await send(`${url}/v1/${PAY}?key=${PAY}`, { headers, body });
    expect(JSON.parse('body' in answer ? answer.body : '')).toMatchObject({
      url: `/v1/${PAY}?key=${PAY}`,
      headers: { 'x-key': `Bearer ${PAY}` },
      body: Buffer.from(body).toString(),
    });
    return received.at(-1)!;
  };
  const sent = await post('text/plain', `a ${PAY}${PAY}`);
  const { pathname, searchParams } = new URL(sent.url!, url);
  const header = Buffer.from(String(sent.headers['x-key']), 'latin1').toString();
  expect([decodeURIComponent(pathname), searchParams.get('key'), header, sent.body]).toEqual([
    ...[`/v1/${VALUE}`, VALUE, `Bearer ${VALUE}`, `a ${VALUE}${VALUE}`],
  ]);
  for (const type of ['application/json; charset=utf-8', 'text/plain'])
    for (const body of [`["${PAY}"]`, Buffer.from(`["${PAY}"]`)])
      expect(JSON.parse((await post(type, body)).body)).toEqual([VALUE]);
  const form = await post('application/x-www-form-urlencoded', `a=${PAY}&b=1`);
  expect([...new URLSearchParams(form.body).values()]).toEqual([VALUE, '1']);
  expect((await post('image/png', Buffer.from(PAY))).body).toBe(PAY);
});

test('a secret goes only to its hosts, on every hop', async () => {
  const [from, to] = [await startRedirector(), await startMockService()];
  const { send } = makeSender([from.host, to.host], { secretHosts: [from.host] });
  const withKey = { headers: [['authorization', PAY]] } as const;
  const refusals = [
    await send(`${to.url}/?${PAY}`),
    await send(to.url, { body: PAY }),
    await send(`${from.url}/302?${to.url}`, withKey),
    await send(`${from.url}/307?${to.url}`, { body: PAY }),
    await send(`${from.url}/302?${to.url}/?key=${PAY}`),
  ];
  expect(refusals).toMatchObject(refusals.map(() => ({ code: 'secret-not-allowed' })));
  expect(await send(to.url, { body: placeholderOf('GONE') })).toMatchObject({
    code: 'secret-not-found',
  });
  expect(to.received).toEqual([]);
  const foreign = placeholderOf('PAY_KEY-2', 'other-space');
  const both = makeSender([from.host, to.host], { value: 'plain-value' });
  await both.send(`${from.url}/307?${to.url}`, { ...withKey, body: foreign });
  expect(to.received).toMatchObject([{ body: foreign, headers: { authorization: 'plain-value' } }]);
});

test('a value is hidden in every part of a response, also one that was not asked with it', async () => {
  const value = 'Sk-Live-12345';
  const compress = new Map([
    ['/gzip', gzipSync],
    ['/br', brotliCompressSync],
    ['/zstd', zstdCompressSync],
    ['/deflate', deflateSync],
    ['/deflate?raw', deflateRawSync],
  ]);
  const { host, url } = await startMockService(({ url: path = '' }, response) => {
    const body = compress.get(path)?.(`<${value}>`) ?? Buffer.from(value);
    const encoding = /\w+/u.exec(path)![0];
    const headers = { [value]: value, 'content-encoding': encoding, 'content-length': body.length };
    response.sendDate = false;
    response.writeHead(401, `No ${value}`, { ...headers, connection: 'close' }).end(body);
  });
  const { send } = makeSender([host], { value, secretHosts: [] });
  for (const path of compress.keys()) {
    expect(await send(url + path)).toMatchObject({
      statusText: `No ${PAY}`,
      headers: [
        [PAY.toLowerCase(), PAY],
        ['content-length', String(PAY.length + 2)],
        ['connection', 'close'],
      ],
      body: `<${PAY}>`,
    });
  }
  for (const path of ['/compress', '/gzip?broken'])
    expect(await send(url + path)).toMatchObject({ code: 'fetch-failed' });
});

test('a response that is too large or too late fails, and its connection is closed', async () => {
  const closed: Promise<unknown>[] = [];
  const cancel = new AbortController();
  const { host, url } = await startMockService(({ url: path }, response) => {
    const large = Buffer.alloc(2 ** 20 + 1);
    closed.push(once(response, 'close'));
    if (path === '/large') response.write(large);
    else if (path === '/packed')
      response.writeHead(200, { 'content-encoding': 'gzip' }).end(gzipSync(large));
    else if (path === '/cancelled') cancel.abort();
    else if (path === '/broken') response.destroy();
  });
  const { send } = makeSender([host]);
  for (const path of ['/large', '/packed'])
    expect(await send(url + path)).toMatchObject({ message: 'The response is larger than 1 MB.' });
  expect(await send(url, { timeoutMs: 30 })).toMatchObject({
    message: expect.stringContaining('30 ms'),
  });
  expect(await send(`${url}/cancelled`, { signal: cancel.signal })).toMatchObject({
    code: 'fetch-failed',
  });
  expect(await send(`${url}/broken`)).toMatchObject({ code: 'fetch-failed' });
  await Promise.all(closed);
});

test('requests beyond the limit wait, and a host that hangs leaves room for others', async () => {
  const held: (() => void)[] = [];
  const hanging = await startMockService(
    (_request, response) => void held.push(() => response.end()),
  );
  const [well, redirector] = [await startMockService(), await startRedirector()];
  const { send } = makeSender([hanging.host, well.host, redirector.host], { requestsMax: 4 });
  const aborter = new AbortController();
  const waiting = Array.from({ length: 6 }, () => send(hanging.url));
  const aborted = send(hanging.url, { signal: aborter.signal });
  await expect.poll(() => held).toHaveLength(3);
  // Each takes the only free slot, so none may keep it.
  expect(await send(`${redirector.url}/302?${well.url}`)).toMatchObject({ status: 200 });
  expect(await send(well.url, { responseBytesMax: 1 })).toMatchObject({ code: 'fetch-failed' });
  expect(await send(well.url)).toMatchObject({ status: 200 });
  aborter.abort();
  expect(await aborted).toMatchObject({ message: 'The request was aborted.' });
  for (let round = 0; round < 2; round += 1) {
    await expect.poll(() => held).toHaveLength(3);
    for (const answer of held.splice(0)) answer();
  }
  expect(await Promise.all(waiting)).toMatchObject(waiting.map(() => ({ status: 200 })));
  expect(hanging.received).toHaveLength(6);
});

test('a label that compresses nothing is passed over, and gzip needs no trailer', async () => {
  const { host, url } = await startMockService(({ url: path = '' }, response) => {
    const encoding = path.slice(1);
    const body = encoding.includes('gzip') ? gzipSync(VALUE).subarray(0, -8) : VALUE;
    response.writeHead(200, { 'content-encoding': encoding }).end(body);
  });
  const { send } = makeSender([host]);
  for (const encoding of ['aws-chunked', 'binary', 'gzip', 'gzip,aws-chunked'])
    expect(await send(`${url}/${encoding}`)).toMatchObject({ body: PAY });
  const withoutSecret = makeSender([host], { value: 'short', secretHosts: [] });
  expect(await withoutSecret.send(`${url}/compress`)).toMatchObject({
    body: VALUE,
    headers: expect.arrayContaining([['content-encoding', 'compress']]),
  });
});

test('Basic authentication has the value, and its echo has not', async () => {
  const [own, other] = [await startMockService(), await startMockService()];
  const { send } = makeSender([own.host, other.host], { secretHosts: [own.host] });
  const given = `Basic ${btoa(`api:${PAY}`)}`;
  const init = { headers: [['Authorization', given]] } as const;
  expect(await send(own.url, init)).toMatchObject({ body: expect.stringContaining(given) });
  const sent = `Basic ${Buffer.from(`api:${VALUE}`).toString('base64')}`;
  expect(own.received).toMatchObject([{ headers: { authorization: sent } }]);
  expect(await send(other.url, init)).toMatchObject({ code: 'secret-not-allowed' });
});

test('a secret may be a whole URL of one of its hosts', async () => {
  const { host, url, received } = await startMockService();
  const value = `${url}/services/T0/B0/x7Kq2`;
  const answer = await makeSender([host], { value }).send(`${PAY}?wait=1`);
  expect(received).toMatchObject([{ url: '/services/T0/B0/x7Kq2?wait=1' }]);
  expect(answer).toMatchObject({ status: 200, url: `${PAY}?wait=1` });
  expect(JSON.stringify(answer)).not.toContain('x7Kq2');
  const refusals = [
    await makeSender([host], { value, secretHosts: [] }).send(PAY),
    await makeSender([host]).send(PAY),
    await makeSender([host], { value: 'http://127.0.0.1' }).send(PAY + host.slice(9)),
  ];
  expect(refusals).toMatchObject(
    refusals.map(() => ({ message: expect.stringContaining('PAY_KEY-2') })),
  );
  expect(received).toHaveLength(1);
});

test('a simple value never changes data silently', async () => {
  const { host, url } = await startMockService(({ body, url: path }, response) =>
    response.end(path === '/bytes' ? Buffer.concat([Buffer.of(255), Buffer.from(body)]) : body),
  );
  const echo = (value: string, body: string, secretHosts = [host], path = '/') =>
    makeSender([host], { value, secretHosts }).send(url + path, { body });
  for (const [value, body, hosts] of [
    ['postgres', '{"engine":"postgresql","is":"postgres"}', []],
    ['20261228', '{"day":20261228}', []],
    ['4711', '{"order":1947112}', [host]],
  ] as const)
    expect(await echo(value, body, [...hosts])).toMatchObject({ body });
  const named = { code: 'fetch-failed', message: expect.stringContaining('secret PAY_KEY-2') };
  expect(await echo('4711', `{"pin":${PAY}}`)).toMatchObject(named);
  expect(await echo('eu-west-1', '"eu-west-1"')).toMatchObject(named);
  expect(await echo(VALUE, PAY, [host], '/bytes')).toMatchObject(named);
  expect(await echo('hunter2', `"${PAY}"`)).toMatchObject({ body: `"${PAY}"` });
});

test('a proxy gets the requests to listed hosts, except those that NO_PROXY names', async () => {
  const [proxy, direct] = [await startMockService(), await startMockService()];
  const hosts = ['api.pay.test', direct.host, `localhost:${proxy.port}`];
  const options = { proxy: `ada:p%40ss@${proxy.host}`, exceptions: ['127.0.0.0/8'] };
  const { send, resolved } = makeSender(hosts, options);
  const headers = [
    ['x-key', 'a'],
    ['x-key', 'b'],
  ] as const;
  expect(await send('http://api.pay.test/a?b', { headers })).toMatchObject({ status: 200 });
  expect(resolved).toEqual([]);
  for (const url of ['http://other.test/', `http://localhost:${proxy.port}/`])
    expect(await send(url)).toMatchObject({ code: 'host-not-allowed' });
  await send(direct.url);
  expect(direct.received).toHaveLength(1);
  expect(proxy.received).toMatchObject([
    {
      url: 'http://api.pay.test/a?b',
      headers: {
        host: 'api.pay.test',
        'x-key': 'a, b',
        'proxy-authorization': `Basic ${btoa('ada:p@ss')}`,
      },
    },
  ]);
});

const VERBATIM = { isVerbatim: true, redirect: 'manual', streamedBytesMax: Infinity } as const;

test('a verbatim request has the path that was written, and asks for no compression', async () => {
  const { host, url, received } = await startMockService();
  const { send } = makeSender([host]);
  const targets = ['/./a.csv', '/a/../b', '//a/%2e%2E/{b}\\c?d=\'"&e=/../', '/?'];
  for (const target of targets) await send(url + target, VERBATIM);
  expect(received.map((one) => one.url)).toEqual(targets);
  expect(received[0]?.headers).not.toHaveProperty('accept-encoding');
});

test('a verbatim response stays compressed, unless a secret has to be hidden in it', async () => {
  const { host, url } = await startMockService(({ url: path }, response) => {
    const body = gzipSync(path === '/secret' ? `is ${VALUE}` : 'plain');
    response.writeHead(path === '/range' ? 206 : 200, { 'content-encoding': 'gzip' });
    response.end(path === '/range' ? body.subarray(3) : body);
  });
  const packed = gzipSync('plain');
  // A simple value is hidden only in the responses of its own hosts.
  for (const secret of [{}, { value: 'simple', secretHosts: [] }]) {
    const { send } = makeSender([host], secret);
    expect(await send(`${url}/`, VERBATIM)).toMatchObject({
      body: packed.toString(),
      headers: expect.arrayContaining([['content-encoding', 'gzip']]),
    });
    const range = await send(`${url}/range`, VERBATIM);
    expect(range).toMatchObject({ body: packed.subarray(3).toString() });
  }
  expect(await makeSender([host]).send(`${url}/secret`, VERBATIM)).toMatchObject({
    body: `is ${PAY}`,
    headers: expect.not.arrayContaining([['content-encoding', 'gzip']]),
  });
});

test('a verbatim response of any type streams, and no secret is replaced in its bytes', async () => {
  const open: ServerResponse[] = [];
  const { host, url } = await startMockService((_received, response) => {
    response.writeHead(200, { 'content-type': 'application/vnd.amazon.eventstream' }).write('1 ');
    open.push(response);
  });
  const readAfter = async (last: Buffer): Promise<string> => {
    const response = await makeSender([host]).send(`${url}/`, VERBATIM);
    let text = '';
    for (;;) {
      const part = await ('next' in response ? response.next?.() : undefined);
      if (part?.ok !== true) return text + String(part?.message);
      if (part.value === undefined) return text;
      text += Buffer.from(part.value).toString();
      if (text === '1 ') open.shift()?.end(last);
    }
  };
  expect(await readAfter(Buffer.from(VALUE))).toBe(`1 ${PAY}`);
  const binary = Buffer.concat([Buffer.of(0xff), Buffer.from(`${VALUE} `)]);
  expect(await readAfter(binary)).toMatch(/^1 The response contains the value.*would damage/u);
});

test('the sender states what has become of a request, by its first hop that decides', async () => {
  const service = await startMockService(({ url = '' }, response) => {
    const [status = '', ...rest] = url.slice(1).split('/');
    const location = rest[0] === 'away' ? 'http://unlisted.example/' : `/${rest.join('/')}`;
    if (status === 'cut') response.destroy();
    else response.writeHead(Number(status), { location }).end();
  });
  const { send } = makeSender([service.host]);
  const expected = {
    ...{
      '200': 'acted',
      '399': 'acted',
      '400': 'rejected',
      '499': 'rejected',
      '500': 'failed',
      cut: 'unknown',
    },
    ...{
      '303/404': 'acted',
      '302/500': 'acted',
      '302/cut': 'acted',
      '303/away': 'acted',
      '303/307/away': 'acted',
    },
    ...{ '307/200': 'acted', '307/402': 'rejected', '308/500': 'failed', '308/cut': 'unknown' },
    ...{ '307/away': 'not-sent', '307/303/404': 'acted' },
  };
  for (const [path, delivery] of Object.entries(expected))
    expect([path, await send(`${service.url}/${path}`, { body: '' })]).toMatchObject([
      path,
      { delivery },
    ]);
  const failedHandshake = `https://${service.host}/200`;
  for (const url of ['http://unlisted.example/', failedHandshake])
    expect(await send(url, { body: '' })).toMatchObject({ ok: false, delivery: 'not-sent' });
});

test('a request that ends while it waits for a connection was not sent, unlike one that waits for its answer', async () => {
  const service = await startMockService(() => undefined);
  const { send } = makeSender([service.host], { requestsMax: 2 });
  const aborter = new AbortController();
  const both = [1, 2].map(() => send(service.url, { body: '', signal: aborter.signal }));
  await service.untilReceived(1);
  aborter.abort();
  expect(await Promise.all(both)).toMatchObject([
    { delivery: 'unknown' },
    { delivery: 'not-sent' },
  ]);
});
