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

test('Buffer searches and compares long bytes as Node does', async () => {
  const body = `const { Buffer } = require('buffer'), all = [];
    const bytes = Buffer.from('x' + 'aab grüße '.repeat(40) + 'aaab€').subarray(1);
    for (const wanted of ['a', 'aaab', 'b€', '€x', 'xa', 'üß', '', 'no', 98, Uint8Array.of(97, 98), bytes])
      for (const from of [undefined, 0, 1, 7, 480, 486, 487, 9999, -3, 2.5, null, 'latin1'])
        all.push([String(wanted), from, bytes.indexOf(wanted, from), bytes.includes(wanted, from)]);
    for (const length of [0, 3, 256, 257, 258, 259])
    for (const at of [0, 131, length - 5, length - 1, length]) {
      const other = Uint8Array.from(bytes.subarray(0, length));
      other[at] += 1;
      all.push(bytes.subarray(0, length).equals(other), bytes.equals(other));
    }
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
