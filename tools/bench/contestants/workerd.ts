/**
 * Two Durable Objects in `workerd`, the runtime of Cloudflare. Each writes its result to the row of the given
 * key in its SQLite. With an object for each key, no two calls would share a sync.
 */
import { mkdir, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { supervise } from './supervise.ts';

const objects = `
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

const objectOf = (namespace) => namespace.get(namespace.idFromName('only'));

export default {
  async fetch(request, env) {
    if (request.method === 'GET') return new Response('ready');
    const { arguments: { increment, square } } = await request.json();
    const next = await objectOf(env.increment).run(increment.x, increment.key);
    return Response.json({ result: await objectOf(env.square).run(next, square.key) });
  },
};
`;

const config = (port: string, disk: string): string => `
using Workerd = import "/workerd/workerd.capnp";
const config :Workerd.Config = (
  services = [
    (name = "functions", worker = .functions),
    (name = "disk", disk = (path = "${disk}", writable = true)),
  ],
  sockets = [(name = "http", address = "127.0.0.1:${port}", http = (), service = "functions")],
);
const functions :Workerd.Worker = (
  modules = [(name = "objects", esModule = embed "objects.js")],
  compatibilityDate = "2026-01-01",
  bindings = [
    (name = "increment", durableObjectNamespace = "Increment"),
    (name = "square", durableObjectNamespace = "Square"),
  ],
  durableObjectNamespaces = [
    (className = "Increment", uniqueKey = "increment", enableSql = true, preventEviction = true),
    (className = "Square", uniqueKey = "square", enableSql = true, preventEviction = true),
  ],
  durableObjectStorage = (localDisk = "disk"),
);
`;

const folder = process.env['DATA_DIR'] ?? tmpdir();
const disk = join(folder, 'objects');
await mkdir(disk);
await writeFile(join(folder, 'objects.js'), objects);
await writeFile(join(folder, 'config.capnp'), config(process.env['PORT'] ?? '0', disk));
supervise('workerd', ['serve', join(folder, 'config.capnp')]);
