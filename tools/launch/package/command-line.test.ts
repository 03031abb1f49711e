import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { readBackupCommandLine, readClusterCommandLine, readCommandLine } from './command-line.mjs';

test('an option overrides its variable, and other variables are passed on', () => {
  const args = ['--port=0', '--host', '::1', '--workers', '3', '--data-dir', '/srv/data'];
  expect(readCommandLine(args, { PORT: '1', DATA_DIR: '/other', EXECUTORS: '4' })).toEqual({
    kind: 'serve',
    namesDataDir: true,
    env: { PORT: '0', HOST: '::1', WORKERS: '3', DATA_DIR: '/srv/data', EXECUTORS: '4' },
  });
});

test('`class` takes the same options', () => {
  expect(readCommandLine(['class', '--port=0'], {})).toMatchObject({
    env: { STORMGLASS_CLASS: 'yes', PORT: '0' },
  });
});

test.each([
  [[], {}, 'stormglass-data'],
  [[], { DATA_DIR: '' }, 'stormglass-data'],
  [[], { DATA_DIR: '../data' }, '../data'],
  [['--data-dir', 'my data'], {}, 'my data'],
])('with %j and %j the data is in %s, from the current folder', (args, env, folder) => {
  expect(readCommandLine(args, env)).toHaveProperty('env.DATA_DIR', join(process.cwd(), folder));
});

test.each([
  ['--prot', '--prot'],
  ['--port', '--port'],
  ['--data-dir=', '--data-dir'],
  ['4700', '4700'],
  ['deplyo', "no command 'deplyo'"],
])('%s is refused by name', (arg, name) => {
  const message = expect.stringContaining(name);
  expect(readCommandLine([arg], {})).toEqual({ kind: 'usage-error', message });
});

test.each([
  [['backup', 'my file', '--data-dir', 'd'], {}],
  [['restore', '--data-dir', 'd', '--port', '1', 'my file'], { DATA_DIR: '/other' }],
  [['backup', '--', 'my file'], { DATA_DIR: 'd' }],
])('%j with %j names a file and a data folder, from the current folder', (args, env) => {
  expect(readBackupCommandLine(args, env)).toMatchObject({
    kind: args[0],
    file: join(process.cwd(), 'my file'),
    env: { DATA_DIR: join(process.cwd(), 'd') },
  });
});

test.each([
  [['backup'], 'name of a file'],
  [['restore', ''], 'name of a file'],
  [['backup', 'my', 'file'], "'file' is one too many"],
  [['backup', 'f', '--datadir', 'd'], '--datadir'],
  [['backup', 'f', '--no-hold'], '--no-hold'],
  [['restore', 'f', '--hold', '--no-hold'], 'either'],
])('%j is refused', (args, cause) => {
  const message = expect.stringContaining(cause);
  expect(readBackupCommandLine(args, {})).toEqual({ kind: 'usage-error', message });
});

test.each([
  [[], 'yes'],
  [['--hold'], 'yes'],
  [['--no-hold'], 'no'],
])('a restore with %j has HOLD=%s', (args, hold) => {
  const command = readBackupCommandLine(['restore', 'f', ...args], { HOLD: 'no' });
  expect(command).toHaveProperty('env.HOLD', hold);
});

test.each([
  [readBackupCommandLine, ['backup', 'f']],
  [readBackupCommandLine, ['restore', 'f']],
  [readClusterCommandLine, ['import', 'f']],
  [readClusterCommandLine, ['export', 'f']],
])('%$: with STORMGLASS_URL, a command on local data needs its folder', (read, args) => {
  const env = { STORMGLASS_URL: 'https://shop.example' };
  expect(read(args, env)).toHaveProperty('message', expect.stringContaining('STORMGLASS_URL'));
  expect(read([...args, '--data-dir', 'd'], env)).toHaveProperty('env.DATA_DIR', resolve('d'));
  expect(read(args, { ...env, DATA_DIR: 'd' })).toHaveProperty('env.DATA_DIR', resolve('d'));
});

test.each([
  [['--data-dir=~/d'], {}],
  [[], { DATA_DIR: '"~/d"\r' }],
])('%j with %j names a folder in the home folder', (args, env) => {
  expect(readCommandLine(args, env)).toMatchObject({ env: { DATA_DIR: join(homedir(), 'd') } });
});

test.each([
  [['local'], { verb: 'local', argument: '3' }],
  [['local', '--machines', '5', '--port', '0'], { argument: '5', env: { PORT: '0' } }],
  [['--data-dir=d', 'import', 'old'], { verb: 'import', argument: resolve('old') }],
  [['local', '-h'], { kind: 'help' }],
  [[], { message: 'Choose local, import or export' }],
  [['local', '4'], { message: expect.stringContaining("not '4'") }],
  [['local', '--min', '2', '--max', '6'], { argument: '2-6' }],
  [['local', '--max', '2'], { argument: '1-2' }],
  [['local', '--min', '3', '--max', '2'], { message: expect.stringContaining('above') }],
  [['local', '--min', '1', '--machines', '2'], { message: expect.stringContaining('either') }],
  [['local', '--machines', '33'], { message: expect.stringContaining('from 1 to 32') }],
  [['export'], { message: 'The export needs one folder' }],
])('cluster %j', (args, command) => {
  expect(readClusterCommandLine(args, {})).toMatchObject(command);
});
