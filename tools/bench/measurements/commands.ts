/**
 * `npm run bench -- commands`: the CPU time of each command, its own and the server's, for a project of a usual
 * size and for one of ten times that size.
 */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ApiClient } from '../harness/api-client.ts';
import { costOf, ownCpuMs, STORMGLASS } from '../harness/cost-of.ts';
import { fillRuns } from '../harness/fill-runs.ts';
import { startStormglass } from '../harness/servers.ts';
import type { Result } from '../harness/benchmark.ts';
import { comparisonTable, costBeside } from '../report/comparison.ts';

const USUAL = { functions: 20, nodes: 200, runs: 300 };

const commands = [
  'deploy project',
  'deploy project --prune',
  'export exported',
  'export all.json --data',
  'import all.json',
  'invoke chain',
  'runs',
  'logs',
  'get key:1',
  'put key:1 1',
  'query --prefix key:',
  'replay note --published',
  'reach key:1',
  'forget key:2 --all',
  'retry --all --dry-run',
  'cancel --all --dry-run',
  'move --all chain --dry-run',
  'hold --all',
  'holds',
  'unhold --all',
  'index list',
  'secret list',
  'host list',
  'api-key list',
  'rollback project',
];

async function writeProject(folder: string, scale: number): Promise<void> {
  const write = (path: string, text: string) => writeFile(join(folder, path), text);
  for (const part of ['functions', 'dags', 'triggers'])
    await mkdir(join(folder, part), { recursive: true });
  for (let at = 0; at < scale * USUAL.functions; at += 1) {
    await write(`functions/f${at}.js`, `export default (x = 0) => x + ${at};`);
    const http = { method: 'GET', path: `/f${at}` };
    await write(`triggers/t${at}.json`, JSON.stringify({ function: `f${at}`, http }));
  }
  const ids = Array.from({ length: scale * USUAL.nodes }, (_, at) => `n${at}`);
  const edges = ids.slice(1).map((to, at) => ({ from: ids[at], to, parameter: 'x' }));
  const nodes = ids.map((id) => ({ id, function: 'f1' }));
  await write('dags/chain.json', JSON.stringify({ nodes, edges, timeoutMs: 60_000 }));
}

async function costsAt(scale: number): Promise<readonly number[]> {
  const server = await startStormglass();
  const api = new ApiClient(server.url);
  const folder = await mkdtemp(join(tmpdir(), 'stormglass-commands-'));
  try {
    await writeProject(join(folder, 'project'), scale);
    await fillRuns(api, scale * USUAL.runs, (run) => `key:${run}`);
    const costs: number[] = [];
    for (const command of commands) {
      // So that there is something to prune, and a deploy to roll back.
      if (command.endsWith('--prune')) await rm(join(folder, 'project/triggers/t0.json'));
      let ownMs = 0;
      const { cpuMs } = await costOf(server, async () => {
        const line = `"${process.execPath}" "${STORMGLASS}" ${command} --url ${server.url}`;
        ownMs = await ownCpuMs(line, folder);
      });
      costs.push(ownMs + cpuMs);
    }
    return costs;
  } finally {
    await api.close();
    await server.dispose();
    await rm(folder, { recursive: true, force: true });
  }
}

export async function measureCommands(): Promise<Result> {
  const [usual, large] = [await costsAt(1), await costsAt(10)];
  const costs = commands.map((command, at) =>
    costBeside(command, large[at] ?? 0, 'a tenth of the size', usual[at] ?? 0),
  );
  const { functions, nodes, runs } = USUAL;
  return {
    workload: `A project has ${10 * functions} functions with endpoints, a DAG of ${10 * nodes} nodes, and ${10 * runs} keys and runs.`,
    tables: [comparisonTable('CPU ms', costs)],
  };
}
