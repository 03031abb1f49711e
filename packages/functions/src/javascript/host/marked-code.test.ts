import type { FunctionDefinition } from '@stormglass/core';
import type { Outcome } from '@stormglass/runtime';
import { afterAll, describe, expect, test } from 'vitest';
import { bundle } from '../build/bundle.ts';
import { CODE_PATHS } from '../build/testkit/code-paths.ts';
import { type FunctionSource, planFunction } from './analyze-function.ts';
import { createIsolateHost } from './isolate-host.ts';
import { MARKER } from '../source/marked-code.ts';

const host = createIsolateHost();
afterAll(() => host.close());
let version = 0;

async function define(source: string, more: Partial<FunctionSource>): Promise<FunctionDefinition> {
  version += 1;
  const planned = planFunction({ name: 'f', source, version, ...more });
  if (!planned.ok) throw new Error(planned.failure.detail);
  const { definition, plan } = planned.value;
  if (plan === undefined) return definition;
  const built = await bundle({ plan, packages: [], codePaths: CODE_PATHS });
  if (!built.ok) throw new Error(built.failure.detail);
  return { ...definition, artifact: built.value };
}

/** Each request as its type or key, with its line. */
async function run(source: string, more: Partial<FunctionSource> = {}) {
  const definition = await define(source, more);
  const calls: string[] = [];
  const outcome = await new Promise<Outcome>((finished) =>
    host.start(
      { id: `e#r${version}.1.f`, definition, arguments: definition.parameters.map(() => '{}') },
      {
        request: (request, reply, line) => {
          const key = 'key' in request ? request.key : 'keys' in request ? request.keys : '';
          calls.push(`${request.type} ${String(key)}@${line}`);
          const error = { type: 'error', code: 'fetch-failed', message: 'No.' } as const;
          if (request.type === 'fetch') reply({ status: 'fetched', outcome: error });
          else setImmediate(reply, { status: 'values', values: [undefined] });
        },
        log: () => undefined,
        finished,
      },
    ),
  );
  return { calls, outcome };
}

const files = { 'other.js': 'export const read = (cloud, key) =>\n\n cloud.get(key);' };
const IMPORT = "import { read } from './other.js';";

describe.each([
  ['JavaScript', '', {}],
  ['TypeScript', 'type Unused = { a: 1 };', { language: 'typescript' }],
  ['a build', `${IMPORT} globalThis.kept = read;`, { files }],
] as const)('in %s', (_name, head, more) => {
  const inFunction = (body: string) => `${head} export default async (cloud) => {\n${body}\n}`;

  test('each call has its own line, however calls nest and overlap', async () => {
    const { calls } = await run(
      inFunction(`await cloud.get('a');
        await Promise.all(['b', 'c'].map(async (key) => cloud.put(key,
          [await cloud.get(key)],
        )));
        await cloud
          .update('d', async () => [await cloud.siblings('e')]);
        await cloud.list(/* all */);
        await fetch('https://example.com/').catch(() => cloud.delete(('f')));`),
      more,
    );
    expect(calls.join()).toBe(
      'get a@2,get b@4,get c@4,put b@3,put c@3,get d@7,siblings e@7,put d@7,list @8,fetch @9,delete f@9',
    );
  });

  test('helpers and destructured methods have lines, and no other call lends one', async () => {
    const { calls } = await run(
      inFunction(`const helper = (store, key) => store.get(key), { put, get: load } = cloud;
        await helper(cloud, 'a'); await put('b', 1);
        await load('c'); const it = (globalThis.kept = { cloud }); it.n = 1; await it.cloud.get('d');
        { const cloud = new Map(); cloud.get('e'); }
        await [load][0]('e');
        await cloud.get(...['f']); await cloud.get((it.n = 2, 'g'));
        cloud.get = (key) => Promise.resolve(key).then(load);
        await cloud.get('h');`),
      more,
    );
    expect(calls.join()).toBe('get a@2,put b@3,get c@4,get d@4,get e@0,get f@0,get g@0,get h@0');
  });

  test.each([
    `const own = async (key) => cloud.put(key, await cloud.get(key), /**/ {});
      return [String(own), Function.prototype.toString.toString(), Object.getOwnPropertyNames(globalThis)]`,
    `const cloud2 = { get() { return [arguments.length, this === cloud2] } };
      return [cloud2.get(), cloud2.get(1,), cloud2?.get(1, 2), Object.keys(cloud), cloud.get.name]`,
    `await cloud.get('a'); (await cloud.get('b')).missing;`,
    `await cloud.put('a', JSON.parse(await cloud.get('a')))`,
    `const [a] = cloud.get('a');`,
    `const store = {}; await cloud.list(); store.get('a');`,
    `await cloud.get('a'); await cloud.put(7, 1);`,
    `await cloud.get('a'); const error = new RangeError('early'); error.message = 'late';
      return error.stack.split('\\n').slice(0, 2);`,
    `await cloud.get('a'); class Own extends Error { name = 'Own';
      constructor() { super('x'); Error.captureStackTrace(this, Own) } }
      const plain = {}; Error.captureStackTrace(plain); return [new Own().stack, plain.stack];`,
  ])('a function cannot tell that its calls have lines: %s', async (body) => {
    // A source that has the marker's name gets no markers.
    const endingIn = (name: string) => `${inFunction(body)}\nglobalThis.name = '${name}';`;
    const [marked, plain] = [
      await run(endingIn('other!'), more),
      await run(endingIn(MARKER), more),
    ];
    expect(plain.calls.filter((call) => !call.endsWith('@0'))).toEqual([]);
    expect(marked.calls.filter((call) => call.endsWith('@0'))).toEqual([]);
    expect(marked.outcome).toEqual(plain.outcome);
  });
});

test('a call in another file has no line', async () => {
  const source = `${IMPORT}\nexport default async (cloud) => [await cloud.get('a'), await read(cloud, 'b')]`;
  expect((await run(source, { files })).calls).toEqual(['get a@2', 'get b@0']);
});

test('a CommonJS handler has lines, whatever ends them', async () => {
  const source = `// a\r\n// b\rexports.handler = async (event, context) => {\nawait context.cloud.get('a') }`;
  expect((await run(source)).calls).toEqual(['get a@4']);
});
