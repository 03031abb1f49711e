/**
 * The fair peer: `workerd`, the runtime of Cloudflare, which isolates functions too.
 *
 * - Each function of f(g(x)) is a Worker of its own, which the route calls by RPC.
 * - The ten keys, and the links that name each other, are in the storage of one Durable Object.
 * - Each counter is a Durable Object of its own.
 * - For the two puts, each function is a Durable Object, and writes its result to the row of the given key
 *   in its SQLite. With an object for each key, no two calls would share a sync.
 */
import { mkdir, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { followLinks } from './functions/stateful.ts';
import { supervise } from './supervise.ts';

const workerOf = (expression: string): string => `
import { WorkerEntrypoint } from 'cloudflare:workers';

export default class extends WorkerEntrypoint {
  run(x) {
    return ${expression};
  }
}
`;

const routes = `
import { DurableObject } from 'cloudflare:workers';

class Step extends DurableObject {
  constructor(state, env) {
    super(state, env);
    state.storage.sql.exec(
      'CREATE TABLE IF NOT EXISTS result (key TEXT PRIMARY KEY, value INTEGER, calls INTEGER) WITHOUT ROWID',
    );
  }
  keep(key, value) {
    // With the number of calls: SQLite writes nothing when a row stays as it is.
    this.ctx.storage.sql.exec(
      'INSERT INTO result VALUES (?, ?, 1) ' +
        'ON CONFLICT DO UPDATE SET value = excluded.value, calls = calls + 1',
      key,
      value,
    );
    return value;
  }
}
export class Increment extends Step {
  run(x, key) {
    return this.keep(key, x + 1);
  }
}
export class Square extends Step {
  run(x, key) {
    return this.keep(key, x * x);
  }
}

${String(followLinks)}

export class Keys extends DurableObject {
  store(key, value) {
    this.ctx.storage.kv.put(key, value);
  }
  readTen(keys) {
    return keys.filter((key) => this.ctx.storage.kv.get(key) !== undefined).length;
  }
  followLinks(first, reads) {
    return followLinks(first, reads, this.ctx.storage.kv);
  }
}

export class Visits extends DurableObject {
  add() {
    const count = (this.ctx.storage.kv.get('count') ?? 0) + 1;
    this.ctx.storage.kv.put('count', count);
    return count;
  }
}

const objectOf = (namespace) => namespace.get(namespace.idFromName('only'));

async function invoke(name, { increment, square, keys, first, reads, name: visitor }, env) {
  if (name === 'visit') return env.visits.get(env.visits.idFromName(visitor)).add();
  if (name === 'composition') return env.squareWorker.run(await env.incrementWorker.run(increment.x));
  if (name === 'readTen') return objectOf(env.keys).readTen(keys);
  if (name === 'followLinks') return objectOf(env.keys).followLinks(first, reads);
  if (name !== 'kept-composition') throw new Error('There is no route for ' + name);
  const next = await objectOf(env.increment).run(increment.x, increment.key);
  return objectOf(env.square).run(next, square.key);
}

export default {
  async fetch(request, env) {
    if (request.method === 'GET') return new Response('ready');
    // http://HOST/api/v1/KIND/NAME
    const name = request.url.split('/')[6];
    const body = await request.json();
    if (request.method === 'POST') {
      const result = await invoke(name, body.arguments, env);
      // Without a session, the counter's client would take the run for suspended.
      return Response.json(name === 'visit' ? { result, session: '' } : { result });
    }
    await objectOf(env.keys).store(name, body.value);
    return Response.json({});
  },
};
`;

const modules = { routes, increment: workerOf('x + 1'), square: workerOf('x * x') };

const moduleOf = (name: keyof typeof modules): string =>
  `modules = [(name = "${name}", esModule = embed "${name}.js")], compatibilityDate = "2026-01-01"`;

const config = (port: string, disk: string): string => `
using Workerd = import "/workerd/workerd.capnp";
const config :Workerd.Config = (
  services = [
    (name = "functions", worker = .functions),
    (name = "increment", worker = (${moduleOf('increment')})),
    (name = "square", worker = (${moduleOf('square')})),
    (name = "disk", disk = (path = "${disk}", writable = true)),
  ],
  sockets = [(name = "http", address = "127.0.0.1:${port}", http = (), service = "functions")],
);
const functions :Workerd.Worker = (
  ${moduleOf('routes')},
  bindings = [
    (name = "incrementWorker", service = "increment"),
    (name = "squareWorker", service = "square"),
    (name = "keys", durableObjectNamespace = "Keys"),
    (name = "visits", durableObjectNamespace = "Visits"),
    (name = "increment", durableObjectNamespace = "Increment"),
    (name = "square", durableObjectNamespace = "Square"),
  ],
  durableObjectNamespaces = [
    (className = "Keys", uniqueKey = "keys", enableSql = true, preventEviction = true),
    (className = "Visits", uniqueKey = "visits", enableSql = true, preventEviction = true),
    (className = "Increment", uniqueKey = "increment", enableSql = true, preventEviction = true),
    (className = "Square", uniqueKey = "square", enableSql = true, preventEviction = true),
  ],
  durableObjectStorage = (localDisk = "disk"),
);
`;

const folder = process.env['DATA_DIR'] ?? tmpdir();
const disk = join(folder, 'objects');
await mkdir(disk);
for (const [name, source] of Object.entries(modules))
  await writeFile(join(folder, `${name}.js`), source);
await writeFile(join(folder, 'config.capnp'), config(process.env['PORT'] ?? '0', disk));
supervise('workerd', ['serve', join(folder, 'config.capnp')]);
