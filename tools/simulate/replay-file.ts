/**
 * `npm run simulate -- --replay FILE`, for a schedule that a sweep kept or an experiment that the Lab saved.
 */
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { decodeJsonFile, printable } from '../../packages/core/src/index.ts';
import { reportExperiment } from '../../packages/lab/src/commands/experiment-reports.ts';
import { replaySchedule } from '../../packages/simulator/src/commands/simulate/schedule-reports.ts';
import type { SweepOptions } from '../../packages/simulator/src/commands/simulate/sweep-options.ts';

async function replayText(text: string, options: SweepOptions): Promise<number> {
  const data: unknown = JSON.parse(text);
  if (typeof data !== 'object' || data === null || !('stormglass' in data)) {
    if (options.isSearch) throw new Error('--search needs an experiment that the Lab saved.');
    return (await replaySchedule(text)) ? 0 : 1;
  }
  return reportExperiment(data, options);
}

/** Returns the exit code: 0 if no rule is broken, 1 if one is, and 2 if the file cannot be judged. */
export async function replayFile(path: string, options: SweepOptions): Promise<number> {
  // npm runs scripts in the root of the repository, wherever they were called.
  const called = resolve(process.env['INIT_CWD'] ?? '', path);
  try {
    const decoded = decodeJsonFile(readFileSync(existsSync(called) ? called : path));
    if (decoded.ok) return await replayText(decoded.text, options);
    process.stderr.write(`${path} ${decoded.reason}\n`);
  } catch (error) {
    process.stderr.write(
      `${path}: ${printable(error instanceof Error ? error.message : String(error))}\n`,
    );
  }
  return 2;
}
