/**
 * `npm run bench -- deploys`: the time from saving a file below `stormglass deploy --watch` until a call
 * runs the new code.
 */
import { spawn } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { ApiClient } from '../harness/api-client.ts';
import { STORMGLASS } from '../harness/cost-of.ts';
import { quantile } from '../harness/measure.ts';
import { startStormglass } from '../harness/servers.ts';

const SAVES = 7;
const POLL_MS = 20;
const WAIT_MS_MAX = 30_000;
const IMPORTERS = ['a', 'b', 'c', 'd'];

const cases = [
  {
    name: 'a function without imports',
    file: 'functions/plain.js',
    textOf: (value: number) => `export default () => ${value};`,
    called: 'plain',
  },
  {
    name: 'a function with an import',
    file: 'functions/importing.js',
    textOf: (value: number) =>
      `import zero from '../lib/zero.js'; export default () => zero + ${value};`,
    called: 'importing',
  },
  {
    name: 'a file that four functions import',
    file: 'lib/shared.js',
    textOf: (value: number) => `export default ${value};`,
    called: 'd',
  },
];

async function makeFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'stormglass-deploys-'));
  for (const part of ['functions', 'lib']) await mkdir(join(folder, part));
  await writeFile(join(folder, 'lib/zero.js'), 'export default 0;');
  const importer = `import value from '../lib/shared.js'; export default () => value;`;
  for (const name of IMPORTERS) await writeFile(join(folder, `functions/${name}.js`), importer);
  for (const { file, textOf } of cases) await writeFile(join(folder, file), textOf(0));
  return folder;
}

async function msUntilLive(api: ApiClient, name: string, value: number): Promise<number> {
  const startMs = performance.now();
  while (performance.now() - startMs < WAIT_MS_MAX) {
    // The function does not exist before the first deployment.
    const invoked = await api.invokeFunction(name, {}).catch(() => undefined);
    if (invoked?.result === value) return performance.now() - startMs;
    await delay(POLL_MS);
  }
  throw new Error(`${name} does not return ${value}.`);
}

export async function measureDeploys(): Promise<void> {
  const [server, folder] = await Promise.all([startStormglass(), makeFolder()]);
  const api = new ApiClient(server.url);
  const args = [STORMGLASS, 'deploy', folder, '--watch', '--url', server.url];
  const watcher = spawn(process.execPath, args, { stdio: 'ignore' });
  try {
    await msUntilLive(api, 'plain', 0);
    const taken = new Map(cases.map((benchCase): [typeof benchCase, number[]] => [benchCase, []]));
    // The cases take turns, or the first would have all the saves that meet a new watcher and server.
    for (let value = 1; value <= SAVES; value += 1) {
      for (const [{ file, textOf, called }, times] of taken) {
        await writeFile(join(folder, file), textOf(value));
        times.push(await msUntilLive(api, called, value));
      }
    }
    for (const [{ name }, times] of taken) {
      const sorted = times.toSorted((a, b) => a - b);
      const [median, longest] = [quantile(sorted, 0.5), Math.max(...times)].map(Math.round);
      console.log(`${name.padEnd(36)} median ${median} ms, longest ${longest} ms`);
    }
  } finally {
    watcher.kill('SIGINT');
    await api.close();
    await server.dispose();
    await rm(folder, { recursive: true, force: true });
  }
}
