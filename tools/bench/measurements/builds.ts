/**
 * `npm run bench -- builds [FUNCTIONS]`: the CPU time of a deploy of 100 functions that import nothing, a shared
 * file, or also zod. The last is compared with esbuild on the same folder.
 */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ChildServer } from '../harness/child-server.ts';
import { costOf, ownCpuMs, STORMGLASS } from '../harness/cost-of.ts';
import { startWithPackages } from '../harness/packages.ts';
import { environmentFor, run } from '../harness/programs.ts';
import type { Result } from '../harness/benchmark.ts';
import type { Context } from '../harness/context.ts';
import { comparisonTable, costBeside } from '../report/comparison.ts';

/** Minified and with a source map, as an artifact is. */
const ESBUILD = 'esbuild functions/*.ts --bundle --minify --sourcemap --outdir=out';
const TAX = 'const tax = (net: number) => net * 1.2;';
const IMPORT_TAX = "import { tax } from '../lib/tax.ts';";

const sources = {
  plain: (index: number) => `${TAX} export default (net: number) => tax(net) + ${index};`,
  shared: (index: number) => `${IMPORT_TAX} export default (net: number) => tax(net) + ${index};`,
  zod: (index: number) => `import { z } from 'zod'; ${IMPORT_TAX}
    const order = z.object({ net: z.number() });
    export default (sent: unknown) => tax(order.parse(sent).net) + ${index};`,
};

/** Deploys the folder with new functions, and resolves to the server's CPU time. */
async function deploy(
  server: ChildServer,
  folder: string,
  kind: keyof typeof sources,
  count: number,
): Promise<number> {
  for (let index = 0; index < count; index += 1)
    await writeFile(join(folder, `functions/f${index}.ts`), sources[kind](index + count));
  const { cpuMs, started } = await costOf(server, () =>
    run(process.execPath, [STORMGLASS, 'deploy', folder, '--url', server.url]),
  );
  console.log(`  ${count} functions, ${kind}: ${cpuMs.toFixed(0)} ms, ${started} processes`);
  return cpuMs;
}

export async function measureBuilds(
  context: Context,
  [count = '100']: readonly string[],
): Promise<Result> {
  const server = await startWithPackages('zod');
  context.defer(() => server.dispose());
  const folder = await mkdtemp(join(tmpdir(), 'stormglass-builds-'));
  context.defer(() => rm(folder, { recursive: true, force: true }));
  for (const part of ['functions', 'lib']) await mkdir(join(folder, part));
  await writeFile(join(folder, 'lib/tax.ts'), `export ${TAX}`);
  // The first deploy starts the server's threads.
  await deploy(server, folder, 'shared', 8);
  const plainMs = await deploy(server, folder, 'plain', Number(count));
  const sharedMs = await deploy(server, folder, 'shared', Number(count));
  const zodMs = await deploy(server, folder, 'zod', Number(count));
  const esbuildMs = await ownCpuMs(ESBUILD, folder, await environmentFor('zod'));
  const costs = [
    costBeside('Each imports a shared file', sharedMs, 'without imports', plainMs),
    costBeside('Each also imports zod', zodMs, 'esbuild on the same folder', esbuildMs),
  ];
  return {
    workload: `One deploy has ${count} new functions.`,
    tables: [comparisonTable('CPU ms', costs)],
  };
}
