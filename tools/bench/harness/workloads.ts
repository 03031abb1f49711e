/**
 * The benches' workloads: the functions, DAGs and keys to register, and the requests to send.
 */
import { putTrigger, unwrap } from '@stormglass/client';
import { ApiClient } from './api-client.ts';
import { put, type BenchRequest } from './closed-loop.ts';

const functions = {
  increment: '(x) => x + 1',
  square: '(x) => x * x',
  lookup: 'async (key, cloud) => await cloud.get(key)',
  count: `async (key, counter, cloud) => {
    const value = await cloud.get(key);
    await cloud.merge(counter, cloud.lattice.counter(1));
    return value;
  }`,
  countMany: `async (prefix, cloud) => {
    for (let n = 0; n < 100; n += 1) await cloud.merge(prefix + n, cloud.lattice.counter(1));
  }`,
  readTen: 'async (keys, cloud) => (await cloud.get(keys)).length',
  lengthOf: 'async (key, cloud) => (await cloud.get(key)).length',
  replace: `async (key, cloud) => {
    await cloud.get(key);
    await cloud.put(key, 'a value');
  }`,
  incrementAndKeep: `async (x, key, cloud) => {
    await cloud.put(key, x + 1);
    return x + 1;
  }`,
  squareAndKeep: `async (x, key, cloud) => {
    await cloud.put(key, x * x);
    return x * x;
  }`,
};

const chain = (first: string, second: string) => ({
  nodes: [
    { id: 'increment', function: first },
    { id: 'square', function: second },
  ],
  edges: [{ from: 'increment', to: 'square', parameter: 'x' }],
});

const LARGE_BYTES = 8_000_000;
/** The number of keys from which `storedComposition` draws. */
export const STORED_KEYS = 10_000;

/** The keys that `readTen` reads. */
const tenKeys = Array.from({ length: 10 }, (_, n) => `ten-${n}`);

export async function putTenKeys(url: string): Promise<void> {
  for (const key of tenKeys)
    await put(url, { path: `/api/v1/keys/${key}`, body: { value: { key, text: 'abc' } } });
}

export async function fillStormglass(url: string): Promise<void> {
  const register = (path: string, body: object): Promise<void> =>
    put(url, { path: `/api/v1/${path}`, body });
  for (const [name, code] of Object.entries(functions)) {
    await register(`functions/${name}`, { source: `export default ${code}` });
  }
  await register('dags/composition', chain('increment', 'square'));
  await register('dags/kept-composition', chain('incrementAndKeep', 'squareAndKeep'));
  await register('keys/bench', { value: 25 });
  await putTenKeys(url);
  await register('keys/large-text', { value: 'a'.repeat(LARGE_BYTES) });
  const bytes = Buffer.alloc(LARGE_BYTES, 'a').toString('base64');
  await register('keys/large-bytes', { value: { $bytes: bytes } });
}

/** Throws if the server cannot run Python. Returns the request for square(increment(x)) in Python. */
export async function addPythonComposition(api: ApiClient): Promise<BenchRequest> {
  const options = { language: 'python' } as const;
  await api.putFunction('incrementInPython', 'def main(x):\n    return x + 1', options);
  await api.putFunction('squareInPython', 'def main(x):\n    return x * x', options);
  await api.putDag('python-composition', chain('incrementInPython', 'squareInPython'));
  return invocation('dags/python-composition', { increment: { x: 4 } }, {});
}

/** The server's address for the request. Creates the HTTP endpoint that it needs. */
export async function originFor(url: string, { path, endpointOf }: BenchRequest): Promise<string> {
  if (endpointOf === undefined) return url;
  const api = new ApiClient(url);
  const http = { method: 'POST', path, auth: 'none' } as const;
  const trigger = await unwrap(putTrigger(api.client, endpointOf, { dag: endpointOf, http }));
  await api.close();
  return new URL(trigger.url ?? '').origin;
}

type Options = { readonly consistency?: string; readonly trace?: 'off' };

const invocation = (target: string, args: object, options: Options): BenchRequest => ({
  path: `/api/v1/${target}/invocations`,
  body: { arguments: args, ...options },
});

export const requests = {
  composition: (options: Options = {}) =>
    invocation('dags/composition', { increment: { x: 4 } }, options),
  compositionAtEndpoint: (): BenchRequest => ({
    path: '/composition',
    body: { x: 4 },
    endpointOf: 'composition',
  }),
  /** Both functions put their result at a random key: two keys, one commit. */
  storedComposition: (options: Options = {}): BenchRequest => {
    const drawKey = (): string =>
      `${options.consistency ?? 'default'}/${Math.floor(Math.random() * STORED_KEYS)}`;
    return {
      path: '/api/v1/dags/kept-composition/invocations',
      body: () => ({
        arguments: { increment: { x: 4, key: drawKey() }, square: { key: drawKey() } },
        ...options,
      }),
    };
  },
  square: () => invocation('functions/square', { x: 5 }, {}),
  lookup: (options: Options = {}) => invocation('functions/lookup', { key: 'bench' }, options),
  count: (options: Options = {}) =>
    invocation('functions/count', { key: 'bench', counter: 'counter' }, options),
  countMany: (options: Options = {}) =>
    invocation('functions/countMany', { prefix: `many-${options.consistency}-` }, options),
  readTen: (options: Options = {}) => invocation('functions/readTen', { keys: tenKeys }, options),
  replace: (options: Options = {}) =>
    invocation('functions/replace', { key: `replaced-${options.consistency}` }, options),
  lengthOf: (key: 'large-text' | 'large-bytes') => invocation('functions/lengthOf', { key }, {}),
};
