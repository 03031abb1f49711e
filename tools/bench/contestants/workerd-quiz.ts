/**
 * The twin of `examples/quiz` on `workerd`: each room is a Durable Object, and one more has the users'
 * totals. It keeps presence and the limit in memory, records no trace, and ignores `Idempotency-Key`.
 */
import { mkdir, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { supervise } from './supervise.ts';

const worker = String.raw`
import { DurableObject } from 'cloudflare:workers';

const refuse = (status, body) => new Response(body, { status });
const bytes = (text) => new TextEncoder().encode(text);
const usersOf = (env) => env.users.get(env.users.idFromName('all'));
const cookieKey = () =>
  crypto.subtle.importKey('raw', bytes('made-up-cookie-key'), { name: 'HMAC', hash: 'SHA-256' }, false, ['sign', 'verify']);

export default {
  async fetch(request, env) {
    const [, first, room, ...action] = new URL(request.url).pathname.split('/');
    if (first === 'sign-in') {
      const { name } = await request.json();
      if (!(await usersOf(env).claim(name))) return refuse(409, 'That name is taken.');
      const signature = Buffer.from(await crypto.subtle.sign('HMAC', await cookieKey(), bytes(name))).toString('hex');
      return new Response(null, { status: 204, headers: { 'set-cookie': 'player=' + name + '.' + signature } });
    }
    if (first !== 'rooms') return new Response('ready');
    const [, user, given] = /(?:^|; )player=([\w-]+)\.(\w+)/.exec(request.headers.get('cookie') ?? '') ?? [];
    if (!user || !(await crypto.subtle.verify('HMAC', await cookieKey(), Buffer.from(given, 'hex'), bytes(user))))
      return refuse(401, 'Sign in first.');
    const body = request.method === 'POST' ? await request.json() : {};
    return env.rooms.get(env.rooms.idFromName(room)).act(action.at(-1), room, user, body);
  },
};

export class Users extends DurableObject {
  constructor(state, env) {
    super(state, env);
    this.sql = state.storage.sql;
    this.sql.exec('CREATE TABLE IF NOT EXISTS users (name TEXT PRIMARY KEY, total INTEGER DEFAULT 0)');
  }
  claim(name) {
    return this.sql.exec('INSERT OR IGNORE INTO users (name) VALUES (?)', name).rowsWritten > 0;
  }
  add(name, points) {
    this.sql.exec('UPDATE users SET total = total + ? WHERE name = ?', points, name);
  }
}

export class Room extends DurableObject {
  kv = this.ctx.storage.kv;
  pages = new Set();
  seen = {};
  limits = new Map();

  send(key, value, pages = this.pages) {
    const event = bytes('event: change\ndata: ' + JSON.stringify({ key, value }) + '\n\n');
    for (const page of pages) page.write(event).catch(() => this.pages.delete(page));
  }

  set(key, value) {
    this.kv.put(key, value);
    this.send(key, value);
    return Response.json(value);
  }

  act(action, name, user, body) {
    const room = this.kv.get('room') ?? { host: user, phase: 'lobby', n: 0 };
    const scores = this.kv.get('scores') ?? {};
    if (action === 'join') {
      if (!(user in scores) && Object.keys(scores).length >= 25) return refuse(409, 'The room is full.');
      this.kv.put('room', room);
      this.set('scores', { [user]: 0, ...scores });
      return Response.json({ user, host: room.host });
    }
    if (!(user in scores)) return refuse(403, 'Join first.');
    if (action === 'answer') return this.answer(room, scores, user, body);
    if (action === 'ping') {
      this.seen[user] = Date.now();
      this.send('seen', this.seen);
      return new Response(null, { status: 204 });
    }
    if (action === 'live') {
      const { readable, writable } = new TransformStream();
      const page = writable.getWriter();
      this.pages.add(page);
      for (const [key, value] of Object.entries({ room, scores, seen: this.seen, prize: this.kv.get('prize') }))
        this.send(key, value, [page]);
      return new Response(readable, { headers: { 'content-type': 'text/event-stream' } });
    }
    return user === room.host ? this.host(action, name, room, scores, body) : refuse(403, 'Only the host may do that.');
  }

  async answer(room, scores, user, { n, text }) {
    const second = Math.floor(Date.now() / 1000);
    const limit = this.limits.get(user);
    const count = limit?.second === second ? limit.count : 0;
    if (count >= 5) return refuse(429, 'Slow down.');
    this.limits.set(user, { second, count: count + 1 });
    if (room.phase !== 'asking' || room.n !== n) return refuse(409, 'That question is closed.');
    if (this.kv.get('answer:' + n + ':' + user)) return refuse(409, 'You have answered.');
    this.kv.put('answer:' + n + ':' + user, true);
    if (text !== String(7 * n)) return Response.json({ points: 0 });
    const points = this.kv.get('first:' + n) ? 1 : 3;
    this.kv.put('first:' + n, true);
    this.set('scores', { ...scores, [user]: scores[user] + points });
    await usersOf(this.env).add(user, points);
    return Response.json({ points });
  }

  host(action, name, room, scores, { ok }) {
    if (action === 'approve') {
      const prize = this.kv.get('prize');
      if (prize?.status !== 'offered') return refuse(409, 'No prize is waiting.');
      if (ok) this.ctx.storage.setAlarm(Date.now());
      return this.set('prize', { ...prize, status: ok ? 'approved' : 'declined' });
    }
    if (room.phase === 'over') return refuse(409, 'The quiz is over.');
    if (action === 'next')
      return this.set('room', { ...room, phase: 'asking', n: room.n + 1, text: 'What is ' + (room.n + 1) + ' times 7?' });
    const [winner, points] = Object.entries(scores).sort((a, b) => b[1] - a[1])[0];
    this.set('prize', { room: name, winner, cents: 10 * points, id: crypto.randomUUID(), status: 'offered' });
    return this.set('room', { ...room, phase: 'over', winner });
  }

  // workerd repeats an alarm that throws.
  async alarm() {
    const { status, ...prize } = this.kv.get('prize');
    const headers = { authorization: 'Bearer made-up-gift-key', 'idempotency-key': 'prize-' + prize.id };
    const response = await fetch('http://gifts/cards', { method: 'POST', headers, body: JSON.stringify(prize) });
    if (!response.ok) throw new Error('The gift service answered ' + response.status + '.');
    this.set('prize', { ...prize, status: 'paid' });
  }
}
`;

const { PORT = '0', GIFT_HOST = '', DATA_DIR = tmpdir() } = process.env;
const disk = join(DATA_DIR, 'objects');

const config = `
using Workerd = import "/workerd/workerd.capnp";
const config :Workerd.Config = (
  services = [
    (name = "quiz", worker = .quiz),
    (name = "disk", disk = (path = "${disk}", writable = true)),
    (name = "gifts", external = (address = "${GIFT_HOST}", http = ())),
  ],
  sockets = [(name = "http", address = "127.0.0.1:${PORT}", http = (), service = "quiz")],
);
const quiz :Workerd.Worker = (
  modules = [(name = "quiz", esModule = embed "quiz.js")],
  compatibilityDate = "2026-01-01",
  compatibilityFlags = ["nodejs_compat"],
  globalOutbound = "gifts",
  bindings = [
    (name = "rooms", durableObjectNamespace = "Room"),
    (name = "users", durableObjectNamespace = "Users"),
  ],
  durableObjectNamespaces = [
    (className = "Room", uniqueKey = "rooms", enableSql = true),
    (className = "Users", uniqueKey = "users", enableSql = true, preventEviction = true),
  ],
  durableObjectStorage = (localDisk = "disk"),
);
`;

await mkdir(disk);
await writeFile(join(DATA_DIR, 'quiz.js'), worker);
await writeFile(join(DATA_DIR, 'config.capnp'), config);
supervise('workerd', ['serve', join(DATA_DIR, 'config.capnp')]);
