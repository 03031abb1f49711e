import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import { EngineRefused } from './engine-refused.ts';
import { parsePostgresUrl } from './postgres-url.ts';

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
  expect(target.password()).toBe('p/w:%');
  expect(inspect(target, { depth: null, showHidden: true })).not.toContain('p/w');
});

test.each([
  ['postgres://u:se@cr:et#@db', 'se@cr:et#'],
  ['postgres://u@db?password=a+b=c', 'a+b=c'],
  ['postgres://u@db', undefined],
])('the password of %s', (url, password) => {
  const target = parsePostgresUrl(url);
  expect([target.user, target.password(), target.database]).toEqual(['u', password, 'u']);
});

test.each([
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
