/**
 * `npm run bench -- editor`: the CPU time of a move of the pointer and of a key in the studio's editor, among 10
 * and among 100 nodes. It needs Chromium.
 */
import { join } from 'node:path';
import { BUILT_SERVER, ensureBothBuilt } from '../../launch/workspace.mjs';
import { run } from '../harness/programs.ts';

const BENCH = join(import.meta.dirname, '../../../e2e/studio-bench.ts');

export async function measureEditor(): Promise<void> {
  await ensureBothBuilt();
  console.log(
    await run(process.execPath, [BENCH, 'edits'], { STORMGLASS_E2E_SERVER: BUILT_SERVER }),
  );
}
