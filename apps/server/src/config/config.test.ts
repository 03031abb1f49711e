import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readConfig } from './config.ts';

test('the defaults are loopback, port 4600, two workers of two executors', () => {
  const result = readConfig({});
  expect(result).toMatchObject({
    ok: true,
    config: {
      ...{ host: '127.0.0.1', port: 4600, workers: 2, workersMax: 10 },
      ...{ executors: 2, storageNodes: 2 },
    },
  });
});

test('a label gets the files that match, and a required jail overrules PYTHON_UNJAILED', () => {
  const variables = {
    LABELS: 'gpu',
    DEVICES: `'{"gpu": ["/dev/nul[l]"]}'`,
    PYTHON_UNJAILED: 'true',
  };
  expect(readConfig(variables)).toMatchObject({
    config: {
      python: { command: 'python3', mayRunUnjailed: true, devices: { gpu: ['/dev/null'] } },
    },
  });
  expect(readConfig({ ...variables, JAIL: 'required' })).toMatchObject({
    config: { python: { mayRunUnjailed: false } },
  });
});

test.each([
  [{ PORT: 'abc' }, /^PORT is invalid: .*"abc"/u],
  [{ PORT: '70000' }, /^PORT /u],
  [{ WORKERS: '0' }, /^WORKERS /u],
  [{ WORKERS: '4', WORKERS_MAX: '3' }, /WORKERS_MAX=3 is less than .*WORKERS=4/u],
  [{ ENGINE: 'postgres://db/glass', WORKERS_MAX: '16' }, /^WORKERS_MAX=16 .* 15 workers/u],
  [{ ENGINE: 'postgres://db/glass', WORKERS: '16' }, /^WORKERS=16 .* 15 workers/u],
  [{ CLUSTER_ADDRESS: '10.0.0.7' }, /^CLUSTER_ADDRESS .*host:port/u],
  [{ LABELS: 'gpu,*' }, /^LABELS .*not \*/u],
  [{ DEVICES: 'gpu=/dev/null' }, /^DEVICES is invalid: expected JSON/u],
  [{ DEVICES: '{"gpu": ["/dev/null"]}' }, /^DEVICES names the label gpu, which LABELS lacks/u],
  [{ LABELS: 'gpu', DEVICES: '{"gpu": ["/dev/absent*"]}' }, /^DEVICES .* gpu no file/u],
  [{ PYTHON_MEMORY_MB: '0' }, /^PYTHON_MEMORY_MB /u],
  [{ LEASE_MS: '4' }, /^LEASE_MS /u],
  [{ LOG_LEVEL: 'loud' }, /^LOG_LEVEL /u],
  [{ STORMGLASS_TOKEN: 'correct hörse battery' }, /header.*character 10 is not printable ASCII/u],
  [{ STORMGLASS_TOKEN: 'correct horse\nbattery' }, /character 14 is a line break/u],
  [{ STORMGLASS_TOKEN: '"correct horse battery"' }, /has quotes around it/u],
  [{ STORMGLASS_TOKEN: '\r\n' }, /fewer than 16/u],
  [{ ALLOWED_HOSTS: 'a.test,*.b.test' }, /^ALLOWED_HOSTS .*not \*\.b\.test/u],
  [{ ALLOWED_ORIGINS: 'localhost:5173' }, /^ALLOWED_ORIGINS .*such as http:\/\/localhost:5173/u],
  [{ ALLOWED_ORIGINS: '*' }, /^ALLOWED_ORIGINS .*wildcards/u],
  [{ HOST: '127.0.0.1:5000' }, /^HOST .*without scheme and port/u],
  [{ HOST: '0.0.0.0' }, /Set STORMGLASS_TOKEN/u],
  [{ HOST: '127.0.0.1.evil.test' }, /Set STORMGLASS_TOKEN/u],
])('%j is refused with a message', (variables, message) => {
  const result = readConfig(variables);
  expect(result.ok ? '' : result.message).toMatch(message);
});

test('a token that is too short is not repeated in the message', () => {
  const result = readConfig({ STORMGLASS_TOKEN: 'hunter2' });
  expect(result.ok).toBe(false);
  expect(JSON.stringify(result)).not.toContain('hunter2');
});

test('with a token any address will do, and the name in the Host header is free', () => {
  const result = readConfig({ HOST: '0.0.0.0', STORMGLASS_TOKEN: 'correct horse battery' });
  expect(result).toMatchObject({ ok: true, config: { host: '0.0.0.0', allowedHosts: undefined } });
});

test('an empty variable is an unset one, and lists are split', () => {
  const result = readConfig({ PORT: '', ALLOWED_HOSTS: 'glass.local, other' });
  expect(result).toMatchObject({
    config: {
      port: 4600,
      allowedHosts: ['localhost', '127.0.0.1', '[::1]', 'glass.local', 'other'],
    },
  });
});

const loopback = ['localhost', '127.0.0.1', '[::1]'];

test.each([
  [{ STORMGLASS_TOKEN: ' correct horse battery\r\n' }, { token: 'correct horse battery' }],
  [
    { PORT: '"5000"\r', HOST: '[::1] ', PREVIEWS: "'off'", LOG_LEVEL: 'warn\r' },
    { port: 5000, host: '::1', hasPreviews: false, logLevel: 'warn' },
  ],
  [
    { PORT: '\r', HISTORY_MB: ' ', WORKERS: '""' },
    { port: 4600, historyMb: 1024, workers: 2 },
  ],
  [
    { ALLOWED_HOSTS: '"Studio.test:8443, https://b.test/x/ bücher.test;fe80::1"\r' },
    { allowedHosts: [...loopback, 'studio.test', 'b.test', 'xn--bcher-kva.test', '[fe80::1]'] },
  ],
  [
    {
      ALLOWED_ORIGINS: '"HTTPS://Shop.test:443/", "http://a.test:5173/app" capacitor://localhost/',
    },
    { allowedOrigins: ['https://shop.test', 'http://a.test:5173', 'capacitor://localhost'] },
  ],
  [{ DATA_DIR: '"~/my data"\r' }, { dataDir: join(homedir(), 'my data') }],
  [{ DATA_DIR: 'd/~' }, { dataDir: resolve('d/~') }],
])('%j is understood', (variables, config) => {
  expect(readConfig(variables)).toMatchObject({ ok: true, config });
});

test('a data folder that exists under the very text of DATA_DIR stays in use', () => {
  const parent = mkdtempSync(join(tmpdir(), 'config-'));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const dataDir = join(parent, 'data\r');
  mkdirSync(dataDir);
  expect(readConfig({ DATA_DIR: dataDir })).toMatchObject({ config: { dataDir } });
});
