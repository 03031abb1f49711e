import type { CloudRequest, FetchOutcome } from '@stormglass/runtime';
import { afterAll, describe, expect, test } from 'vitest';
import { createIsolateHost } from './isolate-host.ts';
import { defineFunction } from './testkit/define-function.ts';
import { HostStage } from './testkit/describe-function-host-contract.ts';

const stage = new HostStage(createIsolateHost());
afterAll(() => stage.host.close());

const OK = {
  type: 'response',
  status: 200,
  statusText: 'OK',
  url: 'https://a.example/',
  isRedirected: false,
  headers: [],
  body: '',
  isBase64Encoded: false,
  bytes: 0,
} satisfies FetchOutcome;

/** Without an outcome, a request is never answered. */
async function run(body: string, outcome?: FetchOutcome) {
  const asked: CloudRequest[] = [];
  const unanswered: ((reply) => void)[] = [];
  const result = await stage.result(defineFunction(`export default async () => { ${body} }`), {
    answer: (request, reply) => {
      if (request.type === 'sleep') setTimeout(reply, request.delayMs, { status: 'done' });
      else if (request.type === 'chunk') reply({ status: 'values', values: ['false'] });
      else asked.push(request);
      // The executor answers an abort, and the request that it ends.
      if (request.type === 'abort')
        for (const end of [...unanswered, reply]) end({ status: 'done' });
      if (request.type === 'fetch' && outcome === undefined) unanswered.push(reply);
      if (request.type === 'fetch' && outcome !== undefined)
        setImmediate(reply, { status: 'fetched', outcome });
    },
  });
  return { result, asked };
}

const CASES = [
  `const r = new Response('ü'); const reader = r.body.getReader(); const before = r.bodyUsed; const first = reader.read(); return [r.body instanceof ReadableStream, before, r.bodyUsed, [...(await first).value], (await reader.read()).done, await r.text().catch((e) => e.name)]`,
  `const r = new Response(ReadableStream.from(['a', 'ü']).pipeThrough(new TextEncoderStream())); const c = r.clone(); return [[...r.headers], await r.text(), r.bodyUsed, c.bodyUsed, await c.text()]`,
  `const a = new Request('https://a.example', { method: 'PUT', body: new Blob(['x']).stream(), duplex: 'half' }); const b = new Request(a); return [a.bodyUsed, await b.text()]`,
  `await new Response(ReadableStream.from(['text'])).text()`,
  `await new Response(new ReadableStream({ pull(c) { c.error(new RangeError()) } })).json()`,
  `const s = new Response('a').body; s.getReader(); new Response(s)`,
  `const h = new Headers([['B', ' 1 '], ['a', 2], ['b', '3'], ['Set-Cookie', 'x=1'], ['set-cookie', 'y=2']]); return [[...h], h.get('B'), h.get('none'), h.getSetCookie(), [...new Headers(h).keys()], String(h)]`,
  `const h = new Headers({ a: 1 }); h.set('A', 2); h.delete('none'); const seen = []; h.forEach((...one) => seen.push(one.slice(0, 2))); return [seen, h.has('a')]`,
  `new Headers({ 'a b': 1 })`,
  `new Headers({ a: 'x\\ny' })`,
  `new Headers({ a: '€' })`,
  `new Headers([['a']])`,
  `const r = new Request('https://A.example/x?y=ü', { method: 'post', body: new URLSearchParams({ a: 'b c' }) }); const c = r.clone(); return [r.url, r.method, r.redirect, r.credentials, [...r.headers], await r.text(), r.bodyUsed, c.bodyUsed, (await c.formData()).get('a')]`,
  `const a = new Request('https://a.example', { method: 'PUT', body: 'x', headers: { k: 'v' } }); const b = new Request(a, { redirect: 'manual' }); return [a.bodyUsed, b.method, b.redirect, [...b.headers], await b.text()]`,
  `new Request('/relative')`,
  `new Request('https://u:p@a.example')`,
  `new Request('https://a.example', { body: 'x' })`,
  `new Request('https://a.example', { method: 'CONNECT' })`,
  `new Request('https://a.example', { redirect: 'no' })`,
  `const r = new Response(); return [r.status, r.ok, r.statusText, r.type, r.url, r.redirected, r.body, await r.text(), await r.text(), r.bodyUsed]`,
  `const r = Response.json({ a: 'ü' }, { status: 201, headers: { x: 1 } }); return [r.status, [...r.headers], await r.clone().json(), [...(await r.bytes())]]`,
  `const r = new Response('x'); await r.text(); await r.text()`,
  `const r = new Response('x'); await r.text(); r.clone()`,
  `await new Response('{').json()`,
  `const bytes = Uint8Array.of(0, 0xef, 0xbb, 0xbf, 65, 255); const r = new Response(bytes.subarray(1)); bytes.fill(0); return [[...r.headers], await r.clone().text(), (await r.arrayBuffer()).byteLength]`,
  `const r = Response.redirect('https://a.example', 301); return [r.status, [...r.headers], Response.error().status, Response.error().type]`,
  `Response.redirect('https://a.example', 200)`,
  `Response.redirect('https://a.example').headers.set('a', 'b')`,
  `new Response('x', { status: 204 })`,
  `new Response('x', { status: 99 })`,
  `const r = new Response('text', { status: 404 }); const copy = new Response(r.body, r); const chunks = []; for await (const chunk of copy.body) chunks.push(...chunk); return [copy.status, [...copy.headers], chunks]`,
  `const b = new Blob(['ü', Uint8Array.of(65), new Blob(['z'])], { type: 'Text/X' }); return [b.size, b.type, await b.text(), await b.slice(-2).text(), [...new Response(b).headers], (await new Response(b).blob()).type]`,
  `const f = new FormData(); f.append('a', 'ü\\n"'); f.append('"b"', new Blob([Uint8Array.of(255, 13, 10)], { type: 'image/png' }), 'p.png'); f.append('a', '\\r\\n------stormglass-form-0--\\r\\n'); f.append('c', 1); f.set('c', 2); const g = await new Response(f).formData(); const file = g.get('"b"'); return [[...g.keys()], g.getAll('a'), g.get('c'), file.name, file.type, [...(await file.bytes())]]`,
  `await new Response('x', { headers: { 'content-type': 'multipart/form-data; boundary=b' } }).formData()`,
  `await fetch('https://a.example', { signal: AbortSignal.abort() })`,
];

test('[HOST13] the classes of fetch do what those of Node do', async () => {
  const each = CASES.map((body) => `await (async () => { ${body} })().catch((e) => e.name)`);
  const code = `return [${each.join(',\n')}]`;
  // oxlint-disable-next-line typescript/no-implied-eval -- the same text runs here and in the isolate
  const expected = await new Function(`return (async () => { ${code} })()`)();
  const byCase = (results: unknown[]) => CASES.map((body, index) => [body, results[index]]);
  const { result, asked } = await run(code);
  expect(byCase(result as unknown[])).toEqual(byCase(expected));
  expect(asked).toEqual([]);
});

describe('[HOST13] fetch', () => {
  test('passes on text as text and bytes as base64', async () => {
    const { asked } = await run(
      `await fetch(new URL('https://a.example/p#part'), { method: 'post', headers: { B: '', a: 1 }, body: 'ü' });
       await fetch(new Request('https://a.example', { method: 'PUT', body: Uint8Array.of(255), redirect: 'manual' }))`,
      OK,
    );
    const headers = [
      ['a', '1'],
      ['b', ''],
      ['content-type', 'text/plain;charset=UTF-8'],
    ];
    expect(asked).toMatchObject([
      { request: { method: 'POST', url: 'https://a.example/p', headers, body: 'ü' } },
      { request: { headers: [], body: '/w==', isBase64Encoded: true, redirect: 'manual' } },
    ]);
  });

  test('gives a response that a function can read, or return', async () => {
    const headers: [string, string][] = [
      ['set-cookie', 'a=1'],
      ['set-cookie', 'b=2'],
      ['content-length', '9'],
    ];
    const { result } = await run(
      `const r = await fetch('https://a.example'); return [r.redirected, [...(await r.clone().bytes())], r]`,
      { ...OK, headers, isRedirected: true, body: '/wA=', isBase64Encoded: true },
    );
    const cookies = { 'set-cookie': ['a=1', 'b=2'] };
    expect(result).toEqual([
      true,
      [255, 0],
      { statusCode: 200, headers: cookies, body: '/wA=', isBase64Encoded: true },
    ]);
  });

  test('rejects with the code, and a stack that has the line of the request', async () => {
    const { result } = await run(
      `\nconst e = await fetch('https://a.example').catch((e) => e); return [e instanceof TypeError, e.code, e.message, e.stack]`,
      { type: 'error', code: 'host-not-allowed', message: 'No.' },
    );
    expect(result).toEqual([true, 'host-not-allowed', 'No.', expect.stringMatching(/js:2:/u)]);
  });

  test('is given up when its signal aborts', async () => {
    const { result, asked } = await run(
      `return fetch('https://a.example', { signal: AbortSignal.timeout(1) }).catch((e) => e.name)`,
    );
    expect(result).toBe('TimeoutError');
    expect(asked).toMatchObject([
      { type: 'fetch', id: 1 },
      { type: 'abort', id: 1 },
    ]);
  });
});

test('[HOST13] a stream is read to its end before it is sent, or returned unstreamed', async () => {
  const { result, asked } = await run(
    `const stream = () => ReadableStream.from((async function* () {
       yield Uint8Array.of(104); await new Promise((done) => setTimeout(done, 1));
         yield Uint8Array.of(105) })());
     await fetch('https://a.example', { method: 'PUT', body: stream() });
     await fetch('https://a.example', { method: 'PUT', body: new Response('text').body });
     return new Response(stream())`,
    OK,
  );
  expect(asked).toMatchObject([{ request: { body: 'aGk=' } }, { request: { body: 'text' } }]);
  expect(result).toMatchObject({ statusCode: 200, body: 'aGk=', isBase64Encoded: true });
});
