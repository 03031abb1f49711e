import { expect, test } from 'vitest';
import { findEnvironment } from '../folder/settings.mjs';
import { findCommand, readCall } from './command-call.mjs';

function read(line: string, env = {}) {
  const { name, args } = findCommand(line.split(' '))!;
  return readCall(name, args, env, findEnvironment);
}

test.each(['', 'class', '--data-dir export', 'cluster export d', 'constructor'])(
  '"%s" stays a command line of the server',
  (line) => {
    expect(findCommand(line.split(' '))).toBeUndefined();
  },
);

test.each([
  ['--url host:1/a/api/v1/ get k', { STORMGLASS_URL: 'http://other' }, 'http://host:1/a'],
  ['get k', { STORMGLASS_URL: '"https://ann:pass@host"\r' }, 'https://host'],
  ['get k', { STORMGLASS_URL: '' }, 'http://127.0.0.1:4600'],
])('%s with %j asks %s', (line, env, address) => {
  expect(read(line, env)).toMatchObject({ server: { address }, operands: ['k'] });
});

test.each([
  ['localhost:4600/', true],
  ['http://[::1]:4600/api/v1', true],
  ['http://127.0.0.1:4601', false],
  ['http://127.0.0.1:4600/other', false],
  ['not the address', false],
])('an environment at %s is the default server: %s', (address, isSame) => {
  expect(read('get k').server.isAt(address)).toBe(isSame);
});

test('a negative number is an argument, and help needs none', () => {
  expect(read('put k -1.5')).toMatchObject({ operands: ['k', '-1.5'] });
  expect(read('put -h')).toBe('help');
});

test.each([
  ['put k', 'JSON is missing'],
  ['get a b', "'b' is one argument too many"],
  ['get k --watch', "no option '--watch'"],
  ['get k --space=', "'--space' is empty"],
  ['get k --url', '--url'],
  ['get k --url 4600', 'not the address'],
  ['deploy ', 'FOLDER is empty'],
])('"%s" is wrong usage', (line, cause) => {
  expect(() => read(line)).toThrow(
    expect.objectContaining({ exitCode: 2, message: expect.stringContaining(cause) }),
  );
});

test('retry takes --send', () => {
  expect(read('retry id --send')).toMatchObject({ options: { send: true } });
});
