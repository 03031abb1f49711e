/**
 * Node's modules in an artifact, beside Node's own.
 */
import crypto, { generateKeyPairSync } from 'node:crypto';
import { createRequire } from 'node:module';
import { createIsolateHost } from '../host/isolate-host.ts';
import { NODE_EXPORTS, planFunction } from '../host/analyze-function.ts';
import type { CallListener, Outcome } from '@stormglass/runtime';
import { afterAll, expect, test, vi } from 'vitest';
import { CODE_PATHS } from './testkit/code-paths.ts';
import { bundle } from './bundle.ts';

const host = createIsolateHost();
afterAll(() => host.close());
let version = 0;

async function inArtifact(body: string, request: CallListener['request'] = () => undefined) {
  version += 1;
  const source = `module.exports = async (cloud) => { ${body} }`;
  const planned = planFunction({ name: 'f', source, version, timeoutMs: 20_000 });
  if (!planned.ok || planned.value.plan === undefined) throw new Error('nothing to build');
  const built = await bundle({ plan: planned.value.plan, packages: [], codePaths: CODE_PATHS });
  if (!built.ok) throw new Error(built.failure.detail);
  const definition = { ...planned.value.definition, artifact: built.value };
  const outcome = await new Promise<Outcome>((finished) =>
    host.start({ id: String(version), definition, arguments: [] }, { request, log() {}, finished }),
  );
  return outcome.status === 'returned' ? (JSON.parse(outcome.value ?? 'null') as unknown) : outcome;
}

async function inNode(body: string): Promise<unknown> {
  // oxlint-disable-next-line typescript/no-implied-eval -- the same text runs here and in the isolate
  const action = new Function('require', `return (async () => { ${body} })()`);
  return JSON.parse(JSON.stringify(await action(createRequire(import.meta.url))));
}

test('each module has the names that a source may import', async () => {
  const lacking = Object.entries(NODE_EXPORTS).map(
    ([module, names]) =>
      `...${JSON.stringify(names)}.filter((name) => require('${module}')[name] === undefined)`,
  );
  expect(await inArtifact(`return [${lacking.join()}]`)).toEqual([]);
});

test('keys, ciphers, streams and zlib give what Node gives', async () => {
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 1_024 });
  const body = `const crypto = require('crypto'), { promisify } = require('util'), zlib = require('zlib');
    const { Readable, Transform } = require('stream'), { pipeline } = require('stream/promises');
    const { text } = require('stream/consumers');
    const pem = ${JSON.stringify(privateKey.export({ type: 'pkcs1', format: 'pem' }))};
    const key = await promisify(crypto.scrypt)('word', 'salt', 32, { N: 4096 }), iv = crypto.pbkdf2Sync('a', 'b', 9, 16, 'sha1');
    const gcm = crypto.createCipheriv('aes-256-gcm', key, iv).setAAD(iv), cbc = crypto.createCipheriv('aes-256-cbc', key, iv);
    const sealed = [gcm.update('grüße'), gcm.update('a'), gcm.update('b'), gcm.final()], tag = gcm.getAuthTag();
    const open = (tag) => { const one = crypto.createDecipheriv('aes-256-gcm', key, iv).setAAD(iv).setAuthTag(tag);
      try { return one.update(Buffer.concat(sealed), undefined, 'utf8') + one.final('utf8') }
        catch (error) { return error.message } };
    const own = crypto.createPrivateKey(pem), other = crypto.createPublicKey(own);
    const signature = crypto.createSign('RSA-SHA256').update('a').sign(pem, 'base64');
    const pair = await promisify(crypto.generateKeyPair)('ed25519'), curve = crypto.createECDH('prime256v1');
    curve.setPrivateKey(key);
    const parts = [];
    await pipeline(Readable.from(['a', 'b']), zlib.createGzip(), zlib.createGunzip(),
      new Transform({ transform: (chunk, _, done) => done(null, String(chunk).toUpperCase()) }),
      async (source) => { for await (const one of source) parts.push(String(one)) });
    return [sealed.map((one) => one.toString('hex')), open(tag), open(iv),
      cbc.update('tea'.repeat(7), 'utf8', 'base64') + cbc.final('base64'), signature,
      crypto.verify('sha256', Buffer.from('a'), other, Buffer.from(signature, 'base64')),
      other.export({ format: 'jwk' }), other.export({ type: 'spki', format: 'pem' }), own.asymmetricKeyDetails.modulusLength,
      String(crypto.privateDecrypt(pem, crypto.publicEncrypt(other, Buffer.from('tea')))),
      crypto.verify(null, iv, pair.publicKey, crypto.sign(null, iv, pair.privateKey)),
      curve.computeSecret(curve.getPublicKey(), null, 'hex'), Buffer.from(crypto.hkdfSync('sha256', key,
        '', '', 8)).toString('hex'),
      crypto.createHmac('sha3-256', crypto.createSecretKey(key)).update('a').digest('hex'),
      parts.join(''), zlib.brotliCompressSync('tea').toString('hex'),
      await text(Readable.fromWeb(Readable.toWeb(Readable.from([Buffer.from('web')]))))]`;
  expect(await inArtifact(body)).toEqual(await inNode(body));
});

test('costs beyond the limits and placeholders are refused', async () => {
  const body = `const { createHash, createHmac, scryptSync } = require('crypto'), secret = cloud.secret('PAY');
    return [() => scryptSync('', '', 8, { N: 2 ** 20, maxmem: 2 ** 32 }), () => scryptSync('', '', 8, { p: 9000 }),
      () => createHmac('sha1', secret), () => createHash('sha1').update(secret), () => Buffer.from(secret, 'hex'),
    ].map((work) => { try { return work() } catch (error) { return error.message } })`;
  const words = ['memoryMb is 64', 'timeoutMs left', 'secret PAY', 'secret PAY', 'secret PAY'];
  expect(await inArtifact(body)).toEqual(words.map((word) => expect.stringContaining(word)));
});

test('a request of node:https is a fetch, with its text as text', async () => {
  const asked: unknown[] = [];
  const body = `const { text } = require('stream/consumers');
    return new Promise((resolve, reject) => require('https')
      .request('https://a.example/p?q', { method: 'put', headers: { 'Content-Length': 3, a: 1 } },
        async (answer) => resolve([answer.statusCode, answer.headers, await text(answer)]))
      .on('error', reject).end('tü'))`;
  const result = await inArtifact(body, (request, reply) => {
    asked.push(request);
    const head = { status: 302, statusText: '', url: '', isRedirected: false, bytes: 2 };
    const content = { headers: [['set-cookie', 'a']] as const, body: 'ok', isBase64Encoded: false };
    reply({ status: 'fetched', outcome: { type: 'response', ...head, ...content } });
  });
  const sent = { method: 'PUT', url: 'https://a.example/p?q', headers: [['a', '1']], body: 'tü' };
  expect(asked).toMatchObject([{ request: { ...sent, redirect: 'manual' } }]);
  expect(result).toEqual([302, { 'set-cookie': ['a'] }, 'ok']);
});

const ENCODINGS = JSON.stringify(
  'utf8 UTF-8 hex base64 base64url BASE64URL latin1 binary ascii utf16le ucs2'.split(' '),
);

test('Buffer converts short, long and malformed input as Node does', async () => {
  const body = `const { Buffer } = require('buffer'), all = [];
    const texts = ['', 'tea', 'ab1', '6g61', 'YQ==YQ==', 'Y Q\\n-_*', 'grüße €😀', '\\ud800a\\udc00', '\\ufeffa'];
    const bytes = [[], [97, 98, 99], [0xef, 0xbb, 0xbf, 97], [0xe2, 0x82],
      [0xf0, 0x9f, 97, 0xc0, 0x80, 0xed, 0xa0, 0x80, 255]];
    for (const encoding of ${ENCODINGS}) for (const times of [1, 100]) {
      for (const text of texts.map((one) => one.repeat(times))) {
        all.push([...Buffer.from(text, encoding)].join(), Buffer.byteLength(text, encoding));
        for (const range of [[], [3], [2, 7], [1, 0], [11], [undefined, 2]]) {
          const target = Buffer.alloc(13, 1).subarray(2);
          all.push([encoding, text, range, target.write(text, ...range, encoding), [...target].join()]);
        }
      }
      for (const one of bytes) for (const range of [[], [1], [-1, 2], [2, 1], [1, 9999], [0, -1], ['1', 2.5]]) {
        const view = Buffer.from([0, ...Array(times).fill(one).flat()]).subarray(1);
        all.push([encoding, range, escape(view.toString(encoding, ...range))]);
      }
    }
    for (const text of texts) for (const size of [0, 2, 9, 14, 40])
      all.push(new TextEncoder().encodeInto(text, new Uint8Array(size)));
    for (const wrong of [() => Buffer.from('ü', 'no'), () => Buffer.from('ü').toString('no'),
      () => Buffer.alloc(1).write('ü', 2)])
      try { all.push(wrong()) } catch (error) { all.push(error.name) }
    return [all, Buffer.isBuffer(Buffer.from('ü')), Buffer.from('ü').buffer.byteLength > 0]`;
  expect(await inArtifact(body)).toEqual(await inNode(body));
});

test('each encoding of Buffer converts 6 MB within the default memory', async () => {
  const body = `const { Buffer } = require('buffer'), bytes = Buffer.from('grüße '.repeat(750_000));
    return ${ENCODINGS}.map((encoding) => {
      const text = bytes.toString(encoding, 8);
      return [text.length, Buffer.byteLength(text, encoding), Buffer.from(text, encoding).length,
        Buffer.alloc(6e6).write(text, 8, encoding)];
    })`;
  expect(await inArtifact(body)).toEqual(await inNode(body));
});

test('a cipher in many parts begins again only when the host has forgotten it', async () => {
  const body = `const { createCipheriv } = require('crypto'), key = Buffer.alloc(16);
    const create = () => createCipheriv('aes-128-gcm', key, key), cipher = create().setAAD(key), parts = [];
    for (let at = 0; at < 500; at += 1) {
      if (at === 250) for (let other = 0; other < 64; other += 1) create();
      parts.push(cipher.update('part ' + at));
    }
    return Buffer.concat([...parts, cipher.final(), cipher.getAuthTag()]).toString('hex')`;
  const expected = await inNode(body);
  using created = vi.spyOn(crypto, 'createCipheriv');
  expect(await inArtifact(body)).toEqual(expected);
  expect(created).toHaveBeenCalledTimes(1 + 64 + 1);
});

test('Buffer searches, compares and fills bytes as Node does', async () => {
  const body = `const { Buffer } = require('buffer'), all = [];
    const bytes = Buffer.from('x' + 'aab grüße '.repeat(40) + 'aaab€').subarray(1);
    for (const wanted of ['a', 'aaab', 'b€', '€x', 'xa', 'üß', '', 'no', 98, Uint8Array.of(97, 98), bytes])
      for (const from of [undefined, 0, 1, 7, 480, 486, 487, 9999, -3, 2.5, null, 'latin1'])
        all.push([String(wanted), from, bytes.indexOf(wanted, from), bytes.includes(wanted, from),
          bytes.lastIndexOf(wanted, from)]);
    for (const length of [0, 3, 256, 257, 258, 259])
    for (const at of [0, 131, length - 5, length - 1, length]) {
      const other = Uint8Array.from(bytes.subarray(0, length));
      other[at] += 1;
      all.push(bytes.subarray(0, length).equals(other), bytes.equals(other), bytes.compare(other),
        Buffer.compare(other, bytes.subarray(0, length)));
    }
    for (const value of [0, 258, -1, 'a', 'üb', '6162', 'a long pattern of text', Uint8Array.of(1, 2, 3)])
      for (const range of [[], [2], [2, 9], [9, 2], [undefined, 3], [11], [-1], [0, 12]])
        for (const encoding of typeof value === 'string' ? [[], ['latin1'], ['base64url']] : [[]])
          if (value !== 'a' || encoding[0] !== 'base64url')
            try {
              const filled = Buffer.alloc(13, 7).subarray(1, 12).fill(value, ...range, ...encoding);
              all.push([value, range, encoding, ...filled].join());
            } catch (error) { all.push(error.name) }
    all.push([bytes.subarray(1), bytes.map((byte) => byte), bytes.filter(Boolean)].map(Buffer.isBuffer));
    return all`;
  expect(await inArtifact(body)).toEqual(await inNode(body));
});

test('assert compares plain data as Node does', async () => {
  const body = `const assert = require('assert'), symbol = Symbol();
    const cycle = () => { const one = { n: 1 }; one.self = one; return one };
    const make = () => [0, -0, NaN, '0', null, {}, [], [,], [undefined], { 0: undefined }, { a: [1, { b: 2 }] },
      { a: [1, { b: '2' }] }, { a: 1, b: 2 }, { b: 2, a: 1 }, { [symbol]: 1 }, Object.create(null), new Date(1),
      new Date(2), new Map([[1, 2]]), new Map(), Object.assign([], { a: 1 }), cycle()];
    const passes = (check, a, b) => { try { check(a, b); return 1 } catch { return 0 } };
    return [assert.deepStrictEqual, assert.strict.deepEqual].map((check) =>
      make().map((a) => make().map((b) => passes(check, a, b)).join('')))`;
  expect(await inArtifact(body)).toEqual(await inNode(body));
});

test('short hashes stay in the isolate, unless their data may have a placeholder', async () => {
  // The host searches all bytes that reach it.
  const searches = vi.spyOn(Buffer.prototype, 'includes');
  const hashOf = (data: string) =>
    `require('crypto').createHash('sha1').update(${data}).digest('hex')`;
  const body = `return Array.from({ length: 100 }, (_, at) => ${hashOf("'a' + at")})`;
  expect(await inArtifact(body)).toEqual(await inNode(body));
  expect(searches).not.toHaveBeenCalledWith('secret-');
  searches.mockRestore();
  const placeholder = `secret-KEY--${'a'.repeat(32)}`;
  for (const data of [
    `'a ${placeholder}'`,
    `'${placeholder}', 'base64'`,
    `'a${placeholder}', 'base64'`,
  ])
    expect(JSON.stringify(await inArtifact(`return ${hashOf(data)}`))).toContain(
      'only the placeholder',
    );
});

const DIGESTS = `const { createHash, createHmac, getHashes } = require('crypto'), all = [];
  const bytes = Buffer.from('grüße aus Köln '.repeat(6_000));
  const feed = (hash, size, count) => {
    for (let at = 0; at < count; at += 1) hash.update(bytes.subarray(at, at + size));
    return hash;
  };`;

test('hashes and HMACs in parts of any size give what Node gives', async () => {
  const body = `${DIGESTS}
    for (const name of ['md5', 'ripemd160', 'SHA-1', 'sha256', 'sha512-256', 'sha3-384'])
      for (const [size, count] of [[0, 2], [7, 3], [7, 400], [1_000, 70], [8_192, 4],
        [8_193, 2], [70_000, 1]]) {
        const hash = feed(createHash(name).update('ü'), size, count), copy = hash.copy().update('a');
        const hmac = feed(createHmac(name, 'key'), size, count);
        all.push(feed(hash, size, count).digest('hex'), copy.digest('hex'),
          hmac.digest('hex'), hmac.digest('hex'));
        for (const late of [() => hash.digest(), () => hash.update('a'), () => hash.copy(),
          () => hmac.update('a')])
          try { late() } catch (error) { all.push(error.code) }
      }
    const reused = Buffer.alloc(5), hash = createHash('sha1');
    for (let at = 0; at < 9; at += 1) hash.update(reused.fill(at));
    return [all, hash.digest('hex')]`;
  expect(await inArtifact(body)).toEqual(await inNode(body));
});

test('the parts of a long hash cross to the host together', async () => {
  using updates = vi.spyOn(crypto.Hash.prototype, 'update');
  await inArtifact(`${DIGESTS} feed(createHash('sha3-256'), 1_024, 320).digest()`);
  expect(updates.mock.calls.filter(([data]) => data.length === 32_768)).toHaveLength(10);
});

test('the host keeps few unfinished hashes of an isolate, and all are right', async () => {
  const body = `${DIGESTS}
    const open = Array.from({ length: 100 }, (_, at) => feed(createHmac('sha1', 'k' + at), 9_000, 1));
    return open.map((hmac) => feed(hmac, 9_000, 1).digest('hex'))`;
  const expected = await inNode(body);
  using created = vi.spyOn(crypto, 'createHmac');
  expect(await inArtifact(body)).toEqual(expected);
  expect(created).toHaveBeenCalledTimes(64);
});

test('a placeholder is refused at any offset of a short or a long part', async () => {
  const body = `${DIGESTS} const secret = cloud.secret('PAY');
    for (const isFull of [false, true]) {
      for (let at = 0; isFull && at < 64; at += 1) feed(createHash('md5'), 9_000, 1);
      for (const before of [0, 1, 2, 9_000])
        try { createHash('md5').update('a'.repeat(before) + secret) } catch (error) { all.push(error.code) }
    }
    return all`;
  expect(await inArtifact(body)).toEqual(Array(8).fill('secret-not-readable'));
});

test('short texts and queries are converted as Node does', async () => {
  const body = `const all = [];
    const attempt = (work) => { try { return work() } catch (error) { return error.name } };
    for (const text of ['', 'a b', "!'()~*-._", 'ü€😀', '\\ud800', '\\ufeffa', '%41', '%', '%zz', '%c3',
      '%EF%BB%BFa', '??a=1', 'a=b=c&&=d&e', 'a+b=%2B%20', 'YQ==', 'YQ', 'YQ=', 'YR==', 'Y Q==', '-_8=', 'ÿ']) {
      const bytes = new TextEncoder().encode(text);
      all.push([...bytes], [...new URLSearchParams(text)],
        String(new URLSearchParams([[text, text]])),
        attempt(() => atob(text)), attempt(() => btoa(text)),
        new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes));
      for (let cut = 0; cut <= bytes.length; cut += 1) {
        const decoder = new TextDecoder();
        all.push([decoder.decode(bytes.slice(0, cut), { stream: true }), decoder.decode(bytes.slice(cut)),
          decoder.decode(bytes)]);
      }
    }
    return Buffer.from(JSON.stringify(all)).toString()`;
  expect(await inArtifact(body)).toEqual(await inNode(body));
});

test('setImmediate of timers/promises asks for no delay', async () => {
  const asked: unknown[] = [];
  await inArtifact(`await require('timers/promises').setImmediate()`, (request, reply) => {
    asked.push(request);
    queueMicrotask(() => reply({ status: 'done' }));
  });
  expect(asked).toMatchObject([{ type: 'sleep', delayMs: 0 }]);
});
