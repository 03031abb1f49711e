/**
 * `npm run bench -- editor`: the CPU time of a move of the pointer and of a key in the studio's editor, among 10
 * and among 100 nodes. It needs Chromium.
 */
import { join } from 'node:path';
import { BUILT_SERVER, ensureBothBuilt } from '../../launch/workspace.mjs';
import { run } from '../harness/programs.ts';
import type { Result } from '../harness/benchmark.ts';
import { comparisonTable, costBeside } from '../report/comparison.ts';

const BENCH = join(import.meta.dirname, '../../../e2e/studio-bench.ts');

export async function measureEditor(): Promise<Result> {
  await ensureBothBuilt();
  const output = await run(process.execPath, [BENCH, 'edits'], {
    STORMGLASS_E2E_SERVER: BUILT_SERVER,
  });
  const [few, many]: Record<string, number>[] = JSON.parse(output);
  const costs = Object.entries(many ?? {}).map(([action, ms]) =>
    costBeside(`${action} among 100 nodes`, ms, 'among 10', Number(few?.[action])),
  );
  return {
    workload:
      "The time is that of Chromium's main thread, with style, layout and paint, at eight keys or 60 moves a second.",
    tables: [comparisonTable('CPU ms', costs)],
  };
}
