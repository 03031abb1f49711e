import { gzipSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { createIsolateHost } from './isolate-host.ts';
import { defineFunction } from './testkit/define-function.ts';
import { HostStage } from './testkit/describe-function-host-contract.ts';

const stage = new HostStage(createIsolateHost());
afterAll(() => stage.host.close());

const HELPERS = `const { subtle } = crypto, data = new TextEncoder().encode('tea'.repeat(16)),
  iv = data.subarray(1, 17);
  const list = (bytes) => [...new Uint8Array(bytes)], named = (error) => error.name;
  const shown = (key) => [key.type, key.extractable, key.usages, { ...key.algorithm, publicExponent: 0 }];
  const secret = (algorithm, ...usages) => subtle.importKey('raw', data.subarray(2, 34), algorithm, false,
    usages);`;

/** @param given the value of the variable `given` */
const textOf = (body: string, given: unknown): string =>
  `async (cloud) => { ${HELPERS} const given = ${JSON.stringify(given)}; ${body} }`;

const inIsolate = (body: string, given?: unknown): Promise<unknown> =>
  stage.result(defineFunction(`export default ${textOf(body, given)}`, { timeoutMs: 20_000 }));

async function inNode(body: string, given?: unknown): Promise<unknown> {
  // oxlint-disable-next-line typescript/no-implied-eval -- the same text runs here and in the isolate
  const action = new Function(`return (${textOf(body, given)})()`) as () => Promise<unknown>;
  return JSON.parse(JSON.stringify(await action()));
}

test.each([
  `const key = await secret({ name: 'hmac', hash: 'sha-384' }, 'sign', 'verify'); const mac = await subtle.sign('HMAC', key, data); return [shown(key), list(mac), await subtle.verify('HMAC', key, mac, data), await subtle.verify('HMAC', key, mac.slice(1), data), await subtle.exportKey('raw', key).catch(named)]`,
  `return Promise.all([{ name: 'AES-CBC', iv }, { name: 'AES-GCM', iv, additionalData: data, tagLength: 96 }, { name: 'AES-CTR', counter: new Uint8Array(16).fill(255), length: 2 }].map(async (how) => { const key = await secret(how.name, 'encrypt', 'decrypt'); const sealed = await subtle.encrypt(how, key, data); return [list(sealed), list(await subtle.decrypt(how, key, sealed)), await subtle.decrypt(how, key, sealed.slice(1)).then(list, named)] }))`,
  `return Promise.all([{ name: 'PBKDF2', iterations: 30000 }, { name: 'HKDF', info: iv }].map(async (how) => { const key = await subtle.deriveKey({ ...how, salt: iv, hash: 'SHA-256' }, await secret(how.name, 'deriveKey'), { name: 'AES-GCM', length: 192 }, true, ['encrypt']); return subtle.exportKey('jwk', key) }))`,
  `const outer = await secret('AES-KW', 'wrapKey', 'unwrapKey'); const wrapped = await subtle.wrapKey('raw', await subtle.importKey('raw', iv, 'AES-CBC', true, ['encrypt']), outer, 'AES-KW'); return [list(wrapped), shown(await subtle.unwrapKey('raw', wrapped, outer, 'AES-KW', 'AES-CTR', false, ['decrypt']))]`,
  `const jwk = { kty: 'oct', k: 'AAAA' }, hmac = { name: 'HMAC', hash: 'SHA-256' }; return Promise.all([secret('AES-GCM', 'sign'), secret('ROT13', 'sign'), secret('HMAC', 'sign'), secret(hmac), subtle.sign('HMAC', {}, data), subtle.sign('HMAC', await secret(hmac, 'verify'), data), subtle.importKey('spki', data, 'Ed25519', true, []), ...[{ alg: 'HS512' }, { ext: false }, { use: 'enc' }, { key_ops: ['verify'] }].map((more) => subtle.importKey('jwk', { ...jwk, ...more }, hmac, true, ['sign']))].map((one) => one.catch(named)))`,
])('[HOST19] Web Crypto gives what Node gives: %s', async (body) => {
  expect(await inIsolate(body)).toEqual(await inNode(body));
});

const RSA = 'modulusLength: 1024, publicExponent: Uint8Array.of(1, 0, 1)';

test.each([
  [`name: 'RSASSA-PKCS1-v1_5', hash: 'SHA-256', ${RSA}`, 'sign', 'verify'],
  [`name: 'RSA-PSS', hash: 'SHA-384', saltLength: 20, ${RSA}`, 'sign', 'verify'],
  [`name: 'RSA-OAEP', hash: 'SHA-1', label: iv, ${RSA}`, 'decrypt', 'encrypt'],
  [`name: 'ECDSA', hash: 'SHA-256', namedCurve: 'P-521'`, 'sign', 'verify'],
  [`name: 'Ed25519'`, 'sign', 'verify'],
  [`name: 'ECDH', namedCurve: 'P-256'`, 'deriveBits', ''],
  [`name: 'X25519'`, 'deriveBits', ''],
])(
  '[HOST19] keys and their results pass between Node and a function: %s',
  async (members, own, other) => {
    const start = `const how = { ${members} }, own = '${own}', usages = ['${other}'].filter(Boolean);`;
    const make = `${start} const { publicKey, privateKey } = await subtle.generateKey(how, true, [own,
      ...usages]);
    const made = own === 'sign' ? subtle.sign(how, privateKey,
      data) : own === 'decrypt' ? subtle.encrypt(how, publicKey, data)
      : subtle.deriveBits({ ...how, public: publicKey }, privateKey, 125);
    return [await subtle.exportKey('spki', publicKey), await subtle.exportKey('pkcs8', privateKey), await made].map(list)`;
    const use = `${start} const [spki, pkcs8, made] = given.map((bytes) => Uint8Array.from(bytes));
    const publicKey = await subtle.importKey('spki', spki, how, true, usages);
    const jwk = await subtle.exportKey('jwk', await subtle.importKey('pkcs8', pkcs8, how, true, [own]));
    const privateKey = await subtle.importKey('jwk', jwk, how, false, [own]);
    const raw = await subtle.exportKey('raw', publicKey).then((bytes) => subtle.importKey('raw', bytes,
      how, true, usages))
      .then((key) => subtle.exportKey('jwk', key), () => 'none');
    const isRight = own === 'sign' ? await subtle.verify(how, publicKey, made, data) &&
      !await subtle.verify(how, publicKey, made, iv)
      : own === 'decrypt' ? list(await subtle.decrypt(how, privateKey, made)).join() === data.join()
      : list(await subtle.deriveBits({ ...how, public: publicKey }, privateKey, 125)).join() === made.join();
    return { isRight, jwk, raw, keys: [publicKey, privateKey].map(shown) }`;
    for (const given of [await inIsolate(make), await inNode(make)]) {
      const expected = await inNode(use, given);
      expect(expected).toMatchObject({ isRight: true });
      expect(await inIsolate(use, given)).toEqual(expected);
    }
  },
);

test.each([
  [
    `subtle.deriveBits({ name: 'PBKDF2', hash: 'SHA-512', salt: iv, iterations: 2e9 }, await secret('PBKDF2', 'deriveBits'), 256)`,
    'of its timeoutMs left',
  ],
  [
    `subtle.deriveBits({ name: 'PBKDF2', hash: 'SHA-1', salt: iv, iterations: 1 }, await secret('PBKDF2', 'deriveBits'), 2 ** 31)`,
    'memoryMb is 16',
  ],
  [
    `subtle.generateKey({ name: 'HMAC', hash: 'SHA-1', length: 2 ** 31 }, true, ['sign'])`,
    'memoryMb is 16',
  ],
  [
    `subtle.generateKey({ name: 'RSA-PSS', hash: 'SHA-1', ${RSA}, modulusLength: 8192 }, true, ['sign'])`,
    'of its timeoutMs left',
  ],
  [
    `new Response(new Blob([new Uint8Array([${gzipSync(gzipSync(Buffer.alloc(20 * 2 ** 20))).join()}])])
      .stream().pipeThrough(new DecompressionStream('gzip')).pipeThrough(new DecompressionStream('gzip')))
      .bytes()`,
    'larger than 16777216 bytes',
  ],
])('[HOST20] work beyond the limits of the call is refused: %s', async (work, words) => {
  expect(await inIsolate(`return ${work}.catch((error) => error.message)`)).toContain(words);
});

test('[HOST19] the placeholder of a secret is no key', async () => {
  const key = `new TextEncoder().encode(cloud.secret('PAY'))`;
  const body = `return subtle.importKey('raw', ${key}, 'HKDF', false, ['deriveBits']).catch((error) => error.message)`;
  expect(await inIsolate(body)).toContain('placeholder of the secret PAY');
});

test('an answer has no bytes beside its own', async () => {
  const body = `const key = await secret('AES-CBC', 'encrypt');
    return (await subtle.encrypt({ name: 'AES-CBC', iv }, key, iv)).byteLength`;
  expect(await inIsolate(body)).toBe(32);
});
