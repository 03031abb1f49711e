// Small programs that must end alike under `testCloud`, under `testFolder`, and on the server at
// KIT_SERVER_URL. Each has keys of its own, which begin with `k`.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { lattice, testCloud, testFolder } from '../template/kit/testing.mjs';
import { writeFolder } from './write-folder.mjs';

const SECRETS = {
  HIDDEN: { value: 'a-hidden-value' },
  SPACED: { value: 'a value with spaces' },
  OPEN: { value: 'a-readable-value', readable: true },
};
const ADD = 'export default (k, cloud) => cloud.update(k, (n = 0) => n + 1)';
const FLUSH = 'export default (cloud) => cloud.flush()';
const COMMIT = 'export default (cloud) => cloud.commit()';
const DEEP = "export default (n, cloud) => (n > 0 ? cloud.invoke('deep', { n: n - 1 }) : 'bottom')";
const CALLEES = {
  add: ({ k }, cloud) => cloud.update(k, (n = 0) => n + 1),
  flush: (_, cloud) => cloud.flush(),
  commit: (_, cloud) => cloud.commit(),
  deep: ({ n }, cloud) => (n > 0 ? cloud.invoke('deep', { n: n - 1 }) : 'bottom'),
};
const ADDED = 'await cloud.update(k, (n = 0) => n + 1);';
const FLUSHED = 'await cloud.put(k, 1); await cloud.flush();';
const startIn = (days) =>
  `await cloud.start('add', { k }, { at: new Date(Date.now() + ${days} * 864e5).toISOString() })`;
const importKey = (name) =>
  `return (await crypto.subtle.importKey('raw', new TextEncoder().encode(cloud.secret('${name}')),
    { name: 'HMAC', hash: 'SHA-256' }, false, ['sign'])).type`;
const fails = (code) => ({ code });

/** The body of a function of `k` and `cloud`, its result or its failure, and its level. */
const PROGRAMS = [
  [`${ADDED} await cloud.flush()`, fails('not-serializable'), 'lww'],
  ['await cloud.putIfAbsent(k, 1); await cloud.flush()', fails('not-serializable'), 'lww'],
  [`${ADDED} await cloud.invoke('flush')`, fails('not-serializable'), 'lww'],
  ["await cloud.invoke('add', { k }); await cloud.flush()", fails('not-serializable'), 'lww'],
  [`${FLUSHED} ${ADDED}`, fails('not-serializable'), 'lww'],
  [`${FLUSHED} return cloud.putIfAbsent(k, 2)`, false, 'lww'],
  ['await cloud.put(k, 1); await cloud.putIfAbsent(k, 2); await cloud.flush()', undefined, 'lww'],
  ["await cloud.putIfAbsent('counted', 2); await cloud.flush()", fails('not-serializable'), 'lww'],
  [`${FLUSHED} await cloud.invoke('add', { k })`, fails('not-serializable'), 'lww'],
  [`${FLUSHED} return cloud.update(k + '2', () => 5)`, 5, 'lww'],
  [`${FLUSHED} await cloud.put(k, 2); await cloud.flush(); return cloud.get(k)`, 2, 'lww'],
  ['await cloud.update(k, async () => (await cloud.put(k, 7), 1))', fails('not-serializable')],
  [
    "await cloud.update(k, async () => (await cloud.invoke('add', { k }), 9))",
    fails('not-serializable'),
  ],
  ["return cloud.update(k, async () => (await cloud.put(k + '2', 7), 1))", 1],
  ["await Promise.all([1, 2, 3].map(() => cloud.invoke('add', { k }))); return cloud.get(k)", 3],
  ['await cloud.flush()', fails('not-serializable')],
  ['await cloud.put(k, 1); return (await cloud.list(k)).includes(k)', true, 'serializable'],
  ['await cloud.put(k, 1); return cloud.count({ prefix: k, limit: 1 })', 1, 'serializable'],
  ['await cloud.put(k, 7); return (await cloud.query({ prefix: k })).rows[0].value', 7],
  ["await cloud.query({ index: 'unknown' })", fails('index-not-found')],
  [`${ADDED} await cloud.commit(); return cloud.update(k, (n) => n + 1)`, 2, 'serializable'],
  [`${ADDED} await cloud.commit(); ${FLUSHED} return cloud.get(k)`, 1, 'lww'],
  [`${FLUSHED} await cloud.commit(); return cloud.update(k, (n) => n + 1)`, 2, 'lww'],
  ["await cloud.invoke('commit')", fails('commit-not-allowed')],
  [startIn(3 * 365), fails('invalid-request')],
  [`return typeof (${startIn(300)})`, 'string'],
  ["await cloud.start('add', { k }, { at: 'soon' })", fails('invalid-request')],
  [
    "for (const n of [1, 2]) await cloud.start('add', { k: 'x'.repeat(9e6) })",
    fails('value-too-large'),
  ],
  ["return cloud.invoke('deep', { n: 15 })", 'bottom'],
  ["await cloud.invoke('deep', { n: 16 })", fails('function-failed')],
  ["await cloud.invoke('nobody')", fails('function-not-found')],
  [importKey('HIDDEN'), fails('secret-not-readable')],
  [importKey('UNSET'), fails('secret-not-readable')],
  [importKey('OPEN'), 'secret'],
  [
    "await crypto.subtle.digest('SHA-256', new TextEncoder().encode(cloud.secret('HIDDEN')))",
    fails('secret-not-readable'),
  ],
  ["return cloud.secret('HIDDEN').startsWith('secret-HIDDEN--')", true],
  ["return cloud.secret('OPEN').length", 16],
  [
    "return await cloud.hmac('OPEN', cloud.secret('HIDDEN')) === await cloud.hmac('OPEN', 'a-hidden-' + 'value')",
    true,
  ],
  ["await cloud.hmac('OPEN', cloud.secret('SPACED'))", fails('fetch-failed')],
  ["await cloud.hmac('OPEN', cloud.secret('UNSET'))", fails('secret-not-found')],
  ["await cloud.hmac('UNSET', 'a')", fails('secret-not-found')],
  [
    'await cloud.merge(k, cloud.lattice.counter(1)); await cloud.put(k, 1)',
    fails('lattice-mismatch'),
  ],
  [`await cloud.merge(k, cloud.lattice.counter(1)); ${ADDED}`, fails('lattice-mismatch')],
  ["await cloud.merge('counted', cloud.lattice.counter(-1)); return cloud.get('counted')", 2],
  ["await cloud.put(k, 'x'.repeat(17e6))", fails('value-too-large')],
].map(([body, expected, consistency], index) => ({
  ...{ body, expected, consistency, name: `p${index}` },
  source: `export default async (k, cloud) => { ${body} }`,
}));

const sources = new Map([
  ...Object.entries({ add: ADD, flush: FLUSH, commit: COMMIT, deep: DEEP }),
  ...PROGRAMS.map(({ name, source }) => [name, source]),
]);
const given = { secrets: SECRETS, keys: { counted: lattice.counter(3) } };
const endOf = ({ result, error }) => (error ? fails(error.error?.code ?? error.type) : result);

async function assertAll(run) {
  const ends = new Map();
  for (const program of PROGRAMS) ends.set(program.body, await run(program));
  assert.deepEqual(ends, new Map(PROGRAMS.map(({ body, expected }) => [body, expected])));
}

test('under testCloud', () =>
  assertAll(async ({ source, consistency }) => {
    const own = await import(`data:text/javascript,${encodeURIComponent(source)}`);
    const cloud = testCloud({ ...given, consistency, functions: CALLEES });
    return own.default('k', cloud).catch(({ code }) => fails(code));
  }));

test('under testFolder', async () => {
  const files = Array.from(sources, ([name, source]) => [`functions/${name}.js`, source]);
  const folder = await testFolder(writeFolder(Object.fromEntries(files)), given);
  await assertAll(async ({ name, consistency }) =>
    endOf(await folder.run(name, { k: `k${name}/` }, { consistency })),
  );
});

const url = process.env['KIT_SERVER_URL'];

test('on a server', { skip: url === undefined }, async () => {
  async function send(method, path, body) {
    const init = {
      method,
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    };
    const response = await fetch(`${url}/api/v1/${path}`, init);
    const answer = await response.json();
    return response.ok ? answer : { error: answer };
  }
  for (const [name, secret] of Object.entries(SECRETS))
    await send('PUT', `secrets/${name}`, { ...secret, hosts: [] });
  const functions = Array.from(sources, ([name, source]) => ({ name, source, memoryMb: 256 }));
  const data = [{ key: 'counted', kind: 'counter', value: 3 }];
  assert.equal(
    (await send('POST', 'bundles', { stormglass: 1, functions, data })).error,
    undefined,
  );
  await assertAll(async ({ name, consistency }) => {
    const body = { arguments: { k: `k${name}/` }, consistency };
    return endOf(await send('POST', `functions/${name}/invocations`, body));
  });
});
