/**
 * Runs the usual packages in a real server against mocks, and keeps the manual's table of them. `--update`
 * rewrites the table.
 */
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { ChildServer } from '../bench/harness/child-server.ts';
import { startStormglass } from '../bench/harness/servers.ts';
import { startMockServices } from './mock-services.ts';
import { environmentFor, SAMPLES } from './samples.ts';

const PAGE = join(import.meta.dirname, '../../docs/reference/other-platforms.md');
const HEAD = '| Package | Runs |\n|---|---|\n';

// Writing or removing 20,000 files takes minutes on a disk that other installations keep busy.
vi.setConfig({ hookTimeout: 600_000 });

const project = mkdtempSync(join(tmpdir(), 'stormglass-packages-'));
const dependencies = Object.fromEntries(
  SAMPLES.flatMap(({ packages }) => Object.entries(packages)),
);
const mock = await startMockServices();
let server: ChildServer;

async function send(method: string, path: string, body: object): Promise<unknown> {
  const headers = { 'content-type': 'application/json' };
  const answer = await fetch(`${server.url}/api/v1/${path}`, {
    method,
    headers,
    body: JSON.stringify(body),
  });
  if (!answer.ok) throw new Error(await answer.text());
  return answer.json();
}

beforeAll(async () => {
  writeFileSync(join(project, 'package.json'), JSON.stringify({ dependencies }));
  const flags = ['--ignore-scripts', '--omit=optional', '--no-audit', '--prefer-offline'];
  [server] = await Promise.all([
    startStormglass(undefined, { PACKAGES: 'offline' }),
    promisify(execFile)('npm', ['install', '--prefix', project, ...flags]),
  ]);
  // The server would run npm once for each package, so it is given the one folder as its cache.
  for (const [name, version] of Object.entries(dependencies)) {
    const folder = join(server.dataDir, 'packages', name.replace('/', '+'));
    mkdirSync(folder, { recursive: true });
    symlinkSync(project, join(folder, version));
  }
  await send('PUT', 'outbound-hosts', { hosts: [mock.host] });
});

afterAll(async () => {
  mock.close();
  await server.dispose();
  rmSync(project, { recursive: true });
});

// One at a time, since a build has 30 s of wall time.
test.for(
  SAMPLES.map((sample, index) => [Object.keys(sample.packages).join(), index, sample] as const),
)('%s', { timeout: 120_000 }, async ([, index, { source, result }]) => {
  await send('PUT', `functions/f${index}`, {
    source,
    env: environmentFor(mock.host),
    timeoutMs: 30_000,
  });
  expect(await send('POST', `functions/f${index}/invocations`, {})).toHaveProperty(
    'result',
    result,
  );
});

test('the manual lists them', async () => {
  const rows = SAMPLES.map(({ packages, tried }) => {
    const names = Object.entries(packages).map(([name, version]) => `\`${name}\` ${version}`);
    return `| ${names.join(', ')} | ${tried} |\n`;
  });
  const [before, after = ''] = readFileSync(PAGE, 'utf8').split(HEAD);
  await expect(before + HEAD + after.replace(/^(?:\|.*\n)*/u, rows.join(''))).toMatchFileSnapshot(
    PAGE,
  );
});
