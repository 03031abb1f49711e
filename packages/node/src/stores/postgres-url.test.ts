import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { expect, onTestFinished, test, vi } from 'vitest';
import { EngineRefused } from './engine-refused.ts';
import { parsePostgresUrl as parseAsGiven } from './postgres-url.ts';

/** A remote host needs an `sslmode` or a root certificate, which most cases are not about. */
const parsePostgresUrl = (url: string, environment?: NodeJS.ProcessEnv) =>
  parseAsGiven(
    /ssl|secret/u.test(url) ? url : `${url}${url.includes('?') ? '&' : '?'}sslmode=prefer`,
    environment,
  );

test('only a local database may go unverified without being asked', () => {
  for (const hosts of ['db', '127.0.0.1,10.0.0.2', '127.0.0.1.example'])
    expect(() => parseAsGiven(`postgres://u@${hosts}/x`), hosts).toThrow('state sslmode=prefer');
  for (const hosts of ['localhost', '127.0.0.2,[::1]', '%2Frun%2Fpostgresql'])
    expect(parseAsGiven(`postgres://u@${hosts}/x`).transports(), hosts).toContain(false);
});

test('a URL names several hosts, and its parts may be percent-encoded', () => {
  const target = parsePostgresUrl(
    'postgresql://a%40b:p%2Fw%3A%25@db-1,[::1]:6432,10.0.0.2:5/my%20db',
  );
  expect(target).toMatchObject({
    user: 'a@b',
    database: 'my db',
    hosts: [
      { host: 'db-1', port: 5432 },
      { host: '::1', port: 6432, name: '[::1]:6432' },
      { host: '10.0.0.2', port: 5 },
    ],
  });
  expect(target.password(target.hosts[0])).toBe('p/w:%');
  expect(inspect(target, { depth: null, showHidden: true })).not.toContain('p/w');
});

test.each([
  ['postgres://u:se@cr:et#@db', 'se@cr:et#'],
  ['postgres://u@db?password=a+b=c', 'a+b=c'],
  ['postgres://u@db', 'of the variable'],
])('the password of %s', (url, password) => {
  const target = parsePostgresUrl(url, { PGPASSWORD: 'of the variable' });
  expect([target.user, target.password(target.hosts[0]), target.database]).toEqual([
    'u',
    password,
    'u',
  ]);
});

test.each([
  ['postgres://u@/x?host=/cloudsql/shop:europe-west1:db', ['/cloudsql/shop:europe-west1:db:5432']],
  ['postgres://u@%2Frun%2Fpostgresql:5433/x', ['/run/postgresql:5433']],
  ['postgres:///x?host=a,::1&port=6000', ['a:6000', '[::1]:6000']],
  [
    'postgres://u@db/x?sslmode=require&channel_binding=require&keepalives=1&keepalives_count=3',
    ['db:5432'],
  ],
])('the hosts of %s', (url, names) => {
  expect(parsePostgresUrl(url).hosts.map(({ name }) => name)).toEqual(names);
});

test("a password file has libpq's entries or the password alone, and is read each time", () => {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-passfile-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'passwords');
  const { password, hosts } = parsePostgresUrl(`postgres://u@a,b/x?passfile=${path}`, {});
  expect(() => password(hosts[0])).toThrow(`${path} cannot be read`);
  writeFileSync(path, '# ours\r\na:*:x:other:no\r\na:5432:*:u:with\\:colon\r\n*:*:*:*:any\r\n');
  expect(hosts.map(password)).toEqual(['with:colon', 'any']);
  writeFileSync(path, '/run/a:5432:x:u:own\nlocalhost:5432:x:u:local\n');
  expect(['/run/a', '/run/b'].map((host) => password({ host, port: 5432 }))).toEqual([
    'own',
    'local',
  ]);
  writeFileSync(path, 'only:this\n');
  expect(hosts.map(password)).toEqual(['only:this', 'only:this']);
});

test('of ~/.pgpass only an entry for this server is a password', () => {
  const home = mkdtempSync(join(tmpdir(), 'stormglass-home-'));
  for (const name of ['HOME', 'USERPROFILE']) vi.stubEnv(name, home);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(home, { recursive: true });
  });
  const { password, hosts } = parsePostgresUrl('postgres://u@a/x', {});
  const found = ['other:x:u:no-port', 'a:*:x:u:ours'].map((line) => {
    writeFileSync(join(home, '.pgpass'), line);
    return password(hosts[0]);
  });
  expect(found).toEqual([undefined, 'ours']);
});

test.each([
  ['postgres://u:secret@db/x?pgbouncer=true', 'the unknown parameter pgbouncer'],
  ['postgres://u@db/x?password=a&secret=b', 'an unknown parameter'],
  ['postgres://u:secret@db/x?gssencmode=require', 'gssencmode that cannot be used'],
  ['mysql://u:secret@db/x', 'not a PostgreSQL URL'],
  ['postgres://u:secret/secret@db/x', '%2F for /'],
  ['postgres://u:12?secret@db/x', '%3F for ?'],
  ['postgres://u:secret%@db/x', '%25 for %'],
  ['postgres://u:secret/x', 'host or port'],
  ['postgres://u:secret@/x', 'host or port'],
  ['postgres://u:secret@db:99999/x', 'host or port'],
  ['postgres://u:secret@::1/x', 'brackets'],
  ['postgres://u@db/x?password=a&secret', 'Use only these: sslmode'],
  ['postgres://u:secret@db/x?sslmode=on', 'verify-full'],
  ['postgres://u:secret@db/x?sslmode=require&sslrootcert=system', 'Set sslmode=verify-full'],
  ['postgres://u:secret@db/x?sslrootcert=/no/such.crt', '/no/such.crt cannot be read'],
])('%s is refused with the remedy, and without the password', (url, remedy) => {
  const parse = () => parsePostgresUrl(url);
  expect(parse).toThrow(EngineRefused);
  expect(parse).toThrow(remedy);
  expect(parse).not.toThrow('secret');
});
